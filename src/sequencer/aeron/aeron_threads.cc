#include "sequencer/aeron/aeron_threads.h"

#include <algorithm>

#include "base/threads/thread_kind.h"
#include "base/time_units.h"

namespace lockstep {
namespace {

// While a heartbeat is overdue, the consensus module checks its time-outs at this interval.
constexpr std::int64_t kOverdueSleepNs = 3 * kNsPerMs;

}  // namespace

std::int64_t AeronThreads::MaxSleepNs(std::int64_t usual_ns) const {
  if (in_election_.load(std::memory_order_relaxed)) {
    return has_joined() ? options_.election_idle_ns : options_.start_idle_ns;
  }
  return in_snapshot_.load(std::memory_order_relaxed) ? options_.election_idle_ns : usual_ns;
}

void AeronThreads::SetUrgency(const char* thread, bool& is_urgent) const {
  if (traffic_.IsDense(options_.clock->MonotonicNs()) == is_urgent) {
    is_urgent = !is_urgent;
    ConfigureThread(thread, is_urgent ? ThreadKind::kUrgent : ThreadKind::kLowLatency);
  }
}

void AeronThreads::RunSequencerLoop(const std::function<void()>& loop) {
  if (!IsShared()) {
    return loop();
  }
  shared_loop_.store(&loop);
  WakeIo();
  shared_loop_.wait(&loop);
}

// ---- sequencer thread ----

void AeronThreads::BeginConsensusCycle() {
  consensus_work_seen_ = consensus_work_.load(std::memory_order_acquire);
  SetUrgency("sequencer", consensus_is_urgent_);
}

bool AeronThreads::HasConsensusWork() const {
  return consensus_work_.load(std::memory_order_acquire) != consensus_work_seen_;
}

std::size_t AeronThreads::EndConsensusCycle(bool has_worked) {
  if (IsShared()) {
    return static_cast<std::size_t>(AeronNode::RunIo());
  }
  if (has_worked) {
    WakeIo();
  }
  return 0;
}

std::int64_t AeronThreads::MaxConsensusSleepNs() const {
  if (StaysAwake()) {
    return 0;
  }
  const std::int64_t left_ns = heartbeat_due_ns_ - options_.clock->MonotonicNs();
  return MaxSleepNs(std::min(options_.idle_ns, left_ns > 0 ? left_ns : kOverdueSleepNs));
}

void AeronThreads::WaitInSequencerLoop(Waker& waker, std::int64_t timeout_ns) {
  if (!IsShared()) {
    // This wait does not watch the sockets, so it must fit into the listening clock's lag.
    waker.Wait(std::min(timeout_ns, ListeningClock::kUsualLagNs / 2));
    return;
  }
  const std::int64_t began_ns = options_.clock->MonotonicNs();
  const bool has_packets = sockets_.Wait(waker.fd(), timeout_ns);
  listening_clock_.OnWait(std::min(options_.clock->MonotonicNs() - began_ns, timeout_ns));
  if (has_packets) {
    AeronNode::RunIo();  // so that the module's next duty cycle finds the packets
  }
}

// ---- I/O thread: media driver and archive ----

void AeronThreads::OnIoThread() {
  SetUrgency("aeron-io", io_is_urgent_);
  PinToCore(options_.cores.driver);
}

void AeronThreads::WaitForIo() {
  if (const auto* const loop = shared_loop_.load()) {
    (*loop)();
    shared_loop_.store(nullptr);
    shared_loop_.notify_one();
    return;
  }
  SetUrgency("aeron-io", io_is_urgent_);
  if (!IsShared()) {
    YieldCore();
    return;
  }
  io_waker_.Arm();
  if (io_work_.load(std::memory_order_acquire) == io_work_seen_) {
    sockets_.Wait(io_waker_.fd(), MaxSleepNs(options_.io_idle_ns));
  }
  io_waker_.Disarm();
  io_work_seen_ = io_work_.load(std::memory_order_acquire);
}

std::uint64_t AeronThreads::ReadablePorts() {
  const std::int64_t now_ns = options_.clock->MonotonicNs();
  const SocketWaiter::Ports ports = sockets_.Readable();
  listening_clock_.OnIoCycle(now_ns, ports != 0);
  return ports;
}

// ---- service thread ----

void AeronThreads::OnServiceThread() {
  ConfigureThread("engine", ThreadKind::kLowLatency);
  PinToCore(options_.cores.engine);
}

void AeronThreads::WaitForCommits() {
  if (options_.cores.engine != kNoCore || StaysAwake()) {
    YieldCore();
    return;
  }
  engine_waker_->Arm();
  if (service_work_.load(std::memory_order_acquire) == service_work_seen_ &&
      !engine_work_.has_pending()) {
    engine_waker_->Wait(MaxSleepNs(options_.engine_idle_ns));
  }
  engine_waker_->Disarm();
  service_work_seen_ = service_work_.load(std::memory_order_acquire);
}

// ---- any thread ----

void AeronThreads::WakeIo() {
  io_work_.fetch_add(1, std::memory_order_release);
  io_waker_.Notify();
  if (IsShared()) {
    WakeConsensus();
  }
}

void AeronThreads::WakeService() {
  service_work_.fetch_add(1, std::memory_order_release);
  engine_waker_->Notify();
}

void AeronThreads::WakeConsensus() {
  consensus_work_.fetch_add(1, std::memory_order_release);
  sequencer_waker_->Notify();
}

}  // namespace lockstep
