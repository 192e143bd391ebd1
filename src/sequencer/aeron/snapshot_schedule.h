// Decides when the cluster's leader requests a snapshot on all nodes.
//
// Every node records each snapshot, so that a new leader continues the schedule. The cluster
// accepts no commands during a snapshot, so a new leader first executes the orders that queued up
// during the election.
// Threads: OnSnapshot runs on the service thread, all other methods on the sequencer thread.
#pragma once

#include <cstdint>

#include "sequencer/snapshot_due.h"

namespace lockstep {

struct SnapshotScheduleOptions {
  SnapshotBounds bounds = {};
  // A new leader waits this long before it requests a snapshot.
  std::int64_t settle_ns = 5'000'000'000;
};

class SnapshotSchedule {
 public:
  explicit SnapshotSchedule(const SnapshotScheduleOptions& options)
      : settle_ns_(options.settle_ns), due_(options.bounds) {}

  // Call this when a snapshot starts, whether or not it succeeds, and after loading one at startup.
  // `applying_ns`: as in LogProgress.
  void OnSnapshot(std::int64_t position, std::int64_t now_ns, std::int64_t applying_ns) {
    due_.OnSnapshot(position, applying_ns, now_ns);
  }
  // Call this when the node starts accepting commands.
  void OnLead(std::int64_t now_ns) { leads_since_ns_ = now_ns; }

  [[nodiscard]] bool IsDue(const LogProgress& log) {
    const bool is_due = due_.IsDue(log);
    return is_due && log.now_ns - leads_since_ns_ >= settle_ns_;
  }

 private:
  const std::int64_t settle_ns_;
  SnapshotDue due_;
  std::int64_t leads_since_ns_ = 0;
};

}  // namespace lockstep
