// Funding: what holders of one side pay to the other at fixed times, so that the contract's price
// stays near the index.
//
// Each 5 s there is a sample of the premium, which is how far the contract trades from the index.
// When the funding is due, its rate follows from the mean of the samples.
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

struct FundingTerms {
  std::int64_t hours;             // between two fundings, from 00:00 UTC on; divides 24
  std::int64_t interest;          // what the rate is while the premium is small
  std::int64_t cap;               // the largest rate, of either sign
  std::int64_t max_leverage;  // of the contract's tiers; says how deep the book counts

  [[nodiscard]] bool IsValid() const;
  friend bool operator==(const FundingTerms&, const FundingTerms&) = default;
};

// The average price at which an order for 200 USDT · highest leverage would trade. The caller adds
// the levels of one side of the book, the best one first, until Add returns true.
class ImpactPrice {
 public:
  // Requires price_scale + quantity_scale <= 8 and a highest leverage as in valid FundingTerms.
  ImpactPrice(std::int64_t max_leverage, int price_scale, int quantity_scale);

  // True: no more levels are needed. Requires price_ticks > 0 and lots > 0.
  bool Add(std::int64_t price_ticks, std::int64_t lots);
  // How many lots at this price would complete the order.
  [[nodiscard]] std::int64_t LotsWanted(std::int64_t price_ticks) const {
    return (left_ - 1) / price_ticks + 1;
  }
  // Cut toward zero. 0: the levels do not suffice.
  [[nodiscard]] std::int64_t price() const { return price_; }

 private:
  std::int64_t units_per_tick_;
  std::int64_t wanted_;  // in ticks · lots
  std::int64_t left_;
  std::int64_t lots_ = 0;
  std::int64_t price_ = 0;
};

// One sample. An impact price of 0 means that this side of the book does not suffice: it adds
// nothing.
// A premium of more than kMaxPremium is cut to it. It brings the rate to its cap in any case.
inline constexpr std::int64_t kMaxPremium = std::int64_t{1} << 48U;
[[nodiscard]] std::int64_t PremiumOf(std::int64_t index, std::int64_t impact_bid,
                                     std::int64_t impact_ask);

// The rate after `count` samples with this sum, for a period of `hours`. Requires count > 0.
[[nodiscard]] std::int64_t FundingRateOf(std::int64_t sum, std::int64_t count,
                                         const FundingTerms& terms, std::int64_t hours);

// The time from one funding of a contract to the next one, with its samples.
//
// Shape: fixed, without padding, so that a snapshot may copy its bytes.
class FundingPeriod {
 public:
  // The first period of a contract: it ends at the next due time. Its rate is 0 if the contract has
  // existed for less than half of it. Requires valid terms.
  void Open(const FundingTerms& terms, std::int64_t now_ns);
  // They count from the next period on. Requires valid terms.
  void SetNextTerms(const FundingTerms& terms) { next_terms_ = terms; }

  void AddSample(std::int64_t premium);

  [[nodiscard]] bool IsDue(std::int64_t now_ns) const { return now_ns >= ends_ns_; }
  // Ends the period and begins the next one. Returns the rate: 0 if there were fewer than half of
  // the samples. Fundings that fell due while the log had no entries are left out, except the first.
  // `cap` applies besides the cap of the terms. Requires IsDue(now_ns).
  std::int64_t End(std::int64_t now_ns, std::int64_t cap = kMaxFundingRate);

  // The rate by the samples until now. 0: there are none, or half of all cannot be reached any more.
  // Requires that the sample of this time has been added, if there is one.
  [[nodiscard]] std::int64_t EstimatedRate(std::int64_t now_ns) const;
  [[nodiscard]] std::int64_t last_rate() const { return last_rate_; }
  [[nodiscard]] std::int64_t begins_ns() const { return begins_ns_; }
  [[nodiscard]] std::int64_t ends_ns() const { return ends_ns_; }
  [[nodiscard]] const FundingTerms& terms() const { return terms_; }

 private:
  // `still_possible`: how many samples may follow.
  [[nodiscard]] std::int64_t RateWith(std::int64_t still_possible) const;

  FundingTerms terms_;
  FundingTerms next_terms_;
  std::int64_t begins_ns_;
  std::int64_t ends_ns_;
  std::int64_t sum_;  // of the samples
  std::int64_t count_;
  std::int64_t last_rate_;
};

static_assert(std::is_trivially_copyable_v<FundingPeriod>);
static_assert(std::has_unique_object_representations_v<FundingPeriod>);

}  // namespace lockstep
