// The streams' timers.
//
// Each stream has at most one timer, on the monotonic clock. If no timer is set, an idle router
// sleeps.
// Cost: O(log streams).
// Threads: one.
#pragma once

#include <algorithm>
#include <cstdint>
#include <set>
#include <utility>

namespace lockstep {

class Stream;

// One instant, read from both clocks.
struct Moment {
  std::int64_t wall_ns = 0;
  std::int64_t monotonic_ns = 0;

  // The end of the current period. All periods are counted from the same origin, so streams with
  // equal periods wake together.
  [[nodiscard]] std::int64_t NextPeriodNs(std::int64_t period_ns) const {
    return (monotonic_ns / period_ns + 1) * period_ns;
  }
  // The monotonic time at which the wall clock reaches `time_ns`; always in the future. INT64_MAX
  // means never.
  [[nodiscard]] std::int64_t ToMonotonicNs(std::int64_t time_ns) const {
    if (time_ns == INT64_MAX) {
      return INT64_MAX;
    }
    return monotonic_ns + std::max(kMinDelayNs, time_ns - wall_ns);
  }

 private:
  static constexpr std::int64_t kMinDelayNs = 1'000'000;
};

class StreamTimers {
 public:
  // Wakes `stream` at `due_ns`, unless its timer is set earlier. INT64_MAX has no effect.
  void WakeAt(Stream& stream, std::int64_t due_ns);
  void Forget(Stream& stream);

  // Returns the next stream that is due and clears its timer. Returns null if none is due.
  Stream* TakeDue(std::int64_t now_ns);

  // Returns INT64_MAX if no timer is set.
  [[nodiscard]] std::int64_t NextDueNs() const {
    return due_.empty() ? INT64_MAX : due_.begin()->first;
  }

 private:
  std::set<std::pair<std::int64_t, Stream*>> due_;
};

}  // namespace lockstep
