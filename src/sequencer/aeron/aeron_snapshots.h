// A cluster member's snapshots: their files, their schedule and their metrics.
//
// A *logged* snapshot is ordered by the leader through the log, and all members take it at the same
// position. A member takes an *own* snapshot by itself.
// Threads: see the headings.
#pragma once

#include <atomic>
#include <cstdint>

#include "base/state_machine.h"
#include "base/status.h"
#include "sequencer/aeron/jvm/aeron_options.h"
#include "sequencer/aeron/recording/log_guard.h"
#include "sequencer/aeron/snapshot_schedule.h"
#include "sequencer/snapshot_counters.h"
#include "sequencer/snapshot_keeper.h"
#include "sequencer/snapshot_store.h"

namespace lockstep {

class AeronSnapshots {
 public:
  // Both arguments must outlive this object.
  AeronSnapshots(const AeronOptions& options, const LogGuard& guard);

  // ---- the thread that starts and stops the node ----
  [[nodiscard]] Status Prepare() { return store_.Prepare(); }
  void Stop() { keeper_.Stop(); }
  // Call this after the service has stopped, while the archive still runs.
  void AbandonOwn();

  // ---- service thread ----
  // Loads the snapshot at `position` (0: none) into `state`, and removes old snapshots.
  [[nodiscard]] Status Load(std::int64_t position, StateMachine& state);
  // Call this after Load, before the first Take.
  void Start(std::int64_t position);
  // Forks a child that writes `state` for a logged snapshot. `applying_ns`: as in LogProgress.
  [[nodiscard]] Status Take(const StateMachine& state, std::int64_t position,
                            const std::atomic<std::int64_t>& applying_ns);
  // Call this after each entry.
  void TakeOwnIfRequested(const StateMachine& state, std::int64_t position,
                          const std::atomic<std::int64_t>& applying_ns);

  // ---- sequencer thread ----
  void RequestOwn() { is_own_requested_.store(true); }
  [[nodiscard]] SnapshotSchedule& schedule() { return schedule_; }
  // Records whether the consensus module is taking its own part of a snapshot.
  void SetModuleTakesSnapshot(bool takes) {
    takes_snapshot_.store(takes, std::memory_order_relaxed);
  }
  // Measures how long the leader reads no commands because of a snapshot.
  void MeasurePause(bool pauses, std::int64_t now_ns);

  // ---- any thread ----
  [[nodiscard]] const SnapshotStore& store() const { return store_; }
  [[nodiscard]] const SnapshotCounters& counters() const { return counters_; }
  [[nodiscard]] bool busy() const { return keeper_.busy(); }
  [[nodiscard]] std::int64_t position() const { return keeper_.position(); }
  // The position of the second newest snapshot; 0: there are fewer than two.
  [[nodiscard]] std::int64_t older_position() const { return older_snapshot_.load(); }

 private:
  [[nodiscard]] Result<bool> MakeLogDurable() const;
  [[nodiscard]] Status Fork(const StateMachine& state, std::int64_t position,
                            const std::atomic<std::int64_t>& applying_ns);

  const AeronOptions& options_;
  const LogGuard& guard_;
  SnapshotStore store_;
  SnapshotKeeper keeper_;
  SnapshotSchedule schedule_;
  SnapshotCounters counters_;
  std::int64_t pause_began_ns_ = 0;  // 0: no snapshot is pausing the market
  std::atomic<std::int64_t> older_snapshot_{0};
  std::atomic<bool> is_own_requested_{false};
  std::atomic<bool> is_own_{false};          // the newest snapshot is an own one
  std::atomic<bool> takes_snapshot_{false};  // the consensus module is taking a snapshot
};

}  // namespace lockstep
