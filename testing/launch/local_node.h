// Runs a cluster node as a child process and reports each output line with its arrival time.
//
// Threads: one caller at a time. A reader thread calls `on_line` until the child exits.
// Lifetime: the child never outlives this object, because the destructor kills it. The child also
// dies with the thread that started it, however that thread exits.
#pragma once

#include <sys/types.h>

#include <atomic>
#include <cstdint>
#include <functional>
#include <memory>
#include <string>
#include <string_view>
#include <thread>
#include <vector>

#include "base/status.h"
#include "testing/launch/child_process.h"

namespace lockstep {

class LocalNode {
 public:
  // Called for each line of standard output and standard error, without the newline.
  using OnLine = std::function<void(std::int64_t arrived_ns, std::string_view line)>;

  static constexpr int kOwnNetwork = -1;

  // Runs `executable arguments…`, in the given network namespace if there is one. kIoError: the
  // process could not be started. A missing or unrunnable executable gives exit code 127.
  [[nodiscard]] static Result<std::unique_ptr<LocalNode>> Start(std::string executable,
                                                                std::vector<std::string> arguments,
                                                                OnLine on_line,
                                                                int network = kOwnNetwork);
  ~LocalNode();
  LocalNode(const LocalNode&) = delete;
  LocalNode& operator=(const LocalNode&) = delete;

  // Pause sends SIGSTOP and Resume sends SIGCONT.
  void Pause();
  void Resume();
  // Sends SIGTERM without waiting; see AwaitExit.
  void RequestStop() const;
  // Returns the exit code, or 128 + the signal that killed the process. kUnavailable: the process
  // is still running after `timeout_ms`.
  [[nodiscard]] Result<int> AwaitExit(std::int64_t timeout_ms) {
    return child_.AwaitExit(timeout_ms);
  }
  // Sends SIGKILL and waits for the process to exit. Does nothing if it has already exited.
  void Kill() { child_.Kill(); }

  [[nodiscard]] pid_t pid() const { return child_.pid(); }
  [[nodiscard]] bool is_paused() const { return is_paused_; }
  // False once the output pipe has closed, which means that the process has exited.
  [[nodiscard]] bool is_running() const { return !output_ended_.load(std::memory_order_acquire); }

 private:
  LocalNode(ChildProcess child, OnLine on_line);
  void ReadOutput() const;

  ChildProcess child_;
  OnLine on_line_;
  bool is_paused_ = false;
  std::atomic<bool> output_ended_{false};
  std::thread reader_;
};

}  // namespace lockstep
