#include "engine/perpetual/risk/held_gains.h"

#include <cstdlib>
#include <optional>

#include "engine/perpetual/risk/funding.h"

namespace lockstep {
namespace {

// As long as a feed's price stays live.
constexpr std::uint8_t kCarryingSettlements = 10;

std::int64_t MarkGainOf(const FuturesState& state, const PositionId& id) {
  const FuturesContract& contract = state.Contract(id.contract);
  return contract.mark == contract.settled_mark
             ? 0
             : GainOf(contract, state.PositionAt(SlotOf(state, id)));
}

}  // namespace

UnsettledGain UnsettledGainOf(const FuturesState& state, const PositionId& id) {
  const UnsettledTrades::Row& row = state.unsettled[state.unsettled.Find(id)];
  return {.recent = ToAmount(Int128{row.gain} + MarkGainOf(state, id)), .carried = row.carried};
}

std::int64_t HeldForIsolated(const FuturesContract& contract, std::int64_t traded,
                             std::int64_t lots, Int128 margin) {
  if (traded <= 0) {
    return 0;
  }
  const Int128 spare = margin + contract.spec.Value(lots, contract.settled_mark) -
                       contract.spec.Maintenance(contract.spec.Value(lots, contract.mark));
  return ToAmount(std::clamp<Int128>(traded - spare, 0, traded));
}

std::int64_t HeldForRow(const FuturesState& state, const UnsettledTrades::Row& row) {
  const std::int64_t traded = HeldOfTrades(row);
  if (row.is_isolated) {
    const FuturesContract& contract = state.Contract(row.contract);
    const Position& position = state.PositionAt(SlotOf(state, row.id()));
    return HeldForIsolated(
        contract, traded, position.lots,
        Int128{position.isolated} - position.cost - FundingDue(contract, position));
  }
  const std::int64_t moved = MarkGainOf(state, row.id());
  return ToAmount(std::max<Int128>(0, Int128{traded} + moved) - std::max<std::int64_t>(0, moved));
}

std::int64_t HeldGains(const FuturesState& state, const MarginGroup& group,
                       const MarginGroupHealth& health) {
  if (!state.Has(Safeguard::kHeldGains)) {
    return 0;
  }
  Int128 held = health.mark_gains;
  if (group.contract == 0) {
    state.unsettled.ForEachOf(
        group.account, [&](const UnsettledTrades::Row& row) { held += HeldForRow(state, row); });
  }
  return ToAmount(held);
}

// A nearer trade needs no protection: a bankrupt position's own margin covers that much of a move.
// The carry spreads to each counterparty, or a holder could pass its gain on in many near trades.
void CarryIfEarly(FuturesState& state, std::uint32_t maker_row, std::uint32_t taker_row,
                  std::int64_t lots, std::int64_t notional) {
  UnsettledTrades& trades = state.unsettled;
  const FuturesContract& contract = state.Contract(trades[maker_row].contract);
  const std::int64_t value = contract.spec.Value(std::abs(lots), contract.mark);
  const std::int64_t gain = lots > 0 ? value - notional : notional - value;
  const std::uint8_t settlements =
      Int128{std::abs(gain)} * limits::kPpm > Int128{value} * contract.spec.tiers[0].rate_ppm
          ? kCarryingSettlements
          : std::max(trades[maker_row].settlements, trades[taker_row].settlements);
  if (settlements != 0) {
    trades.AddEarly(maker_row, gain, settlements);
    trades.AddEarly(taker_row, -gain, settlements);
  }
}

void SettleTrades(FuturesState& state) {
  state.unsettled.Settle([&](const UnsettledTrades::Row& row) -> std::optional<std::int64_t> {
    if (state.Contract(row.contract).is_stale) {
      return std::nullopt;
    }
    if (row.settlements == 0) {
      return 0;
    }
    // The mark's move toward the price of the trades has settled that much of them.
    const Int128 early = Int128{row.early} + row.carried;
    return ToAmount(std::clamp<Int128>(Int128{row.gain} + row.carried + MarkGainOf(state, row.id()),
                                       std::min<Int128>(0, early), std::max<Int128>(0, early)));
  });
}

}  // namespace lockstep
