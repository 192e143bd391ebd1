#include "sequencer/aeron/aeron_threads.h"

#include "base/threads/thread_kind.h"

namespace lockstep {
namespace {

// The I/O thread takes over if the sequencer thread begins no duty cycle for this long.
constexpr std::int64_t kBlockedNs = 20'000'000;

}  // namespace

void AeronThreads::SetUrgency(const char* thread, bool& is_urgent) const {
  if (traffic_.IsDense(options_.clock->MonotonicNs()) == is_urgent) {
    is_urgent = !is_urgent;
    ConfigureThread(thread, is_urgent ? ThreadKind::kUrgent : ThreadKind::kLowLatency);
  }
}

// ---- sequencer thread ----

void AeronThreads::BeginConsensusCycle(bool is_active) {
  const std::int64_t now_ns = options_.clock->MonotonicNs();
  consensus_began_ns_.store(now_ns, std::memory_order_relaxed);
  if (is_active && !in_election_.load(std::memory_order_relaxed) && !traffic_.IsDense(now_ns) &&
      options_.cores.driver == kNoCore && options_.file_sync_level == 0) {
    consensus_runs_io_.store(true, std::memory_order_relaxed);
  } else {
    ReturnIo();
  }
  consensus_work_seen_ = consensus_work_.load(std::memory_order_acquire);
  SetUrgency("sequencer", consensus_is_urgent_);
}

void AeronThreads::SetInElection(bool in_election) {
  in_election_.store(in_election, std::memory_order_relaxed);
  if (in_election) {
    ReturnIo();
  }
}

void AeronThreads::ReturnIo() {
  if (consensus_runs_io()) {
    consensus_runs_io_.store(false);
    WakeIo();
  }
}

void AeronThreads::SleepConsensus(Waker& waker, std::int64_t timeout_ns) {
  if (consensus_runs_io()) {
    sockets_.Wait(waker.fd(), timeout_ns);
  } else {
    waker.Wait(timeout_ns);
  }
}

bool AeronThreads::HasConsensusWork() const {
  return consensus_work_.load(std::memory_order_acquire) != consensus_work_seen_;
}

// ---- I/O thread: media driver and archive ----

void AeronThreads::OnIoThread() {
  SetUrgency("aeron-io", io_is_urgent_);
  PinToCore(options_.cores.driver);
}

bool AeronThreads::IoIsServed() const {
  return consensus_runs_io() &&
         options_.clock->MonotonicNs() - consensus_began_ns_.load(std::memory_order_relaxed) <
             kBlockedNs;
}

void AeronThreads::WaitForIo() {
  if (IoIsServed()) {
    for (io_waker_.Arm(); IoIsServed(); io_waker_.Arm()) {
      io_waker_.Wait(kBlockedNs);
      io_waker_.Disarm();
    }
    return;
  }
  SetUrgency("aeron-io", io_is_urgent_);
  if (options_.cores.driver != kNoCore || StaysAwake()) {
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
  listening_clock_.OnIoCycle(options_.clock->MonotonicNs());
  return sockets_.Readable();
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
