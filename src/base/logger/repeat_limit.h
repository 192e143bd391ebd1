// Lets through a few messages of each kind in each period, and counts the others.
//
// Memory is bounded: beyond kMaxKinds in a period, all new kinds of one component and level count
// as one.
// Threads: not thread-safe.
#pragma once

#include <cstddef>
#include <cstdint>
#include <map>
#include <string>
#include <string_view>
#include <tuple>
#include <vector>

#include "base/logger/log_line.h"
#include "base/time_units.h"

namespace lockstep {

class RepeatLimit {
 public:
  static constexpr std::int64_t kPeriodNs = 10 * kNsPerSecond;
  static constexpr std::uint64_t kMaxRepeats = 20;
  static constexpr std::size_t kMaxKinds = 1000;

  struct Summary {
    LogLevel level;
    std::string component;
    std::string message;
  };

  [[nodiscard]] bool Admit(LogLevel level, std::string_view component, std::string_view kind,
                           std::string_view message);
  // If the period is over, begins the next one, and says what the last one has suppressed.
  [[nodiscard]] std::vector<Summary> Advance(std::int64_t monotonic_ns);

 private:
  struct Repeats {
    std::uint64_t count = 0;
    std::string last_suppressed;
  };

  std::map<std::tuple<LogLevel, std::string, std::size_t>, Repeats> by_kind_;
  std::int64_t period_end_ns_ = 0;
};

}  // namespace lockstep
