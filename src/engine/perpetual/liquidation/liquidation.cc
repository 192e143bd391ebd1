#include "engine/perpetual/liquidation/liquidation.h"

#include <algorithm>
#include <cstddef>
#include <cstdlib>

#include "base/power_of_ten.h"
#include "engine/perpetual/liquidation/takeover.h"
#include "engine/perpetual/risk/margin.h"
#include "engine/perpetual/risk/trade_settlement.h"

namespace lockstep {
namespace {

// A step aims at an equity of 5/4 of the maintenance margin.
constexpr std::int64_t kAimNumerator = 5;
constexpr std::int64_t kAimDenominator = 4;

// Finds the fewest lots whose closing leaves enough equity after the fee.
class LotsToClose {
 public:
  LotsToClose(const FuturesContract& contract, const MarginGroupHealth& health, std::int64_t held)
      : spec_(contract.spec),
        mark_(contract.mark),
        equity_(health.equity),
        held_(held),
        others_(health.maintenance - MaintenanceOf(held)) {}

  // Returns all lots if fewer are not enough, or if less than the min notional would remain.
  [[nodiscard]] std::int64_t Find() const {
    std::int64_t low = 0;
    const std::int64_t value = spec_.Value(held_, mark_);
    // The margin falls smoothly within a tier, so each tier gets a binary search.
    for (std::size_t tier = spec_.tier_count; tier-- != 0;) {
      const std::int64_t floor = spec_.tiers[tier].floor;
      if (floor > value) {
        continue;
      }
      const auto kept = static_cast<std::int64_t>(
          DivideUp(static_cast<Int128>(floor) * spec_.LotsPerUnit(), mark_));
      const std::int64_t high = held_ - kept;
      if (high > low && IsEnough(high)) {
        const std::int64_t fewest = Fewest(low, high);
        return spec_.Value(held_ - fewest, mark_) >= spec_.min_notional ? fewest : held_;
      }
      low = std::max(low, high);
    }
    return held_;
  }

 private:
  [[nodiscard]] std::int64_t MaintenanceOf(std::int64_t lots) const {
    return spec_.Maintenance(spec_.Value(lots, mark_));
  }
  [[nodiscard]] bool IsEnough(std::int64_t lots) const {
    const Int128 fee =
        static_cast<Int128>(spec_.Value(lots, mark_)) * spec_.liquidation_ppm / limits::kPpm;
    return kAimDenominator * (equity_ - fee) >=
           kAimNumerator * (Int128{others_} + MaintenanceOf(held_ - lots));
  }
  // Searches between `low`, which is not enough, and `high`, which is.
  [[nodiscard]] std::int64_t Fewest(std::int64_t low, std::int64_t high) const {
    while (high - low > 1) {
      const std::int64_t middle = (low + high) / 2;
      (IsEnough(middle) ? high : low) = middle;
    }
    return high;
  }

