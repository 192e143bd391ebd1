#include "engine/perpetual/futures_funds.h"

#include <algorithm>
#include <array>
#include <cstddef>
#include <cstdint>
#include <cstdlib>
#include <span>

#include "base/int128.h"
#include "engine/perpetual/futures_host.h"
#include "engine/perpetual/futures_liquidation.h"
#include "engine/perpetual/futures_margin.h"
#include "engine/perpetual/futures_records.h"
#include "engine/perpetual/futures_state.h"
#include "engine/perpetual/futures_terms.h"
#include "engine/perpetual/futures_trades.h"
#include "engine/perpetual/price_heaps.h"
#include "engine/perpetual/rounding.h"

namespace lockstep {
namespace {

constexpr std::int64_t kFundLeverage = 5;
constexpr std::size_t kGroup = 64;

// The price of a deleveraging, for any number of lots.
struct DeleveragingPrice {
  std::int64_t worth;  // of all lots of the fund
  std::int64_t lots;

  [[nodiscard]] std::int64_t Of(std::int64_t some) const {
    return ToAmount(DivideDown(static_cast<Int128>(worth) * some, lots));
  }
};

// Closes holdings of one side against the fund's. All shares are decided before the first one is
// booked; no booking changes the share of another account.
class Deleveraging {
 public:
  Deleveraging(FuturesState& state, std::uint32_t contract, const DeleveragingPrice& price)
      : state_(state),
        contract_(contract),
        price_(price),
        is_fund_long_(FundHolding().lots > 0),
        walk_(state.averages, FuturesState::AverageHeap(contract, is_fund_long_)) {}

  // Decides who gives so many lots, as far as somebody can.
  void Plan(std::int64_t lots) {
    while (lots > 0) {
      const std::span<Share> group = NextGroup();
      if (group.empty()) {
        return;
      }
      lots -= Divide(group, lots);
    }
  }

  // Returns how many lots were closed.
  std::int64_t Book(FuturesHost& host) {
    std::int64_t closed = 0;
    for (const Share& share : std::span(shares_).first(count_)) {
      if (share.lots != 0) {
        closed += share.lots;
        Book(host, share);
      }
    }
    return closed;
  }

 private:
  struct Share {
    std::uint32_t holding;
    std::int64_t room;  // the most lots that it can give
    std::int64_t lots;
  };

  [[nodiscard]] const Holding& FundHolding() const {
    return state_.HoldingAt(
        state_.FindHolding(FuturesState::FundOf(contract_), contract_, HoldingSide::kBoth));
  }

  std::span<Share> NextGroup() {
    const std::size_t first = count_;
    while (count_ < first + kGroup) {
      const PriceHeaps::Entry* const next = walk_.Next();
      if (next == nullptr) {
        break;
      }
      shares_[count_++] = {.holding = next->item, .room = RoomOf(next->item), .lots = 0};
    }
    return std::span(shares_).subspan(first, count_ - first);
  }

  // Each gives in proportion to its room. What rounding leaves is given by the first ones, a lot
  // each.
  static std::int64_t Divide(std::span<Share> group, std::int64_t lots) {
    Int128 room = 0;
    for (const Share& share : group) {
      room += share.room;
    }
    const auto wanted = static_cast<std::int64_t>(std::min<Int128>(lots, room));
    std::int64_t given = 0;
    for (Share& share : group) {
      share.lots = room == 0 ? 0 : ToAmount(static_cast<Int128>(wanted) * share.room / room);
      given += share.lots;
    }
    for (Share& share : group) {
      if (given < wanted && share.lots < share.room) {
        ++share.lots;
        ++given;
      }
    }
    return given;
  }

  // The most lots that the holding can give with its scope still healthy.
  [[nodiscard]] std::int64_t RoomOf(std::uint32_t holding) const {
    const FuturesContract& contract = state_.Contract(contract_);
    const ScopeHealth health = HealthOf(state_, state_.ScopeOf(holding));
    const std::int64_t held = std::abs(state_.HoldingAt(holding).lots);
    const auto maintenance = [&](std::int64_t lots) {
      return contract.terms.Maintenance(contract.terms.Value(lots, contract.mark));
    };
    const std::int64_t others = health.maintenance - maintenance(held);
    const auto is_safe = [&](std::int64_t lots) {
      const std::int64_t above_mark = price_.Of(lots) - contract.terms.Value(lots, contract.mark);
      const std::int64_t loss = is_fund_long_ ? above_mark : -above_mark;
      return Int128{health.equity} - loss > Int128{others} + maintenance(held - lots);
    };
    if (is_safe(held)) {
      return held;
    }
    std::int64_t low = 0;
    std::int64_t high = held;
    while (high - low > 1) {
      const std::int64_t middle = (low + high) / 2;
      (is_safe(middle) ? low : high) = middle;
    }
    return low;
  }

