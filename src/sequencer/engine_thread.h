// The engine thread: applies committed entries, serves queries between them, starts snapshots, and
// sleeps when idle.
//
// Stop returns once all committed entries are applied. Stop the sequencer thread first.
#pragma once

#include <atomic>
#include <cstddef>
#include <cstdint>
#include <functional>
#include <span>
#include <string_view>
#include <thread>

#include "base/clock.h"
#include "base/state_machine.h"
#include "base/threads/event_ring.h"
#include "base/threads/ingress_ring.h"
#include "base/threads/sleep_lock.h"
#include "base/threads/thread_kind.h"
#include "sequencer/sequencer.h"
#include "sequencer/snapshot_counters.h"
#include "sequencer/snapshot_due.h"

namespace lockstep {

struct EngineThreadOptions {
  // Pins the thread to this core; it then never sleeps.
  int core = kNoCore;
  // Max entries and max queries per duty cycle, so that neither starves the other.
  std::size_t entries_per_cycle = 64;
  std::size_t queries_per_cycle = 64;
  // See SnapshotBounds, whose other limits apply too.
  std::int64_t snapshot_log_bytes = std::int64_t{1} << 30;
  std::int64_t snapshot_interval_ns = 600'000'000'000;
  std::int64_t spin_ns = 5'000;
  // How long the thread stays awake for entries that are being synced. Most syncs are shorter, and
  // a wake-up costs more than a tenth of a sync. If the core is contended, this thread yields it
  // and, for a while, sleeps until entries are committed.
  std::int64_t sync_wait_ns = 400'000;
  std::int64_t idle_ns = 100'000'000;
};

class EngineThread {
 public:
  // Called on this thread for each query. Must publish the events that it writes to the event ring.
  using QueryHandler = std::function<void(std::span<const std::byte>)>;

  // All references must outlive this object. Commits notify the query ring's waker.
  EngineThread(const EngineThreadOptions& options, Sequencer& sequencer, StateMachine& state,
               IngressRing& queries, QueryHandler on_query, const Clock& clock);
  ~EngineThread() { Stop(); }
  EngineThread(const EngineThread&) = delete;
  EngineThread& operator=(const EngineThread&) = delete;

  // Does nothing if the sequencer runs the engine itself.
  void Start();
  // Applies the remaining entries and joins the thread. Idempotent.
  void Stop();

  // Runs one duty cycle and returns the number of entries and queries handled. Public for tests.
  std::size_t DoWork();
  // Serves queries and returns their number. A sequencer that runs the engine itself calls only
  // this part of the cycle.
  std::size_t ServeQueries();

  // Applies the committed entries on the calling thread if this thread is asleep. Otherwise leaves
  // them to this thread. The state machine writes to `events`; see EventRing::SetWritingReader for
  // `poll`. Any thread.
  void ApplyInline(EventRing& events, const std::function<void()>& poll);

  // Starts a snapshot in the next cycle, even if none is due. Any thread.
  void RequestSnapshot();

  // The pause in these counters is how long the fork stalled the engine. Any thread.
  [[nodiscard]] const SnapshotCounters& snapshot_counters() const { return snapshot_counters_; }

 private:
  void Run();
  void Sleep();
  [[nodiscard]] bool IsSyncInProgress() const;
  void SnapshotIfDue();

  const EngineThreadOptions options_;
  Sequencer& sequencer_;
  StateMachine& state_;
  IngressRing& queries_;
  const QueryHandler on_query_;
  const Clock& clock_;
  SnapshotDue snapshots_;
  SleepLock sleep_lock_;
  std::atomic<bool> snapshot_requested_{false};
  // Read by the sequencer: true while it should wake the engine before a sync completes.
  std::atomic<bool> wake_early_{true};
  SnapshotCounters snapshot_counters_;
  std::atomic<bool> stopping_{false};
  std::thread thread_;
};

}  // namespace lockstep
