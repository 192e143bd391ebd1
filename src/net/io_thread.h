// An event loop on its own thread, for sockets, timers and ring wakers.
//
// Each iteration polls once for all ready sockets, reads the rings, calls the sockets' handlers,
// and runs posted work and due timers. A long iteration reads the rings again between handlers.
// Deferred work runs last, and only for a slice of each iteration. A descriptor is registered once,
// edge-triggered, and needs no further epoll_ctl call until it is closed. A ring's waker is
// signalled only while the loop sleeps.
//
// Lifetime: Stop or the destructor ends the loop and discards the work that has not run.
// Threads: any thread may call Post. Call the other methods on the loop, or before Start.
#pragma once

#include <sys/epoll.h>

#include <array>
#include <atomic>
#include <chrono>
#include <cstddef>
#include <cstdint>
#include <deque>
#include <functional>
#include <map>
#include <mutex>
#include <thread>
#include <utility>
#include <vector>

#include "base/os/posix_file.h"
#include "base/threads/thread_kind.h"
#include "base/threads/waker.h"

namespace lockstep {

// The events on a descriptor since its handler was last called.
struct Readiness {
  bool readable;  // data or EOF is available
  bool writable;
  bool ended;  // the peer has shut down or the socket has failed; read until EOF
};

class ReadyHandler {
 public:
  virtual ~ReadyHandler() = default;
  // Edge-triggered: the handler must read or write until the socket would block.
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

  // Pins the thread to `core`, where it polls instead of sleeping. Call before Start.
  void PollOn(int core) { core_ = core; }
  void Start();
  void Stop();

  // Calls `handler` on every event until Remove, including once if the descriptor is already ready.
  // Returns false if epoll accepts no more descriptors.
  [[nodiscard]] bool Add(int descriptor, ReadyHandler& handler);
  // Call before closing the descriptor. The handler is not called again.
  void Remove(int descriptor, const ReadyHandler& handler);

  void Post(std::function<void()> work);
  // Queues the next step of a long job. Jobs run in order, for one time slice in each iteration, so
  // a ready socket waits for at most one slice, however many jobs there are.
  void Defer(std::function<void()> work) { deferred_.push_back(std::move(work)); }

  // Runs `work` once, when the loop next has nothing ready, or after kMaxIdleDelayNs at the latest.
  // Use it to wake another thread once for everything that an iteration has produced.
  void WhenIdle(std::function<void()> work);

  // Calls `work` on the loop once, after `delay`.
  void After(std::chrono::milliseconds delay, std::function<void()> work);
  // Calls `work` on the loop repeatedly until Stop, each time `interval` after it last returned.
  void Every(std::chrono::milliseconds interval, std::function<void()> work);

  // Calls `drain` while `is_empty` is false. `drain` must do a bounded amount of
  // work, so that sockets are served in between. The ring's writers notify `waker`, which must
  // outlive Stop.
  void Watch(Waker& waker, std::function<void()> drain, std::function<bool()> is_empty);

  // Runs one iteration manually, if the thread has not been started. Returns the number of
  // handlers, timers and rings that had work. With `wait`, sleeps until there is some.
  std::size_t Turn(bool wait = false);

 private:
  struct Watched {
    Waker* waker;
    std::function<void()> drain;
    std::function<bool()> is_empty;
  };
  struct Timer {
    std::chrono::milliseconds interval;  // zero: one-shot
    std::function<void()> work;
  };
  static constexpr std::size_t kMaxEventsPerPoll = 256;
  static constexpr std::int64_t kMaxIdleDelayNs = 300'000;
  // A ring gets up to 2 ms after each 0.5 ms of other work, because requests cause its events.
  static constexpr std::int64_t kRingIntervalNs = 500'000;
  static constexpr std::int64_t kMaxCatchUpNs = 2'000'000;

  [[nodiscard]] bool HasWork() const;
  void WatchWaker(const Waker& waker);
  void Poll(int timeout_ms);
  // Sleeps until something is ready, a timer is due, or there is other work.
  void Sleep();
  std::size_t DispatchReady();
  std::size_t RunIdleWork();
  std::size_t RunPosted();
  std::size_t RunAll();  // runs everything in running_
  std::size_t RunTimers();
  std::size_t DrainRings();
  [[nodiscard]] bool AreRingsDue() const;
  std::size_t RunDeferred(std::int64_t iteration_began_ns);
  void AddTimer(std::int64_t due_ns, Timer timer) { timers_.emplace(due_ns, std::move(timer)); }

  const char* name_;
  int core_ = kNoCore;
  FileDescriptor epoll_;
  Waker waker_;
  std::array<epoll_event, kMaxEventsPerPoll> events_;
  std::size_t event_count_ = 0;
  std::size_t next_event_ = 0;
  std::vector<Watched> watched_;
  std::int64_t drained_ns_ = 0;  // when DrainRings last ended
  std::deque<std::function<void()>> deferred_;
  std::vector<std::function<void()>> on_idle_;
  std::int64_t idle_due_ns_ = 0;               // valid while on_idle_ is not empty
  std::multimap<std::int64_t, Timer> timers_;  // keyed by monotonic due time
  std::mutex posted_mutex_;
  std::vector<std::function<void()>> posted_;  // guarded by posted_mutex_
  std::atomic<bool> has_posted_{false};
  std::vector<std::function<void()>> running_;
  std::atomic<bool> stopping_{false};
  std::thread thread_;
};

}  // namespace lockstep
