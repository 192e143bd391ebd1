// An exchange as a child process on free ports, for tests and benchmarks.
//
// Threads: one caller at a time.
// Lifetime: the child never outlives this object; the destructor kills it.
#pragma once

#include <sys/types.h>

#include <cstdint>
#include <memory>
#include <string>
#include <utility>
#include <vector>

#include "base/status.h"
#include "testing/launch/child_process.h"

namespace lockstep {

class LocalExchange {
 public:
  // Runs `executable exchange --dev --data DIRECTORY` with the options in `more`, and waits for the
  // ready line. The kernel picks the ports unless `more` has --listen or --sbe. kUnavailable: not
  // ready within `timeout_ms`. kIoError: the process exited early or could not be started.
  [[nodiscard]] static Result<std::unique_ptr<LocalExchange>> Start(
      const std::string& executable, const std::string& data_directory,
      const std::vector<std::string>& more = {}, std::int64_t timeout_ms = 60'000);
  // Like Start, for any subcommand that prints a ready line, such as `auth serve`.
  [[nodiscard]] static Result<std::unique_ptr<LocalExchange>> Launch(
      const std::string& executable, const std::vector<std::string>& subcommand,
      std::int64_t timeout_ms = 60'000);

  // Sends SIGTERM and waits. Returns the exit code, or 128 + the signal that killed the process.
  // kUnavailable: the process is still running after `timeout_ms`.
  [[nodiscard]] Result<int> Terminate(std::int64_t timeout_ms = 30'000);
  // Sends SIGKILL and waits for the process to exit. Does nothing if it has already exited.
  void Kill() { child_.Kill(); }

  [[nodiscard]] pid_t pid() const { return child_.pid(); }
  [[nodiscard]] const std::string& ready_line() const { return ready_line_; }
  [[nodiscard]] const std::string& sbe_address() const { return sbe_address_; }
  [[nodiscard]] const std::string& http_address() const { return http_address_; }
  [[nodiscard]] const std::string& keys_path() const { return keys_path_; }

 private:
  explicit LocalExchange(ChildProcess child) : child_(std::move(child)) {}
  [[nodiscard]] Status AwaitReady(std::int64_t timeout_ms);

  ChildProcess child_;
  std::string ready_line_;
  std::string sbe_address_;
  std::string http_address_;
  std::string keys_path_;
};

}  // namespace lockstep
