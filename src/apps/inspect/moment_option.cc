#include "apps/inspect/moment_option.h"

#include <cstdint>
#include <string>

#include "base/clock.h"
#include "base/strings.h"
#include "services/feeder/utc_time.h"

namespace lockstep {

Result<LogMoment> ParseLogMoment(const std::string& text) {
  if (text.empty()) {
    return LogMoment{};
  }
  if (const auto position = ParseExact<std::int64_t>(text); position && *position >= 0) {
    return LogMoment{.position = *position};
  }
  for (const char* const omitted : {"", ":00", "T00:00:00"}) {
    if (const auto time_ns = ParseUtcTime(text + omitted)) {
      if (*time_ns > SystemClock().WallNs()) {
        return Error(StatusCode::kInvalidArgument,
                     "--at " + text + " is in the future; a time without an offset is UTC");
      }
      return LogMoment{.time_ns = *time_ns};
    }
  }
  return Error(
      StatusCode::kInvalidArgument,
      "--at '" + text + "' is neither a log position nor a time such as 2026-05-01T12:00:00Z");
}

}  // namespace lockstep