  void Book(FuturesHost& host, const Share& share) {
    const std::int64_t bought = is_fund_long_ ? share.lots : -share.lots;
    const std::uint32_t account = state_.StakeOf(share.holding).account;
    const HoldingSide side = state_.SideOf(share.holding);
    const std::int64_t notional = price_.Of(share.lots);
    const FillResult given = BookFill(state_, {.account = account,
                                               .contract = contract_,
                                               .side = side,
                                               .lots = bought,
                                               .notional = notional,
                                               .fee = 0,
                                               .keeps_margin = false});
    BookFill(state_, {.account = FuturesState::FundOf(contract_),
                      .contract = contract_,
                      .side = HoldingSide::kBoth,
                      .lots = -bought,
                      .notional = notional,
                      .fee = 0,
                      .keeps_margin = false});
    host.Report({.change = HoldingChange::kDeleveraging,
                 .account = account,
                 .contract = contract_,
                 .side = side,
                 .lots = share.lots,
                 .amount = notional,
                 .profit = given.profit,
                 .was_short = is_fund_long_,
                 .funding = -given.funding});
  }

  FuturesState& state_;
  std::uint32_t contract_;
  DeleveragingPrice price_;
  bool is_fund_long_;
  PriceHeaps::Walk walk_;
  std::array<Share, PriceHeaps::Walk::kMaxItems + kGroup> shares_;
  std::size_t count_ = 0;
};

}  // namespace

FundStep RunFund(FuturesState& state, FuturesHost& host, std::uint32_t contract) {
  const std::uint32_t fund = FuturesState::FundOf(contract);
  const Holding& holding = state.HoldingAt(state.FindHolding(fund, contract, HoldingSide::kBoth));
  const FuturesContract& terms_of = state.Contract(contract);
  if (holding.lots == 0 || terms_of.is_stale) {
    return {.filled = 0, .notional = 0, .deleveraged = 0, .kept = std::abs(holding.lots)};
  }
  const bool is_buy = holding.lots < 0;
  const ForcedOrder order{.account = fund,
                          .contract = contract,
                          .side = HoldingSide::kBoth,
                          .is_buy = is_buy,
                          .lots = std::abs(holding.lots),
                          .limit_ticks = ForcedLimit(terms_of, is_buy)};
  ForcedTrades trades(state, order, false);
  host.Trade(order, trades);

  FundStep step{
      .filled = trades.lots(), .notional = trades.notional(), .deleveraged = 0, .kept = 0};
  const std::int64_t equity = HealthOf(state, {.account = fund, .contract = 0, .side = {}}).equity;
  const std::int64_t left = std::abs(holding.lots);
  const Int128 most = static_cast<Int128>(kFundLeverage) * std::max<std::int64_t>(0, equity) *
                      terms_of.terms.LotsPerUnit() / terms_of.mark;
  if (left > most) {
    const std::int64_t missing = std::min<std::int64_t>(0, equity);
    const std::int64_t value = std::abs(terms_of.terms.Value(holding.lots, terms_of.mark));
    Deleveraging deleveraging(state, contract,
                              {.worth = value - (is_buy ? -missing : missing), .lots = left});
    deleveraging.Plan(left - static_cast<std::int64_t>(most));
    step.deleveraged = deleveraging.Book(host);
  }
  step.kept = std::abs(holding.lots);
  return step;
}

std::uint8_t DeleveragingRank(const FuturesState& state, std::uint32_t holding) {
  constexpr int kRanks = 5;
  const std::uint32_t contract = state.StakeOf(holding).contract;
  const std::int64_t lots = state.HoldingAt(holding).lots;
  const std::uint32_t heap = FuturesState::AverageHeap(contract, lots < 0);
  const PriceHeaps::Entry* const own = lots == 0 ? nullptr : state.averages.Find(heap, holding);
  // The keys of short holdings have the opposite sign.
  const Int128 mark = lots < 0 ? -state.Contract(contract).mark : state.Contract(contract).mark;
  if (own == nullptr || own->key >= mark) {
    return 0;
  }
  const Int128 rank = kRanks * (mark - own->key) / (mark - state.averages.Top(heap)->key);
  return static_cast<std::uint8_t>(std::min<Int128>(rank, kRanks - 1));
}

}  // namespace lockstep
