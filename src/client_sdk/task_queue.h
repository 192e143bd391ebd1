// Runs tasks that have to wait, for example for an answer over HTTP, one after the other on its own
// thread. The thread starts with the first task.
//
// Threads: any.
#pragma once

#include <chrono>
#include <condition_variable>
#include <deque>
#include <functional>
#include <mutex>
#include <thread>

namespace lockstep {

class TaskQueue {
 public:
  TaskQueue() = default;
  ~TaskQueue() { Stop(); }
  TaskQueue(const TaskQueue&) = delete;
  TaskQueue& operator=(const TaskQueue&) = delete;

  // `pause`: time before this task starts. The tasks after it wait too.
  void Run(std::function<void()> errand, std::chrono::milliseconds pause = {});
  // Waits for the current task; the others are never run. Idempotent.
  void Stop();

 private:
  struct Errand {
    std::function<void()> work;
    std::chrono::milliseconds pause;
  };

  void Work();

  std::mutex mutex_;
  std::condition_variable changed_;
  std::deque<Errand> tasks_;
  bool stopping_ = false;
  std::thread thread_;
};

}  // namespace lockstep
