#include "sequencer/engine_thread.h"

#include <algorithm>
#include <utility>

#include "base/threads/stop_thread.h"

namespace lockstep {

EngineThread::EngineThread(const EngineThreadOptions& options, Sequencer& sequencer,
                           StateMachine& state, IngressRing& queries, QueryHandler on_query,
                           const Clock& clock)
    : options_(options),
      sequencer_(sequencer),
      state_(state),
      queries_(queries),
      on_query_(std::move(on_query)),
      clock_(clock),
      snapshots_(
          {.log_bytes = options.snapshot_log_bytes, .interval_ns = options.snapshot_interval_ns}) {
  sequencer_.SetEngineWaker(queries_.waker(), wake_early_);
  sequencer_.SetEngineWork({.serve = [this] { return ServeQueries(); },
                            .has_pending = [this] { return !queries_.Empty(); }});
}

void EngineThread::Start() {
  if (sequencer_.RunsEngine()) {
    return;
  }
  snapshots_.OnSnapshot(sequencer_.snapshot_position(), 0, clock_.MonotonicNs());
  thread_ = std::thread([this] {
    ConfigureThread("engine", ThreadKind::kLowLatency);
    PinToCore(options_.core);
    Run();
  });
}

void EngineThread::Stop() { StopThread(thread_, stopping_, queries_.waker()); }

void EngineThread::RequestSnapshot() {
  snapshot_requested_.store(true, std::memory_order_release);
  queries_.waker().Notify();
}

std::size_t EngineThread::DoWork() {
  const std::size_t applied = sequencer_.ApplyCommitted(state_, options_.entries_per_cycle);
  const std::size_t served = ServeQueries();
  SnapshotIfDue();
  return applied + served;
}

// Snapshots stay with this thread, which checks for one at least every `idle_ns`.
void EngineThread::ApplyInline(EventRing& events, const std::function<void()>& poll) {
  if (const auto held = sleep_lock_.TryLock()) {
    events.SetWritingReader(&poll);
    const std::size_t applied = sequencer_.ApplyCommitted(state_, options_.entries_per_cycle);
    events.SetWritingReader(nullptr);
    if (applied < options_.entries_per_cycle) {
      return;
    }
  }
  queries_.waker().Notify();
}

std::size_t EngineThread::ServeQueries() {
  // Queries differ a thousandfold in cost, so their number alone does not bound an order's wait.
  constexpr std::int64_t kSliceNs = 200'000;
  std::int64_t until_ns = INT64_MAX;
  return queries_.Read(
      [&](std::span<const std::byte> query) {
        const std::int64_t now_ns = clock_.MonotonicNs();
        if (now_ns >= until_ns) {
          return false;
        }
        until_ns = std::min(until_ns, now_ns + kSliceNs);
        on_query_(query);
        return true;
      },
      options_.queries_per_cycle);
}

void EngineThread::SnapshotIfDue() {
  const bool requested = snapshot_requested_.load(std::memory_order_acquire);
  const std::int64_t position = sequencer_.applied_position();
  const std::int64_t now_ns = clock_.MonotonicNs();
  if (!snapshots_.IsDue({.applied_position = position,
                         .applying_ns = state_.ApplyingNs(),
                         .snapshot_position = sequencer_.snapshot_position(),
                         .now_ns = now_ns}) &&
      !requested) {
    return;
  }
  const Status started = sequencer_.TakeSnapshot(state_);
  const std::int64_t pause_ns = clock_.MonotonicNs() - now_ns;
  // While another snapshot is in progress, a request stays pending and a due snapshot stays due.
  // After a failed fork, the next attempt waits until a snapshot is due again.
  if (started.ok()) {
    snapshot_counters_.RecordStart();
    snapshot_counters_.RecordPause(pause_ns);
  }
  if (started.ok() || started.code() != StatusCode::kUnavailable) {
    snapshot_requested_.store(false, std::memory_order_release);
    snapshots_.OnSnapshot(position, state_.ApplyingNs(), now_ns);
  }
}

// A yield that takes longer than this has let another thread run, so the core is contended. Staying
// awake would only take time from the threads that this one is waiting for.
constexpr std::int64_t kContendedYieldNs = 5'000;
// How long this thread leaves a contended core to other threads before it checks again.
constexpr std::int64_t kContentionBackoffNs = 10'000'000;

void EngineThread::Run() {
  std::int64_t last_work_ns = clock_.MonotonicNs();
  std::int64_t awake_since_ns = last_work_ns;
  std::int64_t contended_until_ns = 0;
  for (;;) {
    const bool stopping = stopping_.load(std::memory_order_acquire);
    const bool worked = DoWork() != 0;
    if (stopping && !worked) {
      return;
    }
    const std::int64_t now_ns = clock_.MonotonicNs();
    const bool may_stay_awake = now_ns >= contended_until_ns;
    wake_early_.store(may_stay_awake, std::memory_order_relaxed);
    if (worked) {
      last_work_ns = now_ns;
      awake_since_ns = now_ns;
    } else if (options_.core != kNoCore) {
      YieldCore();
    } else if (may_stay_awake && IsSyncInProgress() &&
               now_ns - awake_since_ns < options_.sync_wait_ns) {
      YieldCore();
      if (clock_.MonotonicNs() - now_ns > kContendedYieldNs) {
        contended_until_ns = now_ns + kContentionBackoffNs;
      }
    } else if (!may_stay_awake || now_ns - last_work_ns >= options_.spin_ns) {
      Sleep();
      awake_since_ns = clock_.MonotonicNs();
    }
  }
}

bool EngineThread::IsSyncInProgress() const { return !sequencer_.IsQuiet(); }

void EngineThread::Sleep() {
  Waker& waker = queries_.waker();
  waker.Arm();
  if (queries_.Empty() && sequencer_.applied_position() == sequencer_.committed_position() &&
      !stopping_.load(std::memory_order_acquire)) {
    sleep_lock_.BeginSleep();
    waker.Wait(options_.idle_ns);
    sleep_lock_.EndSleep();
  }
  waker.Disarm();
}

}  // namespace lockstep
