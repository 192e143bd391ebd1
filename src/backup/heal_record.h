// A node's record of its healings, DATA/heal.json: whether one is due, and when earlier ones began.
//
// Healing replaces the node's data by a copy of another node's (node/recovery/node_heal.h). The record is
// written before the process ends, so the next start continues after any interruption. Taking in a
// backup completes the healing, also if a person does it by a command (restore.h).
// Threads: one caller at a time.
#pragma once

#include <cstdint>
#include <string>
#include <vector>

#include "base/status.h"

namespace lockstep {

inline constexpr const char* kHealRecordName = "heal.json";

// A node may start this many healings within an hour. After that, a person must decide.
inline constexpr std::size_t kHealsInAnHour = 2;

struct HealRecord {
  std::string due{};                     // the reason for a healing that is due; empty: none is due
  std::vector<std::int64_t> begun_ns{};  // start times within the last hour, wall clock
  std::int64_t healed = 0;               // completed healings since this file exists
  std::string seen{};  // JSON of the status of this node and the other nodes at the alarm
};

// Returns an empty record if there is no file. kCorruption, kIoError.
[[nodiscard]] Result<HealRecord> ReadHealRecord(const std::string& data_directory);
// Returns after the record is durable. kIoError.
[[nodiscard]] Status WriteHealRecord(const std::string& data_directory, const HealRecord& record);

// Records that a healing is due. kUnavailable: too many have begun within an hour; nothing was
// written.
[[nodiscard]] Status NoteHealDue(const std::string& data_directory, std::string why,
                                 std::string seen, std::int64_t wall_ns);
// Records that the node's data have been replaced. Does nothing if no healing was due.
[[nodiscard]] Status NoteHealed(const std::string& data_directory);

}  // namespace lockstep
