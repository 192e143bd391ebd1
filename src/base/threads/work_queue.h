// A worker thread that runs tasks in order and rejects new ones when its queue is full.
//
// Threads: any thread may call TryPost; only the owner may call the other methods.
#pragma once

#include <condition_variable>
#include <cstddef>
#include <deque>
#include <functional>
#include <mutex>
#include <thread>

#include "base/threads/thread_kind.h"

namespace lockstep {

class WorkQueue {
 public:
  WorkQueue(const char* name, ThreadKind kind, std::size_t max_waiting);
  ~WorkQueue();
  WorkQueue(const WorkQueue&) = delete;
  WorkQueue& operator=(const WorkQueue&) = delete;

  [[nodiscard]] bool TryPost(std::function<void()> work);
  // Stops the thread after the current task. Returns the queued tasks, which will never run, so
  // that the caller can choose where to destroy them.
  std::deque<std::function<void()>> Stop();

 private:
  void Run(const char* name, ThreadKind kind);

  const std::size_t max_waiting_;
  std::mutex mutex_;
  std::condition_variable wake_;
  std::deque<std::function<void()>> waiting_;
  bool stop_ = false;
  std::thread thread_;
};

}  // namespace lockstep
