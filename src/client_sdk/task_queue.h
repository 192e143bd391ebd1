// Runs blocking tasks, such as HTTP requests, one at a time on its own thread. The thread starts
// with the first task.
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

  // `pause` delays this task, and so the tasks behind it.
  void Run(std::function<void()> task, std::chrono::milliseconds pause = {});
  // Waits for the current task and drops the others. Idempotent.
  void Stop();

 private:
  struct Task {
    std::function<void()> work;
    std::chrono::milliseconds pause;
  };

  void Work();

  std::mutex mutex_;
  std::condition_variable changed_;
  std::deque<Task> tasks_;
  bool stopping_ = false;
  std::thread thread_;
};

}  // namespace lockstep
