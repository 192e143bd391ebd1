#include "base/logger/repeat_limit.h"

#include <functional>

namespace lockstep {

bool RepeatLimit::Admit(LogLevel level, std::string_view component, std::string_view kind,
                        std::string_view message) {
  std::tuple key(level, std::string(component), std::hash<std::string_view>()(kind));
  if (by_kind_.size() >= kMaxKinds && !by_kind_.contains(key)) {
    std::get<std::size_t>(key) = 0;
  }
  Repeats& repeats = by_kind_[key];
  if (++repeats.count <= kMaxRepeats) {
    return true;
  }
  repeats.last_suppressed = message.substr(0, LogLine::kMaxBytes);
  return false;
}

std::vector<RepeatLimit::Summary> RepeatLimit::Advance(std::int64_t monotonic_ns) {
  std::vector<Summary> summaries;
  if (monotonic_ns < period_end_ns_) {
    return summaries;
  }
  for (const auto& [key, repeats] : by_kind_) {
    if (repeats.count > kMaxRepeats) {
      summaries.push_back({std::get<LogLevel>(key), std::get<std::string>(key),
                           "suppressed " + std::to_string(repeats.count - kMaxRepeats) +
                               " more like this: " + repeats.last_suppressed});
    }
  }
  by_kind_.clear();
  period_end_ns_ = monotonic_ns + kPeriodNs;
  return summaries;
}

}  // namespace lockstep
