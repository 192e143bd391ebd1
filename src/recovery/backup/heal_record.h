// A node's self-healing record, DATA/heal.json: whether a heal is due, and when past heals began.
//
// A heal replaces the node's data with a copy from another node (node/recovery/node_heal.h). The
// node writes the record before it exits, so the next start resumes after any interruption.
// Restoring a backup completes the heal, even if an operator does it manually (restore.h).
// Threads: not thread-safe.
#pragma once

#include <cstdint>
#include <string>
#include <vector>

#include "base/status.h"

namespace lockstep {

// The max number of heals that a node may start per hour. Beyond that, an operator must step in.
inline constexpr std::size_t kMaxHealsPerHour = 2;

struct HealRecord {
  std::string due{};                     // why a heal is due; empty: none is due
  std::vector<std::int64_t> begun_ns{};  // start times within the last hour, wall clock
  std::int64_t healed = 0;               // heals completed since this file was created
  std::string seen{};  // JSON status of this node and its peers when the alarm was raised
};

// Returns an empty record if there is no file. kCorruption, kIoError.
[[nodiscard]] Result<HealRecord> ReadHealRecord(const std::string& data_directory);
// Returns after the record is durable. kIoError.
[[nodiscard]] Status WriteHealRecord(const std::string& data_directory, const HealRecord& record);

// Records that a heal is due. kUnavailable: the hourly limit is reached, and nothing was written.
[[nodiscard]] Status RecordHealDue(const std::string& data_directory, std::string why,
                                   std::string seen, std::int64_t wall_ns);
// Records that the node's data has been replaced. Does nothing if no heal was due.
[[nodiscard]] Status RecordHealed(const std::string& data_directory);

}  // namespace lockstep
