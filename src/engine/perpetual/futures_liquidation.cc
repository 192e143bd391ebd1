#include "engine/perpetual/futures_liquidation.h"

#include <algorithm>
#include <array>
#include <cstddef>
#include <cstdint>
#include <cstdlib>
#include <span>

#include "base/assert.h"
#include "base/int128.h"
#include "base/limits.h"
#include "base/power_of_ten.h"
#include "engine/perpetual/futures_host.h"
#include "engine/perpetual/futures_margin.h"
#include "engine/perpetual/futures_records.h"
#include "engine/perpetual/futures_state.h"
#include "engine/perpetual/futures_terms.h"
#include "engine/perpetual/futures_trades.h"
#include "engine/perpetual/rounding.h"

namespace lockstep {
namespace {

// A step aims at an equity of 5/4 of the maintenance margin.
constexpr std::int64_t kAimNumerator = 5;
constexpr std::int64_t kAimDenominator = 4;

struct ScopeHolding {
  std::uint32_t holding;
  std::int64_t maintenance;
  std::uint64_t number;
};

// The holdings of a scope, the one with the largest margin first.
class SortedHoldings {
 public:
  SortedHoldings(const FuturesState& state, const Scope& scope) {
    ForEachHolding(state, scope, [&](std::uint32_t holding) {
      const Holding& one = state.HoldingAt(holding);
      const FuturesContract& contract = state.Contract(state.StakeOf(holding).contract);
      LOCKSTEP_ASSERT(count_ < holdings_.size());
      holdings_[count_++] = {
          .holding = holding,
          .maintenance = contract.terms.Maintenance(contract.terms.Value(one.lots, contract.mark)),
          .number = one.number};
    });
    std::ranges::sort(std::span(holdings_).first(count_), [](const ScopeHolding& a,
                                                             const ScopeHolding& b) {
      return a.maintenance != b.maintenance ? a.maintenance > b.maintenance : a.number < b.number;
    });
  }
  [[nodiscard]] std::span<const ScopeHolding> all() const {
    return std::span(holdings_).first(count_);
  }

 private:
  std::array<ScopeHolding, FuturesState::kMaxHoldings> holdings_;
  std::size_t count_ = 0;
};

// The part of the equity that belongs to a holding when the equity is shared out by margin.
std::int64_t ShareOf(const ScopeHealth& health, std::int64_t maintenance) {
  return static_cast<std::int64_t>(static_cast<Int128>(health.equity) * maintenance /
                                   std::max<std::int64_t>(1, health.maintenance));
}

void TakeOver(FuturesState& state, FuturesHost& host, const Scope& scope,
              const ScopeHealth& health) {
  const SortedHoldings holdings(state, scope);
  std::int64_t left = health.equity;
  for (const ScopeHolding& taken : holdings.all()) {
    const std::uint32_t contract = state.StakeOf(taken.holding).contract;
    const FuturesContract& terms_of = state.Contract(contract);
    const HoldingSide side = state.SideOf(taken.holding);
    const std::int64_t lots = state.HoldingAt(taken.holding).lots;
    const std::int64_t share =
        &taken == &holdings.all().back() ? left : ShareOf(health, taken.maintenance);
    left -= share;
    const std::int64_t value = terms_of.terms.Value(lots, terms_of.mark);
    const std::int64_t worth = std::abs(value) - (lots > 0 ? share : -share);
    const FillResult given = BookFill(state, {.account = scope.account,
                                              .contract = contract,
                                              .side = side,
                                              .lots = -lots,
                                              .notional = worth,
                                              .fee = 0,
                                              .keeps_margin = false});
    BookFill(state, {.account = FuturesState::FundOf(contract),
                     .contract = contract,
                     .side = HoldingSide::kBoth,
                     .lots = lots,
                     .notional = worth,
                     .fee = 0,
                     .keeps_margin = false});
    host.Report({.change = HoldingChange::kTakeover,
                 .account = scope.account,
                 .contract = contract,
                 .side = side,
                 .lots = std::abs(lots),
                 .amount = worth,
                 .profit = given.profit,
                 .was_short = lots < 0,
                 .funding = -given.funding});
  }
}

// Finds the fewest lots after which the equity is large enough, the fee included.
class LotsToClose {
 public:
  LotsToClose(const FuturesContract& contract, const ScopeHealth& health, std::int64_t held)
      : terms_(contract.terms),
        mark_(contract.mark),
        equity_(health.equity),
        held_(held),
        others_(health.maintenance - MaintenanceOf(held)) {}

  // All lots, if no fewer are enough, or if less than the smallest notional would stay.
  [[nodiscard]] std::int64_t Find() const {
    std::int64_t low = 0;
    const std::int64_t value = terms_.Value(held_, mark_);
    // The margin falls without steps within a tier, so each of them is searched by halves.
    for (std::size_t tier = terms_.tier_count; tier-- != 0;) {
      const std::int64_t floor = terms_.tiers[tier].floor;
      if (floor > value) {
        continue;
      }
      const auto kept = static_cast<std::int64_t>(
          DivideUp(static_cast<Int128>(floor) * terms_.LotsPerUnit(), mark_));
      const std::int64_t high = held_ - kept;
      if (high > low && IsEnough(high)) {
        const std::int64_t fewest = Fewest(low, high);
        return terms_.Value(held_ - fewest, mark_) >= terms_.smallest_notional ? fewest : held_;
      }
      low = std::max(low, high);
    }
    return held_;
  }

