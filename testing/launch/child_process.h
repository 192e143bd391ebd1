// A child process, and the pipe through which it can write to this process.
//
// Threads: one caller at a time.
// Lifetime: the child never outlives this object; the destructor kills it.
#pragma once

#include <sys/types.h>

#include <cstdint>
#include <functional>
#include <string>
#include <utility>
#include <vector>

#include "base/os/posix_file.h"
#include "base/status.h"

namespace lockstep {

class ChildProcess {
 public:
  // The exit code of a child whose program is missing or cannot be run.
  static constexpr int kNoProgram = 127;

  // Runs the program arguments[0]; without a slash, it is searched in PATH. `prepare` runs in the
  // child before that and gets the write end of the pipe. It may only use system calls, and the
  // child has no other access to the pipe. kIoError: there is no pipe or process left.
  [[nodiscard]] static Result<ChildProcess> Start(std::vector<std::string> arguments,
                                                  const std::function<void(int output)>& prepare);
  ~ChildProcess() { Kill(); }
  ChildProcess(ChildProcess&& other) noexcept;
  ChildProcess& operator=(ChildProcess&&) = delete;

  // The read end of the pipe.
  [[nodiscard]] int output() const { return output_.get(); }
  [[nodiscard]] pid_t pid() const { return pid_; }  // -1: it has ended

  // Does nothing if the process has ended.
  void Signal(int signal) const;
  // Returns the exit code, or 128 + the signal that ended the process. kUnavailable: it still runs
  // after `timeout_ms`.
  [[nodiscard]] Result<int> AwaitEnd(std::int64_t timeout_ms);
  // Sends SIGKILL and waits until the process has ended. Does nothing if it has ended already.
  void Kill();

 private:
  ChildProcess(pid_t pid, FileDescriptor output) : pid_(pid), output_(std::move(output)) {}

  pid_t pid_;
  FileDescriptor output_;
  int exit_code_ = -1;
};

}  // namespace lockstep
