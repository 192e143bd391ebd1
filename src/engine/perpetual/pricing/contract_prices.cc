#include "engine/perpetual/pricing/contract_prices.h"

#include "base/int128.h"

namespace lockstep {

void ContractPrices::Open(std::span<const FeedSpec> feeds, const FundingSpec& spec,
                          std::int64_t now_ns) {
  *this = ContractPrices{};
  index_.SetFeeds(feeds);
  funding_.Open(spec, now_ns);
}

void ContractPrices::AddToMean() {
  const std::int64_t change = mean_remainder_ + index_.index() - mark_;
  ++mean_seconds_;
  const std::int64_t step = change / mean_seconds_ - (change % mean_seconds_ < 0 ? 1 : 0);
  mark_ += step;
  mean_remainder_ = change - step * mean_seconds_;
}

std::int64_t ContractPrices::CapNow(const PriceGuards& guards, bool was_stale) const {
  // A frozen position is not liquidated, so it may lack the margin to pay when the index returns.
  if ((was_stale || index_.is_stale()) && guards.safeguards.Has(Safeguard::kHaltFreezes)) {
    return 0;
  }
  // Such a fund could not pay, and no haircut would recover its debt.
  if (guards.is_fund_overloaded && guards.safeguards.Has(Safeguard::kEarlyTrades)) {
    return 0;
  }
  // Margin groups were last checked at the settled mark. A higher mark must not make them pay more.
  if (guards.safeguards.Has(Safeguard::kFundingCap) && mark_ > guards.settled_mark) {
    return static_cast<std::int64_t>(Int128{guards.FundingCap()} * guards.settled_mark / mark_);
  }
  return guards.FundingCap();
}

std::optional<DueFunding> ContractPrices::OnSecond(std::int64_t now_ns, const ContractBook& book,
                                                   const PriceGuards& guards) {
  const bool was_stale = index_.is_stale();
  index_.Update(now_ns, guards.safeguards.Has(Safeguard::kTwoFeeds));
  if (guards.is_halted) {
    index_.Freeze();
  }
  const bool is_index_mark = guards.safeguards.Has(Safeguard::kIndexMark);
  const bool is_stale = index_.is_stale();
  const bool takes_samples = !is_stale && IsSampleDue(now_ns);
  if (takes_samples && !is_index_mark) {
    basis_.Add(BasisOf(index_.index(), book.top));
  }
  if (!is_stale && is_delisted_ != 0) {
    AddToMean();
  } else if (!is_stale && is_index_mark) {
    mark_ = index_.index();
  } else if (!is_stale) {
    const std::int64_t second = now_ns / kNsPerSecond;
    const UpcomingFunding ahead = {
        .last_rate = funding_.last_rate(),
        .left_s = std::max<std::int64_t>(0, funding_.ends_ns() / kNsPerSecond - second),
        .interval_s = (funding_.ends_ns() - funding_.begins_ns()) / kNsPerSecond};
    mark_ = MarkPrice(index_.index(), ahead, basis_.values(), book.top);
  }
  std::optional<DueFunding> due;
  if (funding_.IsDue(now_ns)) {
    const std::int64_t due_ns = funding_.ends_ns();
    due = {.rate = funding_.End(now_ns, CapNow(guards, was_stale)), .due_ns = due_ns};
  }
  // Sampled after the funding: a sample in the due second belongs to the next period.
  if (takes_samples) {
    funding_.AddSample(PremiumOf(index_.index(), book.impact_bid, book.impact_ask));
    sampled_slot_ = now_ns / kPremiumSampleNs;
  }
  return due;
}

}  // namespace lockstep
