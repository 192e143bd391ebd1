#include "base/threads/work_queue.h"

#include <utility>

#include "base/threads/stop_thread.h"

namespace lockstep {

WorkQueue::WorkQueue(const char* name, ThreadKind kind, std::size_t max_waiting)
    : max_waiting_(max_waiting), thread_([this, name, kind] { Run(name, kind); }) {}

WorkQueue::~WorkQueue() { Stop(); }

std::deque<std::function<void()>> WorkQueue::Stop() {
  StopThread(thread_, mutex_, stop_, wake_);
  return std::exchange(waiting_, {});
}

bool WorkQueue::TryPost(std::function<void()> work) {
  {
    const std::lock_guard lock(mutex_);
    if (stop_ || waiting_.size() >= max_waiting_) {
      return false;
    }
    waiting_.push_back(std::move(work));
  }
  wake_.notify_one();
  return true;
}

void WorkQueue::Run(const char* name, ThreadKind kind) {
  ConfigureThread(name, kind);
  std::unique_lock lock(mutex_);
  for (;;) {
    wake_.wait(lock, [this] { return stop_ || !waiting_.empty(); });
    if (stop_) {
      return;
    }
    const std::function<void()> work = std::move(waiting_.front());
    waiting_.pop_front();
    lock.unlock();
    work();
    lock.lock();
  }
}

}  // namespace lockstep
