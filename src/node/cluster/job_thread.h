// A low-priority thread that runs jobs in order.
//
// Threads: the owner calls Start and Stop; any thread may call Post.
#pragma once

#include <chrono>
#include <condition_variable>
#include <deque>
#include <functional>
#include <mutex>
#include <thread>

namespace lockstep {

class JobThread {
 public:
  JobThread() = default;
  ~JobThread() { Stop(); }
  JobThread(const JobThread&) = delete;
  JobThread& operator=(const JobThread&) = delete;

  void Start(const char* name);
  // Runs the remaining jobs first, because a client is waiting for each.
  void Stop();
  // After Stop, the caller runs the job itself.
  void Post(std::function<void()> job);
  // For a job that retries. Returns false as soon as Stop is called.
  [[nodiscard]] bool Pause(std::chrono::milliseconds time);

 private:
  void Run();

  std::mutex mutex_;
  std::condition_variable changed_;
  std::deque<std::function<void()>> jobs_;
  bool is_stopping_ = false;
  bool has_ended_ = false;
  std::thread thread_;
};

}  // namespace lockstep
