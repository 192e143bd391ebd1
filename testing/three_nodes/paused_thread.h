// Pauses one thread of a child process while that thread sleeps, so it holds no lock. The other
// threads run on. The destructor resumes the thread.
//
// Threads: create and destroy the object on the same thread, which is the tracer.
#pragma once

#include <sys/types.h>

#include <string_view>

namespace lockstep::testing_system {

class PausedThread {
 public:
  PausedThread(pid_t process, std::string_view name);
  ~PausedThread();
  PausedThread(const PausedThread&) = delete;
  PausedThread& operator=(const PausedThread&) = delete;

  // False if the process has no such thread, or the machine forbids ptrace.
  [[nodiscard]] bool is_paused() const { return thread_ > 0; }

 private:
  pid_t thread_ = 0;
};

}  // namespace lockstep::testing_system
