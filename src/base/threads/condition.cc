#include "base/threads/condition.h"

#include <ctime>

#include "base/time_units.h"

namespace lockstep {

Condition::Condition() {
  pthread_condattr_t attributes;
  pthread_condattr_init(&attributes);
  pthread_condattr_setclock(&attributes, CLOCK_MONOTONIC);
  pthread_cond_init(&condition_, &attributes);
  pthread_condattr_destroy(&attributes);
}

Condition::~Condition() { pthread_cond_destroy(&condition_); }

void Condition::NotifyOne() { pthread_cond_signal(&condition_); }

void Condition::NotifyAll() { pthread_cond_broadcast(&condition_); }

void Condition::Wait(std::unique_lock<std::mutex>& lock) {
  pthread_cond_wait(&condition_, lock.mutex()->native_handle());
}

bool Condition::WaitUntil(std::unique_lock<std::mutex>& lock,
                          std::chrono::steady_clock::time_point deadline) {
  const auto time_ns = std::chrono::nanoseconds(deadline.time_since_epoch()).count();
  const std::timespec until = {.tv_sec = time_ns / kNsPerSecond, .tv_nsec = time_ns % kNsPerSecond};
  return pthread_cond_timedwait(&condition_, lock.mutex()->native_handle(), &until) == 0;
}

}  // namespace lockstep
