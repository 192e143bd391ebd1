// All prices of one perpetual contract that do not come from its own trades: index, mark and funding
// rate.
//
// The engine calls OnSecond once each engine second, at the first entry whose time lies in it and
// before the entry's commands. Prices of feeds come between, as the log brings them. A contract
// begins with a stale index and without a mark.
//
// Shape: fixed, without padding, so that a snapshot may copy its bytes. All zeros until Open.
// Units: prices in 1e-8 of the quote asset, from 1 to limits::kMaxAmount; rates in 1e-8; engine time
// in nanoseconds since 1970, above 0.
// Cost: of a second, constant: at most FeedIndex::kMaxFeeds feeds are sorted, and 30 samples added.
#pragma once

#include <algorithm>
#include <cstdint>
#include <optional>
#include <span>
#include <type_traits>

#include "engine/perpetual/pricing/feed_index.h"
#include "engine/perpetual/pricing/funding_rate.h"
#include "engine/perpetual/pricing/mark_price.h"
#include "engine/config/safeguards.h"
#include "protocol/contracts.h"

namespace lockstep {

// The contract's own book at the beginning of a second.
struct ContractBook {
  BookTop top;
  // ImpactPrice of each side, needed when IsSampleDue. 0: the side does not suffice.
  std::int64_t impact_bid;
  std::int64_t impact_ask;
};

// What the safeguards need to know about a contract.
struct PriceGuards {
  Safeguards safeguards{};
  bool is_halted = false;
  std::int32_t first_rate_ppm = 0;  // the maintenance rate of the first tier
  std::int64_t settled_mark = 0;

  // The largest funding rate. A scope that is not taken over has 3/4 of its maintenance margin, so
  // it can pay that much.
  [[nodiscard]] std::int64_t FundingCap() const {
    return safeguards.Has(Safeguard::kFundingCap) ? MaxFundingRateOf(first_rate_ppm)
                                                  : kMaxFundingRate;
  }
};

struct DueFunding {
  std::int64_t rate;    // above 0: those who have bought pay
  std::int64_t due_ns;  // when it was due, which may be before the second that brings it

  friend bool operator==(const DueFunding&, const DueFunding&) = default;
};

class ContractPrices {
 public:
  // Requires feeds and terms that are valid.
  void Open(std::span<const FeedTerms> feeds, const FundingTerms& terms, std::int64_t now_ns);
  // They count from the next look on. Requires valid feeds.
  void SetFeeds(std::span<const FeedTerms> feeds) { index_.SetFeeds(feeds); }
  // They count from the next funding on. Requires valid terms.
  void SetFundingTerms(const FundingTerms& terms) { funding_.SetNextTerms(terms); }
  // The contract will be closed. From the next second on, the mark is the mean of the index since
  // then, by seconds in which it was not stale. Calling it again changes nothing.
  void BeginDelisting() { is_delisted_ = 1; }

  // The price of this contract in a PostPrices command. Changes nothing.
  [[nodiscard]] PostError CheckPost(std::uint32_t feed, std::uint64_t number,
                                    std::int64_t feed_time_ns, std::int64_t price) const {
    return index_.Check(feed, number, feed_time_ns, price);
  }
  // Requires that CheckPost has returned kNone. The price counts from the next second on.
  void Post(std::uint32_t feed, std::uint64_t number, std::int64_t feed_time_ns,
            std::int64_t arrival_ns, std::int64_t price) {
    index_.Post(feed, number, feed_time_ns, arrival_ns, price);
  }

  // Whether OnSecond at this time needs the impact prices of the book.
  [[nodiscard]] bool IsSampleDue(std::int64_t now_ns) const {
    return now_ns / kPremiumSampleNs != sampled_slot_;
  }
  // For ImpactPrice.
  [[nodiscard]] std::int64_t impact_leverage() const { return funding_.terms().max_leverage; }

  // Calculates index and mark. If it returns a funding, the engine must book it by mark().
  // Requires that time has not gone back.
  std::optional<DueFunding> OnSecond(std::int64_t now_ns, const ContractBook& book,
                                     const PriceGuards& guards = {});
  // The market is halted: the index is stale from now on, and recovers as after a loss of feeds.
  void Freeze() { index_.Freeze(); }

  // 0: there was none yet. While the index is stale, both keep their last value.
  [[nodiscard]] std::int64_t mark() const { return mark_; }
  [[nodiscard]] std::int64_t index() const { return index_.index(); }
  // Then nothing may be liquidated or triggered by the mark, and only reducing orders are accepted.
  [[nodiscard]] bool is_stale() const { return index_.is_stale(); }

  [[nodiscard]] std::int64_t last_funding_rate() const { return funding_.last_rate(); }
  // What the next rate will be if the premium stays as it was on average.
  [[nodiscard]] std::int64_t estimated_funding_rate(const PriceGuards& guards = {}) const {
    const std::int64_t cap = guards.FundingCap();
    return std::clamp(funding_.EstimatedRate(index_.last_look_ns()), -cap, cap);
  }
  [[nodiscard]] std::int64_t next_funding_ns() const { return funding_.ends_ns(); }

 private:
  // Makes the mark the mean of the index, this second included.
  void AddToMean();
  // The cap of a funding that is due now.
  [[nodiscard]] std::int64_t CapNow(const PriceGuards& guards, bool was_stale) const;

  FeedIndex index_;
  BasisSamples basis_;
  FundingPeriod funding_;
  std::int64_t mark_;
  std::int64_t sampled_slot_;  // of 5 s; the last one with a sample
  std::int64_t is_delisted_;
  // Then the sum of the index over these seconds is mark_ · mean_seconds_ + mean_rest_.
  std::int64_t mean_seconds_;
  std::int64_t mean_rest_;
};

static_assert(std::is_trivially_copyable_v<ContractPrices>);
static_assert(std::has_unique_object_representations_v<ContractPrices>);

}  // namespace lockstep
