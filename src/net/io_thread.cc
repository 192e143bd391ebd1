#include "net/io_thread.h"

#include <algorithm>
#include <cerrno>
#include <span>
#include <system_error>
#include <utility>

#include "base/assert.h"
#include "base/clock.h"
#include "base/threads/turn_timer.h"
#include "base/time_units.h"

namespace lockstep {
namespace {

constexpr std::int64_t kMaxSleepMs = 60'000;

std::int64_t NowNs() { return SystemClock().MonotonicNs(); }

std::int64_t DueAfter(std::chrono::milliseconds delay) {
  return NowNs() + delay.count() * kNsPerMs;
}

FileDescriptor MakeEpoll() {
  FileDescriptor epoll(epoll_create1(EPOLL_CLOEXEC));
  if (!epoll.IsOpen()) {
    throw std::system_error(errno, std::generic_category(), "epoll_create1");
  }
  return epoll;
}

}  // namespace

IoThread::IoThread(const char* name) : name_(name), epoll_(MakeEpoll()) { WatchWaker(waker_); }

IoThread::~IoThread() { Stop(); }

void IoThread::Start() {
  LOCKSTEP_ASSERT(!thread_.joinable());
  thread_ = std::thread([this] {
    ConfigureThread(name_, ThreadKind::kLowLatency);
    PinToCore(core_);
    while (!stopping_.load(std::memory_order_acquire)) {
      Turn(true);
    }
  });
}

void IoThread::Stop() {
  stopping_.store(true, std::memory_order_release);
  waker_.Notify();
  if (thread_.joinable()) {
    thread_.join();
  }
  // Destroy unexecuted work now: it may refer to other loops, which still exist at this point.
  std::exchange(deferred_, {}).clear();
  std::vector<std::function<void()>> never_run;
  const std::lock_guard lock(posted_mutex_);
  never_run.swap(posted_);
}

// ---- sources of work ----

bool IoThread::Add(int descriptor, ReadyHandler& handler) {
  epoll_event event{.events = EPOLLIN | EPOLLOUT | EPOLLRDHUP | EPOLLET, .data = {.ptr = &handler}};
  return epoll_ctl(epoll_.get(), EPOLL_CTL_ADD, descriptor, &event) == 0;
}

void IoThread::Remove(int descriptor, const ReadyHandler& handler) {
  // Closing is not enough: a child forked for a snapshot may hold the descriptor too.
  epoll_ctl(epoll_.get(), EPOLL_CTL_DEL, descriptor, nullptr);
  for (epoll_event& event : std::span(events_).first(event_count_).subspan(next_event_)) {
    if (event.data.ptr == &handler) {
      event.data.ptr = nullptr;
    }
  }
}

// Edge-triggered, so that the loop never has to read the waker's descriptor.
void IoThread::WatchWaker(const Waker& waker) {
  epoll_event event{.events = EPOLLIN | EPOLLET, .data = {.ptr = nullptr}};
  if (epoll_ctl(epoll_.get(), EPOLL_CTL_ADD, waker.fd(), &event) != 0) {
    throw std::system_error(errno, std::generic_category(), "epoll_ctl");
  }
}

void IoThread::Watch(Waker& waker, std::function<void()> drain, std::function<bool()> is_empty) {
  WatchWaker(waker);
  watched_.push_back({.waker = &waker, .drain = std::move(drain), .is_empty = std::move(is_empty)});
}

void IoThread::Post(std::function<void()> work) {
  {
    const std::lock_guard lock(posted_mutex_);
    posted_.push_back(std::move(work));
    has_posted_.store(true, std::memory_order_relaxed);
  }
  waker_.Notify();
}

void IoThread::WhenIdle(std::function<void()> work) {
  if (on_idle_.empty()) {
    idle_due_ns_ = NowNs() + kMaxIdleDelayNs;
  }
  on_idle_.push_back(std::move(work));
}

void IoThread::After(std::chrono::milliseconds delay, std::function<void()> work) {
  AddTimer(DueAfter(delay),
           {.interval = std::chrono::milliseconds::zero(), .work = std::move(work)});
}

void IoThread::Every(std::chrono::milliseconds interval, std::function<void()> work) {
  AddTimer(DueAfter(interval), {.interval = interval, .work = std::move(work)});
}

// ---- the loop iteration ----

bool IoThread::HasWork() const {
  return !deferred_.empty() || has_posted_.load(std::memory_order_acquire) ||
         stopping_.load(std::memory_order_acquire) ||
         std::ranges::any_of(watched_, [](const Watched& ring) { return !ring.is_empty(); });
}

std::size_t IoThread::Turn(bool wait) {
  for (;;) {
    std::size_t done = 0;
    if (wait && core_ == kNoCore && on_idle_.empty() && !HasWork()) {
      Sleep();
    } else if (Poll(0); event_count_ == 0 && !HasWork()) {
      done = RunIdleWork();
      if (wait && done == 0) {
        YieldCore();
      }
    }
    // Rings come first, so that a request sees the events that were published before it was sent.
    done += DrainRings();
    const std::int64_t began_ns = drained_ns_;
    done += DispatchReady();
    done += RunPosted();
    done += RunTimers();
    done += RunDeferred(began_ns);
    if (done != 0 || !wait || stopping_.load(std::memory_order_acquire)) {
      return done;
    }
  }
}

void IoThread::Poll(int timeout_ms) {
  const int count =
      epoll_wait(epoll_.get(), events_.data(), static_cast<int>(events_.size()), timeout_ms);
  event_count_ = static_cast<std::size_t>(std::max(count, 0));
}

void IoThread::Sleep() {
  waker_.Arm();
  for (const Watched& ring : watched_) {
    ring.waker->Arm();
  }
  std::int64_t timeout_ms = 0;
  if (!HasWork()) {
    timeout_ms = kMaxSleepMs;
    if (!timers_.empty()) {
      const std::int64_t left_ns = std::max<std::int64_t>(timers_.begin()->first - NowNs(), 0);
      timeout_ms = std::min(timeout_ms, (left_ns + kNsPerMs - 1) / kNsPerMs);
    }
  }
  Poll(static_cast<int>(timeout_ms));
  waker_.DisarmUnread();
  for (const Watched& ring : watched_) {
    ring.waker->DisarmUnread();
  }
}

std::size_t IoThread::RunIdleWork() {
  if (on_idle_.empty()) {
    return 0;
  }
  running_.swap(on_idle_);
  return RunAll();
}

std::size_t IoThread::RunAll() {
  const std::size_t count = running_.size();
  for (const auto& work : running_) {
    work();
    if (&work != &running_.back() && AreRingsDue()) {
      DrainRings();
    }
  }
  running_.clear();
  return count;
}

std::size_t IoThread::DispatchReady() {
  std::size_t dispatched = 0;
  while (next_event_ < event_count_) {
    const epoll_event event = events_[next_event_++];
    if (auto* const handler = static_cast<ReadyHandler*>(event.data.ptr)) {
      const bool ended = (event.events & (EPOLLRDHUP | EPOLLHUP | EPOLLERR)) != 0;
      handler->OnReady({.readable = ended || (event.events & EPOLLIN) != 0,
                        .writable = (event.events & (EPOLLOUT | EPOLLHUP | EPOLLERR)) != 0,
                        .ended = ended});
      ++dispatched;
    }
    if (next_event_ < event_count_ && AreRingsDue()) {
      DrainRings();
      RunPosted();  // sends the responses
      RunTimers();  // wakes the sequencer
      drained_ns_ = NowNs();
    }
  }
  next_event_ = 0;
  event_count_ = 0;
  return dispatched;
}

std::size_t IoThread::RunPosted() {
  if (!has_posted_.load(std::memory_order_acquire)) {
    return 0;
  }
  {
    const std::lock_guard lock(posted_mutex_);
    running_.swap(posted_);
    has_posted_.store(false, std::memory_order_relaxed);
  }
  return RunAll();
}

std::size_t IoThread::RunTimers() {
  const std::int64_t now_ns = NowNs();
  std::size_t run = !on_idle_.empty() && idle_due_ns_ <= now_ns ? RunIdleWork() : 0;
  for (; !timers_.empty() && timers_.begin()->first <= now_ns; ++run) {
    Timer timer = std::move(timers_.extract(timers_.begin()).mapped());
    timer.work();
    if (timer.interval != std::chrono::milliseconds::zero()) {
      const std::int64_t next_ns = DueAfter(timer.interval);
      AddTimer(next_ns, std::move(timer));
    }
  }
  return run;
}

std::size_t IoThread::DrainRings() {
  std::size_t drained = 0;
  for (const Watched& ring : watched_) {
    if (!ring.is_empty()) {
      const TurnTimer turn(kMaxCatchUpNs);
      do {
        ring.drain();
      } while (!ring.is_empty() && !turn.IsOver());
      ++drained;
    }
  }
  drained_ns_ = NowNs();
  return drained;
}

bool IoThread::AreRingsDue() const { return NowNs() - drained_ns_ >= kRingIntervalNs; }

// The slice grows with the rest of the iteration, so that busy sockets cannot starve the jobs.
std::size_t IoThread::RunDeferred(std::int64_t iteration_began_ns) {
  if (deferred_.empty()) {
    return 0;
  }
  std::size_t run = RunIdleWork();
  const TurnTimer slice(
      std::clamp(NowNs() - iteration_began_ns, TurnTimer::kTurnNs, kMaxCatchUpNs));
  std::size_t left = deferred_.size();
  do {
    const std::function<void()> work = std::move(deferred_.front());
    deferred_.pop_front();
    work();
    ++run;
  } while (--left > 0 && !slice.IsOver());
  return run;
}

}  // namespace lockstep
