// Lets a thread sleep until another thread has work for it. While the sleeper is awake, a
// notification costs one fence and one load. Wait sleeps on a futex, so a wake-up takes one system
// call on each side. A sleeper that waits on fd() needs one more to read it.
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
    if (armed_.load(std::memory_order_relaxed) != 0 && armed_.exchange(0) != 0) {
      Signal();
    }
  }

  // Call before sleeping, then check the queues once more.
  void Arm() {
    armed_.store(1, std::memory_order_release);
    std::atomic_thread_fence(std::memory_order_seq_cst);
  }

  // Call after waking up. Discards pending signals.
  void Disarm();
  // Disarm for a sleeper that waits on fd() edge-triggered: each signal is reported only once, so
  // pending signals need not be read.
  void DisarmUnread() { armed_.store(0, std::memory_order_relaxed); }

  // Sleeps until notified or until `timeout_ns` has passed. Call between Arm and Disarm.
  void Wait(std::int64_t timeout_ns);

  // Readable when notified, unless the sleeper is in Wait. Owned by this object.
  [[nodiscard]] int fd() const { return fd_; }

 private:
  void Signal();

  std::atomic<std::uint32_t> armed_{0};  // the futex word
  std::atomic<bool> is_in_wait_{false};
  // Signals that have been or are about to be written to fd_, and that Disarm has not read.
  std::atomic<std::uint64_t> unread_{0};
  int fd_;
};

}  // namespace lockstep
