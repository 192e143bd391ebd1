// The funding rate. Longs and shorts pay each other periodically, which keeps the contract's price
// close to the index.
//
// The premium, the contract's distance from the index, is sampled every 5 s. When funding is due,
// the rate follows from the mean of the samples.
//
// Units: prices in 1e-8 of the quote asset, from 1 to limits::kMaxAmount; rates and premiums in
// 1e-8 (10'000 is 0.01 %).
#pragma once

#include <cstdint>
#include <type_traits>

#include "base/time_units.h"

namespace lockstep {

inline constexpr std::int64_t kPremiumSampleNs = 5 * kNsPerSecond;
// A rate of 1, or 100 %.
inline constexpr std::int64_t kWholeRate = 100'000'000;
// The largest cap that a contract may set: 10 %.
inline constexpr std::int64_t kMaxFundingRate = 10'000'000;

struct FundingSpec {
  std::int64_t hours;         // the funding interval, from 00:00 UTC; divides 24
  std::int64_t interest;      // the rate while the premium is small
  std::int64_t cap;           // the max absolute rate
  std::int64_t max_leverage;  // of the contract's tiers; sets the impact notional

  [[nodiscard]] bool IsValid() const;
  friend bool operator==(const FundingSpec&, const FundingSpec&) = default;
};

// The average fill price of an order for 200 USDT · max leverage. The caller adds the levels of one
// side of the book, best first, until Add returns true.
class ImpactPrice {
 public:
  // Requires price_scale + quantity_scale <= 8, and a max leverage that FundingSpec accepts.
  ImpactPrice(std::int64_t max_leverage, int price_scale, int quantity_scale);

  // Returns true if no more levels are needed. Requires price_ticks > 0 and lots > 0.
  bool Add(std::int64_t price_ticks, std::int64_t lots);
  // How many lots at this price would complete the order.
  [[nodiscard]] std::int64_t LotsWanted(std::int64_t price_ticks) const {
    return (left_ - 1) / price_ticks + 1;
  }
  // Truncated toward zero; 0 if the book is too thin.
  [[nodiscard]] std::int64_t price() const { return price_; }

 private:
  std::int64_t units_per_tick_;
  std::int64_t wanted_;  // in ticks · lots
  std::int64_t left_;
  std::int64_t lots_ = 0;
  std::int64_t price_ = 0;
};

// PremiumOf returns one sample. An impact price of 0 means that its side of the book is too thin,
// and contributes nothing. The premium is clamped to kMaxPremium, which already drives the rate to
// its cap.
inline constexpr std::int64_t kMaxPremium = std::int64_t{1} << 48U;
[[nodiscard]] std::int64_t PremiumOf(std::int64_t index, std::int64_t impact_bid,
                                     std::int64_t impact_ask);

// The rate after `count` samples with this sum, for a period of `hours`. Requires count > 0.
[[nodiscard]] std::int64_t FundingRateOf(std::int64_t sum, std::int64_t count,
                                         const FundingSpec& spec, std::int64_t hours);

// One funding period of a contract, with its premium samples.
//
// Shape: fixed, without padding, so that a snapshot may copy its bytes.
class FundingPeriod {
 public:
  // Starts a contract's first period, which ends at the next funding time. Its rate is 0 if the
  // contract has existed for less than half of the period. Requires a valid spec.
  void Open(const FundingSpec& spec, std::int64_t now_ns);
  // Takes effect in the next period. Requires a valid spec.
  void SetNextSpec(const FundingSpec& spec) { next_spec_ = spec; }

  void AddSample(std::int64_t premium);

  [[nodiscard]] bool IsDue(std::int64_t now_ns) const { return now_ns >= ends_ns_; }
  // Ends the period and starts the next. Returns the rate, which is 0 if fewer than half of the
  // samples were taken. If several funding times passed while the log was idle, only the first
  // counts. `cap` applies in addition to the spec's cap. Requires IsDue(now_ns).
  std::int64_t End(std::int64_t now_ns, std::int64_t cap = kMaxFundingRate);

  // The rate from the samples so far; 0 if there are none, or if half of them can no longer be
  // reached. Requires that any sample due at this time has been added.
  [[nodiscard]] std::int64_t EstimatedRate(std::int64_t now_ns) const;
  [[nodiscard]] std::int64_t last_rate() const { return last_rate_; }
  [[nodiscard]] std::int64_t begins_ns() const { return begins_ns_; }
  [[nodiscard]] std::int64_t ends_ns() const { return ends_ns_; }
  [[nodiscard]] const FundingSpec& spec() const { return spec_; }

 private:
  // `still_possible` is the number of samples that may still follow.
  [[nodiscard]] std::int64_t RateWith(std::int64_t still_possible) const;

  FundingSpec spec_;
  FundingSpec next_spec_;
  std::int64_t begins_ns_;
  std::int64_t ends_ns_;
  std::int64_t sum_;  // of the samples
  std::int64_t count_;
  std::int64_t last_rate_;
};

static_assert(std::is_trivially_copyable_v<FundingPeriod>);
static_assert(std::has_unique_object_representations_v<FundingPeriod>);

}  // namespace lockstep