 private:
  [[nodiscard]] std::int64_t MaintenanceOf(std::int64_t lots) const {
    return terms_.Maintenance(terms_.Value(lots, mark_));
  }
  [[nodiscard]] bool IsEnough(std::int64_t lots) const {
    const Int128 fee =
        static_cast<Int128>(terms_.Value(lots, mark_)) * terms_.liquidation_ppm / limits::kPpm;
    return kAimDenominator * (equity_ - fee) >=
           kAimNumerator * (Int128{others_} + MaintenanceOf(held_ - lots));
  }
  // Between `low`, which is not enough, and `high`, which is.
  [[nodiscard]] std::int64_t Fewest(std::int64_t low, std::int64_t high) const {
    while (high - low > 1) {
      const std::int64_t middle = (low + high) / 2;
      (IsEnough(middle) ? high : low) = middle;
    }
    return high;
  }

  const FuturesTerms& terms_;
  std::int64_t mark_;
  std::int64_t equity_;
  std::int64_t held_;
  std::int64_t others_;  // maintenance margin of the scope's other holdings
};

// The price at which the holding's part of the equity would be used up, in ticks.
std::int64_t BankruptcyTicks(const FuturesContract& contract, const ScopeHealth& health,
                             std::int64_t lots) {
  const std::int64_t value = contract.terms.Value(lots, contract.mark);
  const std::int64_t share = ShareOf(health, contract.terms.Maintenance(value));
  const std::int64_t worth = std::abs(value) - (lots > 0 ? share : -share);
  const Int128 tick = static_cast<Int128>(contract.terms.NotionalUnit()) * std::abs(lots);
  return ToAmount(lots > 0 ? DivideUp(worth, tick) : DivideDown(worth, tick));
}

// The fee of a forced trade, as far as the scope can pay it.
std::int64_t TakeFee(FuturesState& state, std::uint32_t holding, std::int64_t notional,
                     std::int64_t left) {
  const Stake& stake = state.StakeOf(holding);
  const Int128 whole = static_cast<Int128>(notional) *
                       state.Contract(stake.contract).terms.liquidation_ppm / limits::kPpm;
  const std::int64_t fee = std::min(ToAmount(whole), std::max<std::int64_t>(0, left));
  if (fee != 0) {
    if (stake.is_isolated && state.HoldingAt(holding).lots != 0) {
      state.AddIsolated(holding, -fee);
    } else {
      state.AddWallet(stake.account, -fee);
    }
    state.AddWallet(FuturesState::FundOf(stake.contract), fee);
  }
  return fee;
}

}  // namespace

std::int64_t ForcedLimit(const FuturesContract& contract, bool is_buy) {
  const std::int64_t tick = PowerOfTen(8 - contract.terms.price_scale);
  const Int128 edge = static_cast<Int128>(contract.mark) *
                      (limits::kPpm + (is_buy ? kForcedBandPpm : -kForcedBandPpm)) / limits::kPpm;
  return ToAmount(is_buy ? DivideDown(edge, tick) : DivideUp(edge, tick));
}

LiquidationStep LiquidateScope(FuturesState& state, FuturesHost& host, const Scope& scope) {
  const ScopeHealth health = HealthOf(state, scope);
  if (health.equity <= 0) {
    TakeOver(state, host, scope, health);
    return {};
  }
  const std::uint32_t holding = SortedHoldings(state, scope).all().front().holding;
  const std::uint32_t contract = state.StakeOf(holding).contract;
  const FuturesContract& terms_of = state.Contract(contract);
  const std::int64_t lots = state.HoldingAt(holding).lots;
  const bool is_buy = lots < 0;
  const std::int64_t bankruptcy = BankruptcyTicks(terms_of, health, lots);
  const std::int64_t band = ForcedLimit(terms_of, is_buy);
  const ForcedOrder order{
      .account = scope.account,
      .contract = contract,
      .side = state.SideOf(holding),
      .is_buy = is_buy,
      .lots = LotsToClose(terms_of, health, std::abs(lots)).Find(),
      .limit_ticks = is_buy ? std::min(bankruptcy, band) : std::max(bankruptcy, band)};
  const std::int64_t wallet_before = state.Account(scope.account).wallet;
  ForcedTrades trades(state, order, true);
  host.Trade(order, trades);
  // An isolated holding that is closed has returned what was left of it.
  const std::int64_t left = scope.contract != 0 && state.HoldingAt(holding).lots == 0
                                ? state.Account(scope.account).wallet - wallet_before
                                : HealthOf(state, scope).equity;
  const std::int64_t fee = TakeFee(state, holding, trades.notional(), left);
  if (fee != 0) {
    host.Report({.change = HoldingChange::kLiquidationFee,
                 .account = scope.account,
                 .contract = contract,
                 .side = order.side,
                 .lots = 0,
                 .amount = -fee,
                 .profit = 0});
  }
  return {.contract = contract,
          .wanted = order.lots,
          .limit_ticks = order.limit_ticks,
          .filled = trades.lots(),
          .notional = trades.notional(),
          .fee = fee};
}

}  // namespace lockstep
