// Manages a snapshot from the fork to the removal of old ones:
// - waits for the child that writes the file, and reads the file back
// - waits until everything that a restart from the snapshot would not replay is durable elsewhere
// - gives the file its final name
// - removes older snapshots, and the log before the older of the last two
//
// Threads: Take runs on the engine thread. The keeper waits and reads on its own thread.
#pragma once

#include <sys/types.h>

#include <atomic>
#include <cstdint>
#include <functional>
#include <mutex>
#include <thread>

#include "base/state_machine.h"
#include "base/status.h"
#include "base/threads/condition.h"
#include "sequencer/forked_snapshot.h"
#include "sequencer/snapshot_gate.h"
#include "sequencer/snapshot_store.h"

namespace lockstep {

class SnapshotKeeper {
 public:
  // Removes the log before a position, once no restart needs it.
  using LogRemover = std::function<Status(std::int64_t position)>;
  struct Gates {
    // The log itself: recovery rejects a snapshot that is newer than the log on disk.
    DurabilityGate log;
    // Other data that a restart from the snapshot would not restore.
    DurabilityGate other;
  };

  // `store` must outlive the keeper. The keeper's thread calls the gates and the remover, if set.
  SnapshotKeeper(SnapshotStore& store, Gates gates, LogRemover remove_log, WarningHandler warn);
  ~SnapshotKeeper() { Stop(); }
  SnapshotKeeper(const SnapshotKeeper&) = delete;
  SnapshotKeeper& operator=(const SnapshotKeeper&) = delete;

  // `position` is the position of the loaded snapshot; 0: none.
  void Start(std::int64_t position);
  // Kills a child that is still writing. Idempotent.
  void Stop();
  // Ends a snapshot in progress, and waits until the next one can be taken. If one of the Gates is
  // blocking, `interrupt` must make it return.
  void Abandon(const std::function<void()>& interrupt);

  // Forks a child that writes `state` at `position`. kUnavailable: another snapshot is in progress.
  Status Take(const StateMachine& state, std::int64_t position, std::int64_t now_ns);

  // Whether a snapshot is in progress. Any thread.
  [[nodiscard]] bool busy() const {
    const std::lock_guard lock(mutex_);
    return busy_;
  }
  // Position of the newest valid snapshot. Any thread.
  [[nodiscard]] std::int64_t position() const { return position_.load(std::memory_order_acquire); }

 private:
  void Run();
  Status Complete(pid_t child, std::int64_t position);
  Status Await(const DurabilityGate& gate, std::int64_t position);
  // Sleeps briefly. Returns true if Stop or Abandon was called.
  bool PauseOrStop();

  SnapshotStore& store_;
  const Gates gates_;
  const LogRemover remove_log_;
  const WarningHandler warn_;
  ForkedSnapshot fork_;
  std::atomic<std::int64_t> position_{0};
  mutable std::mutex mutex_;
  Condition changed_;
  bool busy_ = false;
  // Reset to 0 when the child is reaped, because its process id may then be reused.
  pid_t child_ = 0;
  std::int64_t child_position_ = 0;
  bool stopping_ = false;
  bool is_abandoned_ = false;
  std::thread thread_;
};

}  // namespace lockstep
