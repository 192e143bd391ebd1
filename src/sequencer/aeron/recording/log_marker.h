// DATA/cluster/log-marker: what a node knew about its log when it last ran. The next start compares
// it with the log (log_guard.h). docs/reference/formats/cluster-log.md has the format.
//
// Threads: one per directory.
#pragma once

#include <cstdint>
#include <string>

#include "base/status.h"
#include "sequencer/aeron/recording/mount_id.h"

namespace lockstep {

// Why a log may lack entries that its node has acknowledged. The numbers are stored.
enum class LogDoubt : std::uint8_t {
  kNone = 0,
  kNewData = 1,  // the directory is new, or its data is a copy
  kPowerLoss = 2,
  kDamage = 3,
};

// A human-readable reason. Empty for kNone.
[[nodiscard]] const char* Describe(LogDoubt doubt);

struct LogMarker {
  LogDoubt doubt = LogDoubt::kNone;
  bool is_synced = true;       // the disk has every entry that the node has acknowledged
  bool has_log = false;        // Aeron's log files have been durable at least once
  std::int64_t term = -1;      // the durable list of terms contains this one
  std::int64_t committed = 0;  // the log reached at least this position
  MountId mount{};
};

// kNotFound, kCorruption, kIoError.
[[nodiscard]] Result<LogMarker> ReadLogMarker(const std::string& data_directory);

enum class MarkerSync : std::uint8_t { kNo, kYes };
// Overwrites one sector, so a crash leaves the old marker or the new one. kIoError.
[[nodiscard]] Status WriteLogMarker(const std::string& data_directory, const LogMarker& marker,
                                    MarkerSync sync);

}  // namespace lockstep
