// A worker thread that runs tasks in order.
//
// Threads: any thread may post; only the owner may call Stop and Drain, which are idempotent.
#pragma once

#include <chrono>
#include <cstddef>
#include <cstdint>
#include <deque>
#include <functional>
#include <mutex>
#include <thread>

#include "base/threads/condition.h"
#include "base/threads/thread_kind.h"

namespace lockstep {

class WorkQueue {
 public:
  // When the thread starts. It inherits the CPU affinity of the thread that starts it.
  enum class Start : std::uint8_t { kNow, kOnFirstTask };
  static constexpr std::size_t kUnbounded = SIZE_MAX;

  WorkQueue(const char* name, ThreadKind kind, std::size_t max_waiting, Start start = Start::kNow);
  ~WorkQueue() { Stop(); }
  WorkQueue(const WorkQueue&) = delete;
  WorkQueue& operator=(const WorkQueue&) = delete;

  // Returns false if the queue is full or stopping.
  [[nodiscard]] bool TryPost(std::function<void()> work);
  // For work that must run: ignores the bound, and uses the caller's thread once the worker is gone.
  void PostOrRun(std::function<void()> work);
  // Lets a task sleep. Returns false as soon as the queue is stopping.
  [[nodiscard]] bool Pause(std::chrono::milliseconds time);

  // Stops the thread after the current task. Returns the queued tasks, which will never run, so
  // that the caller can choose where to destroy them.
  std::deque<std::function<void()>> Stop();
  // Stops the thread after the last queued task.
  void Drain();

 private:
  void StartThread();
  // Releases `lock`.
  void Push(std::unique_lock<std::mutex>& lock, std::function<void()> work);
  void Run();

  const char* const name_;
  const ThreadKind kind_;
  const std::size_t max_waiting_;
  std::mutex mutex_;
  Condition wake_;
  std::deque<std::function<void()>> waiting_;
  bool is_running_ = false;
  bool is_stopping_ = false;
  std::thread thread_;
};

}  // namespace lockstep
