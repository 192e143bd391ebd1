#include "sequencer/sequencer_thread.h"

#include <algorithm>

#include "base/threads/stop_thread.h"

namespace lockstep {

SequencerThread::SequencerThread(const SequencerThreadOptions& options, Batcher& batcher,
                                 Sequencer& sequencer, IngressRing& ring, const Clock& clock)
    : options_(options), batcher_(batcher), sequencer_(sequencer), ring_(ring), clock_(clock) {}

void SequencerThread::Start() {
  thread_ = std::thread([this] {
    sequencer_.RunLoop([this] {
      ConfigureThread("sequencer", options_.kind);
      PinToCore(options_.core);
      Run();
    });
  });
}

void SequencerThread::Stop() { StopThread(thread_, stopping_, ring_.waker()); }

std::size_t SequencerThread::DoWork() {
  const std::size_t appended =
      MayAppend() ? batcher_.AppendWaiting(options_.entries_per_commit) : 0;
  left_waiting_ = appended == options_.entries_per_commit;
  const std::size_t committed = sequencer_.Commit();
  commits_.fetch_add(committed == 0 ? 0 : 1, std::memory_order_relaxed);
  return appended + committed;
}

bool SequencerThread::TryCommitInline() {
  const auto held = sleep_lock_.TryLock();
  if (!held || ring_.IsNotified() || IsSlowed()) {
    return false;
  }
  batcher_.AppendWaiting(1);
  commits_.fetch_add(sequencer_.CommitQuietly() == 0 ? 0 : 1, std::memory_order_relaxed);
  if (!batcher_.Empty()) {
    ring_.NotifyReader();
  }
  return true;
}

void SequencerThread::IdleInline() {
  if (const auto held = sleep_lock_.TryLock()) {
    sequencer_.Commit();
  }
}

// A gateway that is still reading requests has not yet notified this thread of the commands it has
// written. They wait to share a commit with later commands, because every commit costs the same.
// While this node accepts no commands, the ring must be drained even without a notification:
// otherwise its commands would be logged in the next ingress epoch.
bool SequencerThread::MayAppend() {
  return ring_.ConsumeNotification() || left_waiting_ || IsSlowed() || batcher_.Drops() ||
         stopping_.load(std::memory_order_acquire) || batcher_.TickDueInNs() <= 0;
}

void SequencerThread::Run() {
  std::int64_t last_work_ns = clock_.MonotonicNs();
  std::int64_t stop_seen_ns = 0;
  for (;;) {
    const bool stopping = stopping_.load(std::memory_order_acquire);
    const bool worked = DoWork() != 0;
    const std::int64_t now_ns = clock_.MonotonicNs();
    if (worked) {
      last_work_ns = now_ns;
    }
    if (stopping) {
      stop_seen_ns = stop_seen_ns == 0 ? now_ns : stop_seen_ns;
      if (IsDrainedOrTimedOut(stop_seen_ns)) {
        return;
      }
    }
    if (options_.core != kNoCore) {
      if (!worked) {
        YieldCore();
      }
    } else if (!worked && (IsSlowed() || now_ns - last_work_ns >= options_.spin_ns)) {
      Sleep();
    }
  }
}

bool SequencerThread::IsDrainedOrTimedOut(std::int64_t stop_seen_ns) const {
  const bool drained = batcher_.Empty() && sequencer_.IsQuiet();
  return drained || sequencer_.storage_failed() ||
         clock_.MonotonicNs() - stop_seen_ns > options_.drain_limit_ns;
}

void SequencerThread::Sleep() {
  std::int64_t sleep_ns = std::min(options_.idle_ns, sequencer_.MaxSleepNs());
  if (batcher_.IsHeldBack()) {
    sleep_ns = options_.held_back_ns;
  } else {
    sleep_ns = std::min(sleep_ns, batcher_.TickDueInNs());
    sleep_ns = batcher_.IsPaced() ? std::min(sleep_ns, options_.paced_ns) : sleep_ns;
    sleep_ns = batcher_.NeedsPolling() ? std::min(sleep_ns, options_.held_back_ns) : sleep_ns;
  }
  if (sleep_ns <= 0) {
    YieldCore();  // the next entry is due sooner than a sleep would end
    return;
  }
  Waker& waker = ring_.waker();
  waker.Arm();
  // Commands that must wait in the ring are no reason to stay awake.
  if ((IsSlowed() || !ring_.IsNotified()) && !sequencer_.HasWork() &&
      !stopping_.load(std::memory_order_acquire)) {
    sleep_lock_.BeginSleep();
    sequencer_.Wait(waker, sleep_ns);
    sleep_lock_.EndSleep();
  }
  waker.Disarm();
}

}  // namespace lockstep
