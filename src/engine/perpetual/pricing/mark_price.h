// The mark price before rules 8; since then, the mark equals the index (Safeguard::kIndexMark). It
// is the median of three prices, so that no single one can move it:
//
//   1. the index, plus the last funding rate prorated to the time until the next funding
//   2. the index, plus the mean basis: our mid price minus the index (BasisSamples)
//   3. the median of our best bid, best ask and last trade
//
// Units: prices in 1e-8 of the quote asset, from 1 to limits::kMaxAmount; rates in 1e-8.
#pragma once

#include <array>
#include <cstddef>
#include <cstdint>
#include <span>
#include <type_traits>

namespace lockstep {

// The top of our own book. A price is 0 if that side is empty, or if there has been no trade.
struct BookTop {
  std::int64_t bid;
  std::int64_t ask;
  std::int64_t last_trade;

  // An empty side defaults to the last trade, and a missing trade to the index.
  [[nodiscard]] BookTop FilledFrom(std::int64_t index) const;
};

// The book's mid price minus the index. Requires index > 0.
[[nodiscard]] std::int64_t BasisOf(std::int64_t index, const BookTop& book);

// The latest 30 basis samples. A new contract starts with 30 zeros, so its mark starts at the
// index, and our own book gains weight as samples arrive.
class BasisSamples {
 public:
  static constexpr std::size_t kCount = 30;

  // Replaces the oldest sample.
  void Add(std::int64_t basis) {
    samples_[next_] = basis;
    next_ = (next_ + 1) % kCount;
  }
  // In no particular order.
  [[nodiscard]] std::span<const std::int64_t, kCount> values() const { return samples_; }

 private:
  std::array<std::int64_t, kCount> samples_;
  std::uint64_t next_;
};

static_assert(std::is_trivially_copyable_v<BasisSamples>);
static_assert(std::has_unique_object_representations_v<BasisSamples>);

struct UpcomingFunding {
  std::int64_t last_rate;   // within ±kMaxFundingRate
  std::int64_t left_s;      // until it is due
  std::int64_t interval_s;  // between the last funding and the next; above 0
};

// Each sample is clamped to 5 % of the index. Requires at least one sample.
// Cost: linear in the number of samples.
[[nodiscard]] std::int64_t MarkPrice(std::int64_t index, const UpcomingFunding& funding,
                                     std::span<const std::int64_t> basis, const BookTop& book);

}  // namespace lockstep
