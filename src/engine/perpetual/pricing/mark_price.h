// The mark price, by which holdings are valued and liquidated. It is the median of three prices, so
// that no single one can move it:
//
//   1. the index, with the part of the last funding rate that is still to come
//   2. the index, with the mean distance of the own book's middle from it (BasisSamples)
//   3. the median of the own book's best bid, best ask and last trade
//
// Units: prices in 1e-8 of the quote asset, from 1 to limits::kMaxAmount; rates in 1e-8.
#pragma once

#include <array>
#include <cstddef>
#include <cstdint>
#include <span>
#include <type_traits>

namespace lockstep {

// What the own book says about the price. 0: there is no such order, or there was no trade yet.
struct BookTop {
  std::int64_t bid;
  std::int64_t ask;
  std::int64_t last_trade;

  // A missing side counts as the last trade, a missing trade as the index.
  [[nodiscard]] BookTop FilledFrom(std::int64_t index) const;
};

// How far the middle of the book is from the index. Requires index > 0.
[[nodiscard]] std::int64_t BasisOf(std::int64_t index, const BookTop& book);

// The newest 30 distances of the book's middle from the index. A new contract begins with 30 times
// 0: its mark begins at the index, and the own book gains weight as samples come.
class BasisSamples {
 public:
  static constexpr std::size_t kCount = 30;

  // In place of the oldest one.
  void Add(std::int64_t basis) {
    samples_[next_] = basis;
    next_ = (next_ + 1) % kCount;
  }
  // In no order.
  [[nodiscard]] std::span<const std::int64_t, kCount> values() const { return samples_; }

 private:
  std::array<std::int64_t, kCount> samples_;
  std::uint64_t next_;
};

static_assert(std::is_trivially_copyable_v<BasisSamples>);
static_assert(std::has_unique_object_representations_v<BasisSamples>);

// The funding that comes next, as far as the mark contains it.
struct FundingAhead {
  std::int64_t last_rate;   // at most kMaxFundingRate on either side of 0
  std::int64_t left_s;      // until it is due
  std::int64_t interval_s;  // from the last one to the next one; above 0
};

// Each of the samples counts for at most 5 % of the index. Requires at least one sample.
// Cost: a step for each sample.
[[nodiscard]] std::int64_t MarkPrice(std::int64_t index, const FundingAhead& funding,
                                     std::span<const std::int64_t> basis, const BookTop& book);

}  // namespace lockstep
