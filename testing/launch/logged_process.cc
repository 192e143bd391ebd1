#include "testing/launch/logged_process.h"

#include <chrono>
#include <cstddef>
#include <cstdint>
#include <memory>
#include <mutex>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include "base/status.h"
#include "testing/launch/local_node.h"

namespace lockstep {

Result<std::unique_ptr<LoggedProcess>> LoggedProcess::Start(
    const std::string& executable, const std::vector<std::string>& arguments,
    const std::string& log) {
  std::unique_ptr<LoggedProcess> logged(new LoggedProcess(log));
  auto process =
      LocalNode::Start(executable, arguments,
                       [raw = logged.get()](std::int64_t /*arrived_ns*/, std::string_view line) {
                         raw->HandleLine(line);
                       });
  if (!process) {
    return std::unexpected(process.error());
  }
  logged->process_ = std::move(*process);
  return logged;
}

void LoggedProcess::HandleLine(std::string_view line) {
  const std::lock_guard lock(mutex_);
  log_ << line << '\n' << std::flush;
  lines_.emplace_back(line);
  changed_.notify_all();
}

Result<std::string> LoggedProcess::AwaitLine(std::string_view text, std::int64_t timeout_ms) {
  // Nothing signals that the process has exited, so poll.
  constexpr std::chrono::milliseconds kPollInterval{50};
  const auto end = std::chrono::steady_clock::now() + std::chrono::milliseconds(timeout_ms);
  std::unique_lock lock(mutex_);
  for (std::size_t seen = 0;;) {
    const bool has_exited = !process_->is_running();
    for (; seen < lines_.size(); ++seen) {
      if (lines_[seen].contains(text)) {
        return lines_[seen];
      }
    }
    const std::string last = lines_.empty() ? "nothing" : lines_.back();
    if (has_exited) {
      return Error(StatusCode::kIoError, "the process exited; its last line was: " + last);
    }
    if (std::chrono::steady_clock::now() >= end) {
      return Error(StatusCode::kUnavailable,
                   "timed out waiting for a line; the last one was: " + last);
    }
    changed_.wait_for(lock, kPollInterval);
  }
}

}  // namespace lockstep
