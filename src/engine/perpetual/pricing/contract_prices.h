// The reference prices of one perpetual contract: index price, mark price and funding rate.
//
// The engine calls OnSecond once per engine second, at the first log entry of that second and
// before the entry's commands. Feed prices arrive in between, in log order. A contract starts with
// a stale index and no mark.
//
// Shape: fixed, without padding, so that a snapshot may copy its bytes. All zeros until Open.
// Units: prices in 1e-8 of the quote asset, from 1 to limits::kMaxAmount; rates in 1e-8; engine
// time in nanoseconds since 1970, above 0.
// Cost: constant per second. At most FeedIndex::kMaxFeeds feeds are sorted, and 30 samples added.
#pragma once

#include <algorithm>
#include <cstdint>
#include <optional>
#include <span>
#include <type_traits>

#include "engine/config/safeguards.h"
#include "engine/perpetual/pricing/feed_index.h"
#include "engine/perpetual/pricing/funding_rate.h"
#include "engine/perpetual/pricing/mark_price.h"
#include "protocol/contracts.h"

namespace lockstep {

// The contract's own book at the start of a second.
struct ContractBook {
  BookTop top;
  // The ImpactPrice of each side, or 0 if the side is too thin. Needed only when IsSampleDue.
  std::int64_t impact_bid;
  std::int64_t impact_ask;
};

// What the safeguards need to know about a contract.
struct PriceGuards {
  Safeguards safeguards{};
  bool is_halted = false;
  std::int32_t first_rate_ppm = 0;  // the maintenance rate of the first tier
  std::int64_t settled_mark = 0;
  bool is_fund_overloaded = false;  // the insurance fund holds more lots than its equity allows

  // The max funding rate. A margin group that has escaped takeover holds 3/4 of its maintenance
  // margin, so it can pay that much.
  [[nodiscard]] std::int64_t FundingCap() const {
    return safeguards.Has(Safeguard::kFundingCap) ? MaxFundingRateOf(first_rate_ppm)
                                                  : kMaxFundingRate;
  }
};

struct DueFunding {
  std::int64_t rate;    // above 0: longs pay
  std::int64_t due_ns;  // the due time, which may precede the second that reports it

  friend bool operator==(const DueFunding&, const DueFunding&) = default;
};

class ContractPrices {
 public:
  // Requires valid feeds and a valid spec.
  void Open(std::span<const FeedSpec> feeds, const FundingSpec& spec, std::int64_t now_ns);
  // Takes effect at the next index update. Requires valid feeds.
  void SetFeeds(std::span<const FeedSpec> feeds) { index_.SetFeeds(feeds); }
  // Takes effect in the next funding period. Requires a valid spec.
  void SetFundingSpec(const FundingSpec& spec) { funding_.SetNextSpec(spec); }
  // From the next second on, the mark is the running mean of the index, over the seconds in which
  // it is not stale. A second call changes nothing.
  void BeginDelisting() { is_delisted_ = 1; }

  // Validates this contract's price in a PostPrice command. Changes nothing.
  [[nodiscard]] PostError CheckPost(std::uint32_t feed, std::uint64_t number,
                                    std::int64_t feed_time_ns, std::int64_t price) const {
    return index_.Check(feed, number, feed_time_ns, price);
  }
  // Requires that CheckPost has returned kNone. The price takes effect in the next second.
  void Post(std::uint32_t feed, std::uint64_t number, std::int64_t feed_time_ns,
            std::int64_t arrival_ns, std::int64_t price) {
    index_.Post(feed, number, feed_time_ns, arrival_ns, price);
  }

  // Whether OnSecond at this time needs the impact prices of the book.
  [[nodiscard]] bool IsSampleDue(std::int64_t now_ns) const {
    return now_ns / kPremiumSampleNs != sampled_slot_;
  }
  // For ImpactPrice.
  [[nodiscard]] std::int64_t impact_leverage() const { return funding_.spec().max_leverage; }

  // Updates the index and the mark. If it returns a funding event, the engine must book it at
  // mark(). Requires that time has not gone backwards.
  std::optional<DueFunding> OnSecond(std::int64_t now_ns, const ContractBook& book,
                                     const PriceGuards& guards = {});
  // For a market halt: the index becomes stale, and recovers as it does after a feed outage.
  void Freeze() { index_.Freeze(); }

  // Both are 0 until the first price, and keep their last value while the index is stale.
  [[nodiscard]] std::int64_t mark() const { return mark_; }
  [[nodiscard]] std::int64_t index() const { return index_.index(); }
  // While the index is stale, nothing is liquidated or triggered, and orders may only reduce.
  [[nodiscard]] bool is_stale() const { return index_.is_stale(); }

  [[nodiscard]] std::int64_t last_funding_rate() const { return funding_.last_rate(); }
  // The next funding rate, if the average premium does not change.
  [[nodiscard]] std::int64_t estimated_funding_rate(const PriceGuards& guards = {}) const {
    const std::int64_t cap = guards.FundingCap();
    return std::clamp(funding_.EstimatedRate(index_.last_update_ns()), -cap, cap);
  }
  [[nodiscard]] std::int64_t next_funding_ns() const { return funding_.ends_ns(); }

 private:
  // Sets the mark to the mean of the index, including this second.
  void AddToMean();
  // The cap on a funding rate that is due now.
  [[nodiscard]] std::int64_t CapNow(const PriceGuards& guards, bool was_stale) const;

  FeedIndex index_;
  BasisSamples basis_;
  FundingPeriod funding_;
  std::int64_t mark_;
  std::int64_t sampled_slot_;  // the last 5 s slot that has a sample
  std::int64_t is_delisted_;
  // During delisting, the index sums to mark_ · mean_seconds_ + mean_remainder_.
  std::int64_t mean_seconds_;
  std::int64_t mean_remainder_;
};

static_assert(std::is_trivially_copyable_v<ContractPrices>);
static_assert(std::has_unique_object_representations_v<ContractPrices>);

}  // namespace lockstep
