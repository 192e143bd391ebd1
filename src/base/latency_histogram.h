// Counts durations in fixed buckets, for metrics: one thread records while others read.
// (base/histogram.h has finer buckets but is single-threaded.)
//
// Shape: the upper bounds in kBoundsNs (1 µs to 10 s, in 1-2-5 steps) and an overflow bucket. Each
// count is read atomically, but the counts together are not a consistent snapshot.
// Cost: Record is a short search and two additions without a locked instruction; it never blocks.
#pragma once

#include <algorithm>
#include <array>
#include <atomic>
#include <cstddef>
#include <cstdint>

namespace lockstep {

class LatencyHistogram {
 public:
  static constexpr std::array<std::int64_t, 22> kBoundsNs = {
      1'000,         2'000,         5'000,         10'000,        20'000,      50'000,
      100'000,       200'000,       500'000,       1'000'000,     2'000'000,   5'000'000,
      10'000'000,    20'000'000,    50'000'000,    100'000'000,   200'000'000, 500'000'000,
      1'000'000'000, 2'000'000'000, 5'000'000'000, 10'000'000'000};
  static constexpr std::size_t kBuckets = kBoundsNs.size() + 1;

  // A negative duration (after a clock step) counts as 0.
  void Record(std::int64_t duration_ns) { RecordMany(duration_ns, 1); }
  void RecordMany(std::int64_t duration_ns, std::uint64_t times) {
    const std::int64_t counted_ns = std::max<std::int64_t>(duration_ns, 0);
    const auto bound = std::lower_bound(kBoundsNs.begin(), kBoundsNs.end(), counted_ns);
    Add(counts_[static_cast<std::size_t>(bound - kBoundsNs.begin())], times);
    Add(sum_ns_, static_cast<std::uint64_t>(counted_ns) * times);
  }

  // Returns the number of durations in (previous bucket's bound, this bucket's bound].
  [[nodiscard]] std::uint64_t CountIn(std::size_t bucket) const {
    return counts_[bucket].load(std::memory_order_relaxed);
  }
  [[nodiscard]] std::uint64_t SumNs() const { return sum_ns_.load(std::memory_order_relaxed); }

 private:
  // There is a single writer, so the load and the store need not be one atomic operation.
  static void Add(std::atomic<std::uint64_t>& to, std::uint64_t by) {
    to.store(to.load(std::memory_order_relaxed) + by, std::memory_order_relaxed);
  }

  std::array<std::atomic<std::uint64_t>, kBuckets> counts_{};
  std::atomic<std::uint64_t> sum_ns_{0};
};

}  // namespace lockstep
