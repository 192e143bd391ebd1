#include "base/logging.h"

#include <unistd.h>

#include <atomic>
#include <cerrno>
#include <mutex>

#include "base/clock.h"
#include "base/logger/repeat_limit.h"

namespace lockstep {
namespace {

std::atomic<LogFormat> log_format = LogFormat::kText;
std::mutex repeats_mutex;

// Never destroyed, because other threads may log while the process exits.
RepeatLimit& ProcessRepeats() {
  static auto* const repeats = new RepeatLimit();
  return *repeats;
}

// A failure to log cannot be reported, and must not stop the server.
void WriteLogLine(LogLevel level, std::string_view component,
                  std::initializer_list<std::string_view> message) {
  const LogLine line(log_format.load(), SystemClock().WallNs(), level, component, message);
  while (write(STDERR_FILENO, line.text().data(), line.text().size()) < 0 && errno == EINTR) {
  }
}

}  // namespace

void SetLogFormat(LogFormat format) { log_format.store(format); }

void WriteLog(LogLevel level, std::string_view component, std::string_view message,
              std::string_view kind) {
  ReportSuppressedRepeats();
  std::unique_lock lock(repeats_mutex);
  if (ProcessRepeats().Admit(level, component, kind.empty() ? message : kind, message)) {
    lock.unlock();
    WriteLogLine(level, component, {message});
  }
}

void ReportSuppressedRepeats() {
  std::unique_lock lock(repeats_mutex);
  const auto summaries = ProcessRepeats().Advance(SystemClock().MonotonicNs());
  lock.unlock();
  for (const RepeatLimit::Summary& summary : summaries) {
    WriteLogLine(summary.level, summary.component, {summary.message});
  }
}

void LogCrash(std::string_view component, std::initializer_list<std::string_view> message) {
  WriteLogLine(LogLevel::kError, component, message);
}

}  // namespace lockstep
