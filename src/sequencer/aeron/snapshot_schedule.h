// Decides when a member takes its own snapshot or, under older rules, the leader logs one.
//
// A snapshot pauses the engine, so the orders that queued up during an election come first.
// Threads: OnSnapshot runs on the service thread, all other methods on the sequencer thread.
#pragma once

#include <cstdint>
#include <optional>

#include "sequencer/snapshot_due.h"

namespace lockstep {

struct SnapshotScheduleOptions {
  SnapshotBounds bounds = {};
  // No snapshot is due for this long after an election.
  std::int64_t settle_ns = 5'000'000'000;
  std::int32_t member = 0;
};

class SnapshotSchedule {
 public:
  explicit SnapshotSchedule(const SnapshotScheduleOptions& options)
      : settle_ns_(options.settle_ns), turn_ns_(options.member * kTurnNs), due_(options.bounds) {}

  // Call this when a snapshot starts, whether or not it succeeds, and after loading one at startup.
  // `applying_ns`: as in LogProgress.
  void OnSnapshot(std::int64_t position, std::int64_t now_ns, std::int64_t applying_ns) {
    due_.OnSnapshot(position, applying_ns, now_ns);
  }
  // Call this when the node learns of a new leader, or starts accepting commands.
  void OnLead(std::int64_t now_ns) { leads_since_ns_ = now_ns; }

  [[nodiscard]] bool IsDue(const LogProgress& log) {
    const bool is_due = due_.IsDue(log);
    return is_due && log.now_ns - leads_since_ns_ >= settle_ns_;
  }
  // A snapshot falls due on all members at once, so each member waits for its turn.
  [[nodiscard]] bool IsOwnDue(const LogProgress& log) {
    if (!IsDue(log)) {
      due_since_ns_.reset();
      return false;
    }
    due_since_ns_ = due_since_ns_.value_or(log.now_ns);
    return log.now_ns - *due_since_ns_ >= turn_ns_;
  }

 private:
  static constexpr std::int64_t kTurnNs = 500'000'000;

  const std::int64_t settle_ns_;
  const std::int64_t turn_ns_;
  std::optional<std::int64_t> due_since_ns_;
  SnapshotDue due_;
  std::int64_t leads_since_ns_ = 0;
};

}  // namespace lockstep
