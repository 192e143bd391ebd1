// A token bucket that allows `rate` tokens a second on average, with bursts of up to `rate`.
//
// Shape: stores the time at which the bucket was, or will be, empty, so it needs no refill timer.
// Threads: not thread-safe.
#pragma once

#include <algorithm>
#include <cstdint>

#include "base/time_units.h"

namespace lockstep {

class Throttle {
 public:
  // 0: no limit.
  explicit Throttle(std::uint32_t rate_per_second)
      : cost_ns_(rate_per_second == 0 ? 0 : kNsPerSecond / rate_per_second) {}

  // Takes one token. Returns false if the bucket is empty; retry after RetryAfterMs.
  [[nodiscard]] bool Take(std::int64_t monotonic_ns) {
    const std::int64_t start_ns = std::max(empty_at_ns_, monotonic_ns - kNsPerSecond);
    if (start_ns + cost_ns_ > monotonic_ns) {
      return false;
    }
    empty_at_ns_ = start_ns + cost_ns_;
    return true;
  }

  // The time until the next token, rounded up.
  [[nodiscard]] std::uint32_t RetryAfterMs(std::int64_t monotonic_ns) const {
    const std::int64_t wait_ns = std::max<std::int64_t>(empty_at_ns_ + cost_ns_ - monotonic_ns, 0);
    return static_cast<std::uint32_t>((wait_ns + 999'999) / 1'000'000);
  }

 private:
  std::int64_t cost_ns_;
  std::int64_t empty_at_ns_ = INT64_MIN / 2;
};

}  // namespace lockstep
