// A condition variable whose timeouts ignore the wall clock.
//
// std::condition_variable uses the wall clock if its library was built for an old glibc, as
// conda-forge's is. Setting that clock back by an hour would then make each pause an hour longer.
#pragma once

#include <pthread.h>

#include <chrono>
#include <mutex>

namespace lockstep {

class Condition {
 public:
  Condition();
  ~Condition();
  Condition(const Condition&) = delete;
  Condition& operator=(const Condition&) = delete;

  void NotifyOne();
  void NotifyAll();

  // May return without a notification.
  void Wait(std::unique_lock<std::mutex>& lock);

  template <class Predicate>
  void Wait(std::unique_lock<std::mutex>& lock, Predicate is_met) {
    while (!is_met()) {
      Wait(lock);
    }
  }

  // Returns false if `is_met` is still false after the timeout.
  template <class Predicate>
  bool WaitFor(std::unique_lock<std::mutex>& lock, std::chrono::nanoseconds timeout,
               Predicate is_met) {
    const auto deadline = std::chrono::steady_clock::now() + timeout;
    while (!is_met()) {
      if (!WaitUntil(lock, deadline)) {
        return is_met();
      }
    }
    return true;
  }

 private:
  // Returns false at the deadline.
  bool WaitUntil(std::unique_lock<std::mutex>& lock,
                 std::chrono::steady_clock::time_point deadline);

  pthread_cond_t condition_{};
};

}  // namespace lockstep
