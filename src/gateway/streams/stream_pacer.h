// Decides when a stream's messages are written, so that a busy stream's messages share a write.
//
// A write to a socket costs about as much for twenty messages as for one. So each stream may write
// to its subscribers once in a period that grows with their number, and may save up kBurst writes.
// A message within this allowance leaves at once. Other messages wait for the next period.
//
// Threads: one at a time.
#pragma once

#include <cstddef>
#include <cstdint>
#include <string>
#include <unordered_map>

#include "base/time_units.h"

namespace lockstep {

class StreamPacer {
 public:
  // About three times the cost of a write, so that a busy stream leaves time for the others.
  static constexpr std::int64_t kPeriodPerSubscriberNs = 20'000;
  // An event loop's timers are no finer, so a stream with a shorter period never waits.
  static constexpr std::int64_t kMinPeriodNs = kNsPerMs;
  // The longest that a message waits.
  static constexpr std::int64_t kMaxPeriodNs = 20 * kNsPerMs;
  // The trades of one order may reach the loop in several parts, and should not wait.
  static constexpr std::int64_t kBurst = 4;

  // Returns when to write a message: `now_ns`, or at most kMaxPeriodNs later. Messages with the
  // same result share a write.
  [[nodiscard]] std::int64_t WriteTime(const std::string& stream, std::size_t subscribers,
                                       std::int64_t now_ns);

  // The number of streams that have written recently.
  [[nodiscard]] std::size_t size() const { return paces_.size(); }

 private:
  struct Pace {
    std::int64_t write_ns = INT64_MIN;       // the latest write, which may be in the future
    std::int64_t period_end_ns = INT64_MIN;  // of the period that this write has used
  };

  std::unordered_map<std::string, Pace> paces_;  // by stream
  std::int64_t sweep_ns_ = 0;                    // when to forget the streams that are quiet
};

}  // namespace lockstep
