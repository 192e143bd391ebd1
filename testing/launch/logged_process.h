// A server as a child process. Its output goes to a file, and tests can wait for a line of it.
//
// Threads: one caller at a time.
// Lifetime: the child outlives neither this object nor the thread that started it.
#pragma once

#include <condition_variable>
#include <cstddef>
#include <cstdint>
#include <fstream>
#include <memory>
#include <mutex>
#include <string>
#include <string_view>
#include <vector>

#include "base/status.h"
#include "testing/launch/local_node.h"

namespace lockstep {

class LoggedProcess {
 public:
  // Appends standard output and standard error to the file at `log`. Errors: see LocalNode::Start.
  [[nodiscard]] static Result<std::unique_ptr<LoggedProcess>> Start(
      const std::string& executable, const std::vector<std::string>& arguments,
      const std::string& log);

  // Returns the first line that contains `text`, including lines printed earlier. kIoError: the
  // process has exited. kUnavailable: timeout. The error message contains the last line.
  [[nodiscard]] Result<std::string> AwaitLine(std::string_view text,
                                              std::int64_t timeout_ms = 60'000);

  [[nodiscard]] LocalNode& process() { return *process_; }

 private:
  explicit LoggedProcess(const std::string& log) : log_(log, std::ios::app) {}
  void HandleLine(std::string_view line);

  std::mutex mutex_;  // guards the following members
  std::condition_variable changed_;
  std::ofstream log_;
  std::vector<std::string> lines_;
  std::unique_ptr<LocalNode> process_;  // declared last: its thread writes to the members above
};

}  // namespace lockstep