  const ContractSpec& spec_;
  std::int64_t mark_;
  std::int64_t equity_;
  std::int64_t held_;
  std::int64_t others_;  // maintenance margin of the margin group's other positions
};

// The fee of a forced trade, as far as the margin group can pay it.
std::int64_t TakeFee(FuturesState& state, std::uint32_t position, std::int64_t notional,
                     std::int64_t left) {
  const ContractAccount& contract_account = state.ContractAccountOf(position);
  const Int128 whole = static_cast<Int128>(notional) *
                       state.Contract(contract_account.contract).spec.liquidation_ppm /
                       limits::kPpm;
  const std::int64_t fee = std::min(ToAmount(whole), std::max<std::int64_t>(0, left));
  if (fee != 0) {
    if (contract_account.is_isolated && state.PositionAt(position).lots != 0) {
      state.AddIsolated(position, -fee);
    } else {
      state.AddWallet(contract_account.account, -fee);
    }
    state.AddWallet(FuturesState::FundOf(contract_account.contract), fee);
  }
  return fee;
}

// The most that a fee may take without causing a takeover.
std::int64_t FeeRoomOf(const FuturesState& state, const MarginGroup& group) {
  const MarginGroupHealth health = HealthOf(state, group);
  return AboveTakeover(state, health) -
         (state.Has(Safeguard::kBookFirst) && health.positions != 0 ? 1 : 0);
}

// Sends one forced order, and collects its fee.
LiquidationStep ReduceInBook(FuturesState& state, FuturesHost& host, const MarginGroup& group,
                             const MarginGroupHealth& health, const MarginGroupPosition& reduced) {
  const std::uint32_t position = reduced.position;
  const std::uint32_t contract = state.ContractAccountOf(position).contract;
  const FuturesContract& market = state.Contract(contract);
  const std::int64_t lots = state.PositionAt(position).lots;
  const ForcedOrder order{
      .account = group.account,
      .contract = contract,
      .side = state.SideOf(position),
      .is_buy = lots < 0,
      .lots = LotsToClose(market, health, std::abs(lots)).Find(),
      .limit_ticks = ForcedLimit(market, lots, ShareOf(health, reduced.maintenance))};
  const std::int64_t wallet_before = state.Account(group.account).wallet;
  ForcedTrades trades(state, order, true);
  host.Trade(order, trades);
  // A closed isolated position has returned its remaining margin to the wallet.
  const std::int64_t left = group.contract != 0 && state.PositionAt(position).lots == 0
                                ? state.Account(group.account).wallet - wallet_before
                                : FeeRoomOf(state, group);
  const std::int64_t fee = TakeFee(state, position, trades.notional(), left);
  if (fee != 0) {
    host.Report({.change = PositionChangeReason::kLiquidationFee,
                 .account = group.account,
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

// Tries the positions in turn. Returns false if no book takes any lots.
bool ReduceAnyInBook(FuturesState& state, FuturesHost& host, const MarginGroup& group,
                     const MarginGroupHealth& health) {
  const SortedPositions sorted(state, group);
  return std::ranges::any_of(sorted.all(), [&](const MarginGroupPosition& position) {
    return !position.stays &&
           (ReduceInBook(state, host, group, health, position).filled != 0 || host.IsBusy());
  });
}

}  // namespace

std::int64_t BandLimit(const FuturesContract& contract, bool is_buy, std::int64_t band_ppm) {
  const std::int64_t tick = PowerOfTen(8 - contract.spec.price_scale);
  const Int128 edge = static_cast<Int128>(contract.mark) *
                      (limits::kPpm + (is_buy ? band_ppm : -band_ppm)) / limits::kPpm;
  return ToAmount(is_buy ? DivideDown(edge, tick) : DivideUp(edge, tick));
}

std::int64_t ForcedLimit(const FuturesContract& contract, std::int64_t lots, std::int64_t share) {
  const std::int64_t notional = WorthOf(contract, lots, share);
  const Int128 tick = static_cast<Int128>(contract.spec.NotionalUnit()) * std::abs(lots);
  const std::int64_t band = BandLimit(contract, lots < 0, kForcedBandPpm);
  return lots > 0 ? std::max(band, ToAmount(DivideUp(notional, tick)))
                  : std::min(band, ToAmount(DivideDown(notional, tick)));
}

bool GoesToBook(const FuturesState& state, const MarginGroupHealth& health) {
  return (state.Has(Safeguard::kBookFirst) ? health.equity : AboveTakeover(state, health)) > 0;
}

LiquidationStep LiquidateMarginGroup(FuturesState& state, FuturesHost& host,
                                     const MarginGroup& group) {
  MarginGroupHealth health = HealthOf(state, group);
  if (AboveTakeover(state, health) > 0) {
    return ReduceInBook(state, host, group, health, SortedPositions(state, group).all().front());
  }
  while (GoesToBook(state, health) && ReduceAnyInBook(state, host, group, health)) {
    health = HealthOf(state, group);
    if (host.IsBusy() || AboveTakeover(state, health) > 0) {
      return {};
    }
  }
  TakeOver(state, host, group, health);
  return {};
}

}  // namespace lockstep
