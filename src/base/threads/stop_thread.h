// Stops a worker thread that sleeps while idle: sets its stop flag, wakes it and joins it. Does
// nothing if the thread has already been joined.
#pragma once

#include <atomic>
#include <mutex>
#include <thread>

#include "base/threads/condition.h"
#include "base/threads/waker.h"

namespace lockstep {

// `mutex` guards `stop`, and the thread waits on `wake`.
inline void StopThread(std::thread& thread, std::mutex& mutex, bool& stop, Condition& wake) {
  {
    const std::lock_guard lock(mutex);
    stop = true;
  }
  wake.NotifyAll();
  if (thread.joinable()) {
    thread.join();
  }
}

// For a thread that sleeps on a waker.
inline void StopThread(std::thread& thread, std::atomic<bool>& stop, Waker& waker) {
  if (thread.joinable()) {
    stop.store(true, std::memory_order_release);
    waker.Notify();
    thread.join();
  }
}

}  // namespace lockstep
