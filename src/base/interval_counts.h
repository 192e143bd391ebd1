// Per-key counters over fixed intervals, for rate limits such as "10 attempts a minute".
//
// Shape: one table, cleared at the start of each interval.
// Bounds: kMaxTracked keys; when the table is full, new keys share one counter.
// Threads: not thread-safe.
#pragma once

#include <cstddef>
#include <cstdint>
#include <unordered_map>

#include "base/time_units.h"

namespace lockstep {

// Seconds, rounded up, until the next interval begins.
[[nodiscard]] inline std::uint32_t SecondsLeftOf(std::int64_t interval_ns, std::int64_t wall_ns) {
  return static_cast<std::uint32_t>((interval_ns - wall_ns % interval_ns + kNsPerSecond - 1) /
                                    kNsPerSecond);
}

template <class Key>
class IntervalCounts {
 public:
  explicit IntervalCounts(std::int64_t interval_ns) : interval_ns_(interval_ns) {}

  // Returns the key's counter for the current interval.
  std::uint64_t& At(const Key& key, std::int64_t wall_ns) {
    const std::int64_t number = wall_ns / interval_ns_;
    if (number != number_) {
      number_ = number;
      counts_.clear();
      overflow_ = 0;
    }
    const auto found = counts_.find(key);
    if (found != counts_.end()) {
      return found->second;
    }
    return counts_.size() < kMaxTracked ? counts_[key] : overflow_;
  }
  [[nodiscard]] std::uint32_t SecondsLeft(std::int64_t wall_ns) const {
    return SecondsLeftOf(interval_ns_, wall_ns);
  }

 private:
  static constexpr std::size_t kMaxTracked = 65'536;

  std::int64_t interval_ns_;
  std::int64_t number_ = -1;
  std::unordered_map<Key, std::uint64_t> counts_;
  std::uint64_t overflow_ = 0;
};

}  // namespace lockstep
