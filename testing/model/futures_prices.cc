#include "testing/model/futures_prices.h"

#include <algorithm>
#include <array>
#include <numeric>
#include <utility>
#include <vector>

#include "base/limits.h"
#include "base/time_units.h"

namespace lockstep::model {
namespace {

constexpr std::int64_t kFundingHourNs = 3'600 * kNsPerSecond;
constexpr std::int64_t kSampleNs = 5 * kNsPerSecond;
constexpr Wide kRateOfOne = 100'000'000;

// Returns 0 if too few feeds are live.
std::int64_t IndexOf(const Contract& contract, std::int64_t now_ns, bool needs_two) {
  std::vector<std::pair<std::int64_t, FeedRow>> live;
  std::int64_t all = 0;
  std::int64_t outside = 0;
  std::int64_t own = 0;
  for (const FeedRow& feed : contract.feeds) {
    all += feed.weight;
    const auto posted = contract.prices.posted.find(feed.account);
    if (posted != contract.prices.posted.end() &&
        now_ns < posted->second.quoted_ns + 10 * kNsPerSecond) {
      live.emplace_back(posted->second.price, feed);
      (feed.is_own_market != 0 ? own : outside) += feed.weight;
    }
  }
  if (live.size() < 3 || 2 * (outside + own) < all) {
    return 0;
  }
  std::ranges::sort(live, {}, [](const auto& one) { return one.first; });
  const std::int64_t own_halves = std::min(2 * own, outside);
  std::int64_t halves = 0;
  for (const auto& [price, feed] : live) {
    halves += feed.is_own_market != 0 ? own_halves : 2 * feed.weight;
    if (2 * halves >= 2 * outside + own_halves) {
      return needs_two ? std::clamp(price, live[1].first, live[live.size() - 2].first) : price;
    }
  }
  return 0;
}

Wide CappedTicks(const Symbol& symbol, std::int64_t ticks) {
  return std::min<Wide>(ticks, limits::kMaxAmount / PowerOfTen(8 - symbol.price_scale));
}
Wide InQuoteUnits(const Symbol& symbol, std::int64_t ticks) {
  return CappedTicks(symbol, ticks) * PowerOfTen(8 - symbol.price_scale);
}

// The impact price, or 0 if this side of the book is too thin.
Wide ImpactOf(const Contract& contract, const Symbol& symbol, bool bids,
              const PriceSafeguards& safeguards) {
  const Wide wanted = 200 * contract.prices.period.max_leverage *
                      PowerOfTen(symbol.price_scale + symbol.quantity_scale);
  Wide left = wanted;
  Wide lots = 0;
  int tried = 0;
  for (const std::uint64_t id : symbol.InPriority(bids)) {
    const Order& order = symbol.orders.at(id);
    const Wide ticks = CappedTicks(symbol, order.price);
    if (safeguards.apply && tried++ < 1'024 &&
        !safeguards.can_trade(order, Narrow(std::min<Wide>(order.leaves, RoundUp(left, ticks))))) {
      continue;
    }
    if (ticks * order.leaves >= left) {
      // wanted / (lots + left / ticks), without intermediate rounding.
      return wanted * InQuoteUnits(symbol, order.price) / (lots * ticks + left);
    }
    left -= ticks * order.leaves;
    lots += order.leaves;
  }
  return 0;
}

std::int64_t PremiumOf(const Contract& contract, const Symbol& symbol,
                       const PriceSafeguards& safeguards) {
  const Wide index = contract.prices.index;
  const Wide ask = ImpactOf(contract, symbol, false, safeguards);
  const Wide distance = std::max<Wide>(0, ImpactOf(contract, symbol, true, safeguards) - index) -
                        (ask == 0 ? 0 : std::max<Wide>(0, index - ask));
  return static_cast<std::int64_t>(std::min(distance * kRateOfOne / index, Wide{1} << 48));
}

Wide Median(std::array<Wide, 3> three) {
  std::ranges::sort(three);
  return three[1];
}

// Bid, ask and last.
std::array<Wide, 3> TopOf(const Symbol& symbol, Wide index) {
  const Wide last =
      symbol.last_trade_price == 0 ? index : InQuoteUnits(symbol, symbol.last_trade_price);
  return {symbol.bids.empty() ? last : InQuoteUnits(symbol, symbol.bids.rbegin()->first),
          symbol.asks.empty() ? last : InQuoteUnits(symbol, symbol.asks.begin()->first), last};
}

std::int64_t MarkOf(const Prices& prices, const Symbol& symbol, std::int64_t now_ns) {
  const Wide index = prices.index;
  const Wide left =
      std::max<std::int64_t>(0, prices.ends_ns / kNsPerSecond - now_ns / kNsPerSecond);
  const Wide period = (prices.ends_ns - prices.begins_ns) / kNsPerSecond;
  Wide basis = 0;
  for (const Wide sample : prices.basis) {
    basis += std::clamp(sample, -(index / 20), index / 20);
  }
  const Wide mark = Median({index + index * prices.last_rate * left / (period * kRateOfOne),
                            index + basis / 30, Median(TopOf(symbol, index))});
  return static_cast<std::int64_t>(std::min<Wide>(mark, limits::kMaxAmount));
}

// `to_come`: the samples still expected in this period.
std::int64_t RateOf(const Prices& prices, std::int64_t to_come) {
  const std::int64_t length_ns = prices.ends_ns - prices.begins_ns;
  const auto taken = static_cast<std::int64_t>(prices.premiums.size());
  if (taken == 0 || 2 * (taken + to_come) < length_ns / kSampleNs) {
    return 0;
  }
  const std::int64_t mean = std::reduce(prices.premiums.begin(), prices.premiums.end()) / taken;
  const std::int64_t pull =
      std::clamp<std::int64_t>(prices.period.interest - mean, -50'000, 50'000);
  return std::clamp((mean + pull) * (length_ns / kFundingHourNs) / 8, -prices.period.cap,
                    prices.period.cap);
}

std::int64_t CapOf(const Contract& contract, bool has_safeguards) {
  return Narrow(has_safeguards
                    ? kRateOfOne * contract.tiers.front().maintenance_ppm * 3 / 4 / limits::kPpm
                    : kRateOfOne);
}

}  // namespace

std::int64_t EstimatedRate(const Contract& contract, bool has_safeguards) {
  const Prices& prices = contract.prices;
  const std::int64_t cap = CapOf(contract, has_safeguards);
  return std::clamp(RateOf(prices, (prices.ends_ns - 1 - prices.updated_ns) / kSampleNs), -cap,
                    cap);
}

void BeginPeriod(Contract& contract, std::int64_t now_ns) {
  Prices& prices = contract.prices;
  const std::int64_t length_ns = contract.funding.hours * kFundingHourNs;
  prices.period = contract.funding;
  prices.begins_ns = std::max(prices.ends_ns, now_ns - now_ns % length_ns);
  prices.ends_ns = now_ns - now_ns % length_ns + length_ns;
  prices.premiums.clear();
}

bool IsSampleDue(const Contract& contract, std::int64_t now_ns) {
  return now_ns / kSampleNs != contract.prices.sampled;
}

PriceUpdate UpdatePrices(Contract& contract, const Symbol& symbol, std::int64_t now_ns,
                         const PriceSafeguards& safeguards) {
  Prices& prices = contract.prices;
  const std::int64_t index = IndexOf(contract, now_ns, safeguards.apply);
  prices.index = index != 0 ? index : prices.index;
  if (index == 0 || safeguards.is_halted) {
    prices.live_since_ns = 0;
  } else if (prices.live_since_ns == 0) {
    prices.live_since_ns = now_ns;
  }
  const bool was_stale = prices.is_stale;
  prices.is_stale = prices.live_since_ns == 0 || now_ns < prices.live_since_ns + 3 * kNsPerSecond;
  PriceUpdate update;
  if (!prices.is_stale && IsSampleDue(contract, now_ns)) {
    prices.sampled = now_ns / kSampleNs;
    const std::array<Wide, 3> top = TopOf(symbol, prices.index);
    prices.basis.pop_front();
    prices.basis.push_back((top[0] + top[1]) / 2 - prices.index);
    update.premium = PremiumOf(contract, symbol, safeguards);
  }
  if (!prices.is_stale && contract.closes_ns != 0) {
    std::vector<std::int64_t>& all = prices.since_delisting;
    all.push_back(prices.index);
    contract.mark = static_cast<std::int64_t>(std::accumulate(all.begin(), all.end(), Wide{0}) /
                                              static_cast<Wide>(all.size()));
  } else if (!prices.is_stale) {
    contract.mark = safeguards.apply ? prices.index : MarkOf(prices, symbol, now_ns);
  }
  const std::int64_t cap = CapOf(contract, safeguards.apply);
  if (now_ns >= prices.ends_ns) {
    update.is_funded = true;
    const Wide lower_mark = std::min(contract.mark, contract.settled_mark);
    const std::int64_t max_rate = !safeguards.apply ? cap
                                  : was_stale || prices.is_stale || safeguards.is_fund_overloaded
                                      ? 0
                                      : Narrow(cap * lower_mark / contract.mark);
    prices.last_rate = std::clamp(RateOf(prices, 0), -max_rate, max_rate);
    BeginPeriod(contract, now_ns);
  }
  if (update.premium) {
    prices.premiums.push_back(*update.premium);
  }
  prices.updated_ns = now_ns;
  update.estimated_rate = EstimatedRate(contract, safeguards.apply);
  return update;
}

}  // namespace lockstep::model
