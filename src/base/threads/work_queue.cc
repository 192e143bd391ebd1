#include "base/threads/work_queue.h"

#include <utility>

#include "base/threads/stop_thread.h"

namespace lockstep {

WorkQueue::WorkQueue(const char* name, ThreadKind kind, std::size_t max_waiting, Start start)
    : name_(name), kind_(kind), max_waiting_(max_waiting) {
  if (start == Start::kNow) {
    StartThread();
  }
}

bool WorkQueue::TryPost(std::function<void()> work) {
  std::unique_lock lock(mutex_);
  if (is_stopping_ || waiting_.size() >= max_waiting_) {
    return false;
  }
  Push(lock, std::move(work));
  return true;
}

void WorkQueue::PostOrRun(std::function<void()> work) {
  std::unique_lock lock(mutex_);
  if (is_stopping_ && !is_running_) {
    lock.unlock();
    return work();
  }
  Push(lock, std::move(work));
}

bool WorkQueue::Pause(std::chrono::milliseconds time) {
  std::unique_lock lock(mutex_);
  return !wake_.WaitFor(lock, time, [this] { return is_stopping_; });
}

std::deque<std::function<void()>> WorkQueue::Stop() {
  std::unique_lock lock(mutex_);
  is_stopping_ = true;
  auto dropped = std::exchange(waiting_, {});
  lock.unlock();
  Drain();
  return dropped;
}

void WorkQueue::Drain() { StopThread(thread_, mutex_, is_stopping_, wake_); }

void WorkQueue::StartThread() {
  is_running_ = true;
  thread_ = std::thread([this] { Run(); });
}

void WorkQueue::Push(std::unique_lock<std::mutex>& lock, std::function<void()> work) {
  waiting_.push_back(std::move(work));
  if (!is_running_) {
    StartThread();
  }
  lock.unlock();
  wake_.NotifyOne();
}

void WorkQueue::Run() {
  ConfigureThread(name_, kind_);
  for (;;) {
    std::unique_lock lock(mutex_);
    wake_.Wait(lock, [this] { return is_stopping_ || !waiting_.empty(); });
    if (waiting_.empty()) {
      is_running_ = false;
      return;
    }
    const std::function<void()> work = std::move(waiting_.front());
    waiting_.pop_front();
    lock.unlock();
    work();
  }
}

}  // namespace lockstep
