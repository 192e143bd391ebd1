#include "client_sdk/task_queue.h"

#include <utility>

#include "base/threads/stop_thread.h"

namespace lockstep {

void TaskQueue::Run(std::function<void()> task, std::chrono::milliseconds pause) {
  {
    const std::lock_guard lock(mutex_);
    tasks_.push_back({.work = std::move(task), .pause = pause});
    if (!thread_.joinable() && !stopping_) {
      thread_ = std::thread([this] { Work(); });
    }
  }
  changed_.notify_all();
}

void TaskQueue::Stop() { StopThread(thread_, mutex_, stopping_, changed_); }

void TaskQueue::Work() {
  std::unique_lock lock(mutex_);
  for (;;) {
    changed_.wait(lock, [this] { return stopping_ || !tasks_.empty(); });
    if (stopping_) {
      return;
    }
    const Task task = std::move(tasks_.front());
    tasks_.pop_front();
    if (changed_.wait_for(lock, task.pause, [this] { return stopping_; })) {
      return;
    }
    lock.unlock();
    task.work();
    lock.lock();
  }
}

}  // namespace lockstep
