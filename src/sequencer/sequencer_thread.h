// The sequencer thread: appends the waiting commands, commits them as one group, and sleeps on the
// ingress ring when idle.
//
// Stop returns once the ring is drained and committed, or the sequencer has rejected entries for
// `drain_limit_ns`. Stop the gateway's writes first.
#pragma once

#include <atomic>
#include <cstddef>
#include <cstdint>
#include <thread>

#include "base/clock.h"
#include "base/threads/ingress_ring.h"
#include "base/threads/sleep_lock.h"
#include "base/threads/thread_kind.h"
#include "sequencer/batcher.h"
#include "sequencer/sequencer.h"

namespace lockstep {

struct SequencerThreadOptions {
  // kUrgent in a cluster, because this thread sends the cluster's heartbeats.
  ThreadKind kind = ThreadKind::kLowLatency;
  // Pins the thread to this core; it then never sleeps.
  int core = kNoCore;
  // Max entries per commit. Limits how long the first entry waits for the others.
  std::size_t entries_per_commit = 64;
  // How long the thread continues to poll after its last work before it sleeps.
  std::int64_t spin_ns = 5'000;
  // Max sleep. Limits how late a timed sync or a Tick may be.
  std::int64_t idle_ns = 20'000'000;
  // Sleep time while the sequencer rejects entries, or the batcher needs polling.
  std::int64_t held_back_ns = 200'000;
  // Sleep time while commands are throttled because history is behind.
  std::int64_t paced_ns = 2'000'000;
  std::int64_t drain_limit_ns = 5'000'000'000;
};

class SequencerThread {
 public:
  // All references must outlive this object.
  SequencerThread(const SequencerThreadOptions& options, Batcher& batcher, Sequencer& sequencer,
                  IngressRing& ring, const Clock& clock);
  ~SequencerThread() { Stop(); }
  SequencerThread(const SequencerThread&) = delete;
  SequencerThread& operator=(const SequencerThread&) = delete;

  void Start();
  // Commits the remaining commands and joins the thread. Idempotent.
  void Stop();

  // Runs one duty cycle and returns the number of appended and committed entries. Public for tests.
  std::size_t DoWork();

  // Appends and commits one entry on the calling thread, and leaves any other commands to this
  // thread. The caller must then have the entry applied. Returns false and does nothing unless this
  // thread is asleep and has no work. Any thread.
  [[nodiscard]] bool TryCommitInline();
  // Does the sequencer's idle work on the calling thread if this thread is asleep. Any thread.
  void IdleInline();

  // Number of committed groups. Any thread.
  [[nodiscard]] std::uint64_t commits() const { return commits_.load(std::memory_order_relaxed); }

 private:
  [[nodiscard]] bool MayAppend();
  [[nodiscard]] bool IsSlowed() const { return batcher_.IsHeldBack() || batcher_.IsPaced(); }
  void Run();
  void Sleep();
  [[nodiscard]] bool IsDrainedOrTimedOut(std::int64_t stop_seen_ns) const;

  const SequencerThreadOptions options_;
  Batcher& batcher_;
  Sequencer& sequencer_;
  IngressRing& ring_;
  const Clock& clock_;
  std::atomic<std::uint64_t> commits_{0};
  std::atomic<bool> stopping_{false};
  // The last notification covered more commands than fit into one commit.
  bool left_waiting_ = false;
  SleepLock sleep_lock_;
  std::thread thread_;
};

}  // namespace lockstep
