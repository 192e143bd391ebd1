#include "sequencer/aeron/aeron_threads.h"

#include "base/threads/thread_kind.h"

namespace lockstep {

void AeronThreads::SetUrgency(const char* thread, bool& is_urgent) const {
  if (traffic_.IsDense(options_.clock->MonotonicNs()) == is_urgent) {
    is_urgent = !is_urgent;
    ConfigureThread(thread, is_urgent ? ThreadKind::kUrgent : ThreadKind::kLowLatency);
  }
}

// ---- sequencer thread ----

void AeronThreads::BeginConsensusCycle() {
  consensus_work_seen_ = consensus_work_.load(std::memory_order_acquire);
  SetUrgency("sequencer", consensus_is_urgent_);
}

bool AeronThreads::HasConsensusWork() const {
  return consensus_work_.load(std::memory_order_acquire) != consensus_work_seen_;
}

// ---- I/O thread: media driver and archive ----

void AeronThreads::OnIoThread() {
  SetUrgency("aeron-io", io_is_urgent_);
  PinToCore(options_.cores.driver);
}

void AeronThreads::WaitForIo() {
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
