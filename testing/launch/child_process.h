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
  // The exit code of a child whose executable is missing or cannot be run.
  static constexpr int kNoProgram = 127;

  // Runs arguments[0], searching PATH if the name has no slash. `prepare` runs in the child before
  // exec, receives the write end of the pipe and may only make system calls. The child has no other
  // access to the pipe. kIoError: pipe or fork failed.
  [[nodiscard]] static Result<ChildProcess> Start(std::vector<std::string> arguments,
                                                  const std::function<void(int output)>& prepare);
  ~ChildProcess() { Kill(); }
  ChildProcess(ChildProcess&& other) noexcept;
  ChildProcess& operator=(ChildProcess&&) = delete;

  // The read end of the pipe.
  [[nodiscard]] int output() const { return output_.get(); }
  [[nodiscard]] pid_t pid() const { return pid_; }  // -1: the child has exited

  // Does nothing if the process has exited.
  void Signal(int signal) const;
  // Returns the exit code, or 128 + the signal that killed the process. kUnavailable: the process
  // is still running after `timeout_ms`.
  [[nodiscard]] Result<int> AwaitExit(std::int64_t timeout_ms);
  // Sends SIGKILL and waits for the process to exit. Does nothing if it has already exited.
  void Kill();

 private:
  ChildProcess(pid_t pid, FileDescriptor output) : pid_(pid), output_(std::move(output)) {}

  pid_t pid_;
  FileDescriptor output_;
  int exit_code_ = -1;
};

}  // namespace lockstep
