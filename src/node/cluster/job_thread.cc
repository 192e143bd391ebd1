#include "node/cluster/job_thread.h"

#include <chrono>
#include <functional>
#include <mutex>
#include <thread>
#include <utility>

#include "base/threads/stop_thread.h"
#include "base/threads/thread_kind.h"

namespace lockstep {

void JobThread::Start(const char* name) {
  thread_ = std::thread([this, name] {
    ConfigureThread(name, ThreadKind::kBackground);
    Run();
  });
}

void JobThread::Stop() { StopThread(thread_, mutex_, is_stopping_, changed_); }

bool JobThread::Pause(std::chrono::milliseconds time) {
  std::unique_lock lock(mutex_);
  return !changed_.wait_for(lock, time, [this] { return is_stopping_; });
}

void JobThread::Post(std::function<void()> job) {
  std::unique_lock lock(mutex_);
  if (has_ended_) {
    lock.unlock();
    return job();
  }
  jobs_.push_back(std::move(job));
  lock.unlock();
  changed_.notify_one();
}

void JobThread::Run() {
  std::unique_lock lock(mutex_);
  for (;;) {
    changed_.wait(lock, [this] { return is_stopping_ || !jobs_.empty(); });
    if (jobs_.empty()) {
      has_ended_ = true;
      return;
    }
    const std::function<void()> job = std::move(jobs_.front());
    jobs_.pop_front();
    lock.unlock();
    job();
    lock.lock();
  }
}

}  // namespace lockstep
