// Lets a thread sleep until another thread has work for it. While the sleeper is awake, a
// notification costs one fence and one load.
//
//   sleeper:   waker.Arm(); if the queue is still empty, wait until fd() is readable (poll, epoll,
//              Asio) or Wait(); waker.Disarm();
//   notifier:  put work in the queue; waker.Notify();
//
// Threads: one sleeper; any number of notifiers.
#pragma once

#include <atomic>
#include <cstdint>

namespace lockstep {

class Waker {
 public:
  Waker();
  ~Waker();
  Waker(const Waker&) = delete;
  Waker& operator=(const Waker&) = delete;

  // Wakes the sleeper if it is armed. If several threads notify before the sleeper runs, only the
  // first one makes the system call. Any thread; async-signal-safe.
  void Notify() {
    std::atomic_thread_fence(std::memory_order_seq_cst);
    if (armed_.load(std::memory_order_relaxed) &&
        armed_.exchange(false, std::memory_order_relaxed)) {
      Signal();
    }
  }

  // Call before sleeping, then check the queues once more.
  void Arm() {
    armed_.store(true, std::memory_order_relaxed);
    std::atomic_thread_fence(std::memory_order_seq_cst);
  }

  // Call after waking up. Discards pending signals.
  void Disarm();
  // Disarm for a sleeper that waits on fd() edge-triggered: each signal is reported only once, so
  // pending signals need not be read.
  void DisarmUnread() { armed_.store(false, std::memory_order_relaxed); }

  // Sleeps until notified or until `timeout_ns` has passed. Call between Arm and Disarm.
  void Wait(std::int64_t timeout_ns);

  // Readable when notified. Owned by this object.
  [[nodiscard]] int fd() const { return fd_; }

 private:
  void Signal();

  std::atomic<bool> armed_{false};
  int fd_;
};

}  // namespace lockstep
