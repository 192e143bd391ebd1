// A point in a log, as `--at` names it: the state after all entries up to a position or a time.
#pragma once

#include <cstdint>
#include <string>

#include "base/status.h"

namespace lockstep {

// The default is the end of the log.
struct LogMoment {
  std::int64_t position = INT64_MAX;
  std::int64_t time_ns = INT64_MAX;

  [[nodiscard]] bool Includes(const LogMoment& other) const {
    return other.position <= position && other.time_ns <= time_ns;
  }
};

// Empty text is the end of the log. kInvalidArgument: the text is neither a position nor a past time.
[[nodiscard]] Result<LogMoment> ParseLogMoment(const std::string& text);
// "position 4096 (2026-05-01T12:00:00.000000000Z)". `--at` accepts both parts.
[[nodiscard]] std::string MomentText(const LogMoment& moment);

}  // namespace lockstep
