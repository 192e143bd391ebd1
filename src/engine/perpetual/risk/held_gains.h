// The gains that a position has made since the settled mark, by the mark's move and by its trades.
//
// One position's gain is others' loss, and some of them may be bankrupt. So a gain is held until
// the mark has settled: it cannot leave the futures wallet, and it pays for no trade. Until then,
// an insurance fund can take it back (liquidation/haircuts.h).
//
// The market can be ahead of the feeds. A trade far from the mark is therefore *early*: its gain is
// *carried*, and stays unsettled for several seconds or until the mark reaches the trade's price.
// Cost: linear in the account's rows in UnsettledTrades.
#pragma once

#include <algorithm>
#include <cstdint>

#include "engine/perpetual/risk/margin.h"
#include "engine/perpetual/risk/risk_state.h"
#include "engine/perpetual/risk/unsettled_trades.h"

namespace lockstep {

[[nodiscard]] inline PositionId IdOf(const FuturesState& state, std::uint32_t position) {
  const ContractAccount& owner = state.ContractAccountOf(position);
  return {.account = owner.account, .contract = owner.contract, .is_short = position % 2 == 1};
}
// The position's slot. For a position without lots, this is 0 or the slot of an empty position.
[[nodiscard]] inline std::uint32_t SlotOf(const FuturesState& state, const PositionId& id) {
  return state.FindPosition(id.account, id.contract,
                            id.is_short ? PositionSide::kShort : PositionSide::kBoth);
}

// What a fill gains against the settled mark. `lots` are negative for a sell.
[[nodiscard]] inline std::int64_t GainOfFill(const FuturesContract& contract, std::int64_t held,
                                             std::int64_t lots, std::int64_t notional) {
  return ToAmount(Int128{contract.spec.Value(held + lots, contract.settled_mark)} -
                  contract.spec.Value(held, contract.settled_mark) -
                  (lots > 0 ? notional : -notional));
}

struct UnsettledGain {
  std::int64_t recent;   // since the settled mark
  std::int64_t carried;  // UnsettledTrades::Row::carried

  [[nodiscard]] std::int64_t total() const { return recent + carried; }
};
[[nodiscard]] UnsettledGain UnsettledGainOf(const FuturesState& state, const PositionId& id);

// The held gain of a row's trades. A carried loss does not reduce it.
[[nodiscard]] inline std::int64_t HeldOfTrades(const UnsettledTrades::Row& row) {
  return ToAmount(Int128{row.gain} + std::max<std::int64_t>(0, row.carried));
}
// What the wallet holds for an isolated position: the part of `traded` (HeldOfTrades) that the
// position cannot pay. `margin` is its isolated margin, less its cost and the funding that it owes.
[[nodiscard]] std::int64_t HeldForIsolated(const FuturesContract& contract, std::int64_t traded,
                                           std::int64_t lots, Int128 margin);
// What the row adds to MarginGroupHealth::mark_gains of the cross margin group. May be negative.
[[nodiscard]] std::int64_t HeldForRow(const FuturesState& state, const UnsettledTrades::Row& row);
// The part of the margin group's equity that is held.
[[nodiscard]] std::int64_t HeldGains(const FuturesState& state, const MarginGroup& group,
                                     const MarginGroupHealth& health);

// Carries a trade's gain if the trade is early, or either row still carries one. Call it after
// adding both sides to these rows. `lots` are the maker's, and negative for a sell.
void CarryIfEarly(FuturesState& state, std::uint32_t maker_row, std::uint32_t taker_row,
                  std::int64_t lots, std::int64_t notional);
// Runs just before the marks of the contracts that are not frozen become their settled marks.
void SettleTrades(FuturesState& state);

}  // namespace lockstep
