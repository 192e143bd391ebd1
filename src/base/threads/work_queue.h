// A thread that runs one task after another, and refuses new ones when too many wait.
//
// Threads: TryPost: any. The rest: the owner's.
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
  // Ends the thread after the current task. Returns the tasks that still waited and will never run,
  // so that the caller chooses where they are destroyed.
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
