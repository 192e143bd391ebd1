// The cost of snapshotting a full engine: the trading pause, the file size and the restart time.
#pragma once

#include <cstdint>
#include <string>

#include "base/status.h"

namespace lockstep {

struct SnapshotFigures {
  std::uint64_t resting_orders = 0;
  double pause_ms_max = 0;  // the engine thread's time in TakeSnapshot, over all rounds
  double pause_ms_median = 0;
  // The part of the pause spent on a CPU. For the rest, the thread waited for a core.
  double pause_cpu_ms_max = 0;
  double slowest_entry_ms = 0;  // among the entries applied while the child process was writing
  double slowest_entry_ms_before = 0;  // the same without a snapshot in progress
  double until_verified_seconds = 0;   // from the fork until the last round's snapshot is verified
  std::uint64_t snapshot_bytes = 0;
  double load_seconds = 0;               // time to load the snapshot at a restart
  double replay_entries_per_second = 0;  // at a restart without a snapshot
  double replay_commands_per_second = 0;
};

// `directory` must be empty. kCorruption: the digest after a restart differs from the one before.
Result<SnapshotFigures> MeasureSnapshots(const std::string& directory,
                                         std::uint64_t resting_orders);

}  // namespace lockstep
