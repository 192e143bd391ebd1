// One event loop on a thread of its own: sockets, timers and the wakers of rings.
//
// A turn of the loop asks the system once for all sockets that are ready, and calls their handlers.
// Then it runs posted work, timers that are due, and rings. A descriptor is registered once,
// edge-triggered, and needs no further system call until it is closed. A ring's waker is notified
// only while the loop sleeps.
//
// Lifetime: Stop, or the destructor, ends the loop; posted work that has not run by then never runs.
// Threads: Post from any; the rest from the owner before Start, or from the loop itself.
#pragma once

#include <sys/epoll.h>

#include <array>
#include <atomic>
#include <chrono>
#include <cstddef>
#include <cstdint>
#include <functional>
#include <map>
#include <mutex>
#include <thread>
#include <vector>

#include "base/os/posix_file.h"
#include "base/threads/waker.h"

namespace lockstep {

// What has happened at a descriptor since the handler was last called.
struct Readiness {
  bool readable;  // there are bytes to read, or the end
  bool writable;
  bool ended;  // the peer sends no more, or the socket has failed: read up to the end
};

class ReadyHandler {
 public:
  virtual ~ReadyHandler() = default;
  // Edge-triggered: the handler must read, or write, until the socket accepts no more.
  virtual void OnReady(Readiness ready) = 0;
};

class IoThread {
 public:
  // `name`: the thread's name in top and perf, at most 15 characters. Throws std::system_error when
  // the process has no descriptors left.
  explicit IoThread(const char* name = "io");
  ~IoThread();
  IoThread(const IoThread&) = delete;
  IoThread& operator=(const IoThread&) = delete;

  void Start();
  void Stop();

  // Calls `handler` from now on until Remove; soon, if the descriptor is ready now. False: the system
  // accepts no more descriptors.
  [[nodiscard]] bool Add(int descriptor, ReadyHandler& handler);
  // Call it before the descriptor is closed. The handler is not called again.
  void Remove(int descriptor, const ReadyHandler& handler);

  void Post(std::function<void()> work);

  // Calls `work` on the loop once: when no socket is ready any more, or after kLongestRunNs at the
  // latest. Use it to wake another thread once for all that a turn has produced.
  void AtPause(std::function<void()> work);

  // Calls `work` on the loop once, after `delay`.
  void After(std::chrono::milliseconds delay, std::function<void()> work);
  // Calls `work` on the loop repeatedly until Stop, each time `interval` after it last returned.
  void Every(std::chrono::milliseconds interval, std::function<void()> work);

  // Calls `drain` on the loop once a turn while `is_empty` is false. `drain` does a bounded part of
  // the waiting work, so that sockets have their turn in between. The ring's writers notify `waker`,
  // which must outlive Stop.
  void Watch(Waker& waker, std::function<void()> drain, std::function<bool()> is_empty);

  // One turn by hand, if the thread is not started. Returns how many handlers, timers and rings had
  // work. `wait`: sleeps until there is some.
  std::size_t Turn(bool wait = false);

 private:
  struct Watched {
    Waker* waker;
    std::function<void()> drain;
    std::function<bool()> is_empty;
  };
  struct Timer {
    std::chrono::milliseconds interval;  // zero: once
    std::function<void()> work;
  };
  static constexpr std::size_t kEventsAtATime = 256;
  static constexpr std::int64_t kLongestRunNs = 300'000;

  [[nodiscard]] bool HasWork() const;
  void WatchWaker(const Waker& waker);
  // Fills events_ with the descriptors that are ready.
  void Look(int timeout_ms);
  // Sleeps until something is ready, a timer is due, or there is other work.
  void Sleep();
  std::size_t TellReady();
  std::size_t RunAtPause();
  std::size_t RunPosted();
  std::size_t RunAll();  // of running_
  std::size_t RunTimers();
  std::size_t DrainRings();
  void AddTimer(std::int64_t due_ns, Timer timer) { timers_.emplace(due_ns, std::move(timer)); }

  const char* name_;
  FileDescriptor epoll_;
  Waker waker_;
  std::array<epoll_event, kEventsAtATime> events_;
  std::size_t event_count_ = 0;
  std::size_t next_event_ = 0;
  std::vector<Watched> watched_;
  std::vector<std::function<void()>> at_pause_;
  std::int64_t pause_due_ns_ = 0;              // while at_pause_ is not empty
  std::multimap<std::int64_t, Timer> timers_;  // by the monotonic time when they are due
  std::mutex posted_mutex_;
  std::vector<std::function<void()>> posted_;  // guarded by it
  std::atomic<bool> has_posted_{false};
  std::vector<std::function<void()>> running_;
  std::atomic<bool> stopping_{false};
  std::thread thread_;
};

}  // namespace lockstep
