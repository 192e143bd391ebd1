#include "engine/perpetual/liquidation/takeover.h"

#include <algorithm>
#include <cstdlib>
#include <tuple>

#include "engine/perpetual/liquidation/haircuts.h"
#include "engine/perpetual/risk/held_gains.h"
#include "engine/perpetual/risk/trade_settlement.h"

namespace lockstep {
namespace {

// One amount for each position, in the order of SortedPositions.
using Amounts = std::array<std::int64_t, FuturesState::kMaxPositions>;

// Adds parts of `amount` to the shares, in proportion to the weights. The parts add up exactly.
void Spread(Int128 amount, std::span<const std::int64_t> weights, Amounts& shares) {
  Int128 left = 0;
  for (const std::int64_t weight : weights) {
    left += weight;
  }
  for (std::size_t i = 0; i < weights.size() && left != 0; ++i) {
    const Int128 part = amount * weights[i] / left;
    shares[i] = ToAmount(shares[i] + part);
    amount -= part;
    left -= weights[i];
  }
}

Amounts SharesByMargin(std::span<const MarginGroupPosition> positions,
                       const MarginGroupHealth& health) {
  Amounts shares{};
  std::int64_t left = health.equity;
  for (std::size_t i = 0; i < positions.size(); ++i) {
    shares[i] = i + 1 == positions.size() ? left : ShareOf(health, positions[i].maintenance);
    left -= shares[i];
  }
  return shares;
}

// What passes to the fund with a position.
enum class OwnPnl : std::uint8_t {
  kHeld,    // its held gain, or the loss that both its mark and its trades show
  kMarked,  // its PnL from the mark's move; the only one before rules 10
  kRecent   // that and the PnL of its trades
};

std::int64_t PnlOf(const FuturesState& state, std::uint32_t position, OwnPnl kind) {
  const PositionId id = IdOf(state, position);
  const std::int64_t moved = GainOf(state.Contract(id.contract), state.PositionAt(position));
  const UnsettledGain gain = UnsettledGainOf(state, id);
  return kind == OwnPnl::kHeld
             ? std::max({gain.recent, gain.total(), std::min<std::int64_t>(0, moved)})
         : kind == OwnPnl::kMarked ? moved
                                   : gain.recent;
}

// The equity that is left after each position's own PnL.
std::int64_t CoverOf(const FuturesState& state, std::span<const MarginGroupPosition> positions,
                     Int128 equity, OwnPnl kind) {
  for (const MarginGroupPosition& position : positions) {
    equity -= PnlOf(state, position.position, kind);
  }
  return ToAmount(equity);
}

// A liquidation may have spent a held gain. And if a halt has joined two moves of the mark, only the
// trades show the loss of a position that opened in between.
OwnPnl CoveredPnlOf(const FuturesState& state, std::span<const MarginGroupPosition> positions,
                    std::int64_t equity) {
  if (!state.Has(Safeguard::kHaircuts)) {
    return OwnPnl::kMarked;
  }
  for (const OwnPnl kind : {OwnPnl::kHeld, OwnPnl::kMarked}) {
    if (CoverOf(state, positions, equity, kind) >= 0) {
      return kind;
    }
  }
  return OwnPnl::kRecent;
}

// Each position keeps its own PnL since the settled marks. The group's equity at those marks covers
// the losses first.
Amounts SettledShares(const FuturesState& state, std::span<const MarginGroupPosition> positions,
                      const MarginGroupHealth& health) {
  Amounts shares{};
  Amounts losses{};
  Amounts margins{};
  const OwnPnl kind = CoveredPnlOf(state, positions, health.equity);
  Int128 before = health.equity;
  Int128 lost = 0;
  for (std::size_t i = 0; i < positions.size(); ++i) {
    shares[i] = PnlOf(state, positions[i].position, kind);
    losses[i] = std::max<std::int64_t>(0, -shares[i]);
    margins[i] = std::max<std::int64_t>(1, positions[i].maintenance);
    before -= shares[i];
    lost += losses[i];
  }
  if (before < 0) {
    shares = {};
    Spread(health.equity, std::span(margins).first(positions.size()), shares);
    return shares;
  }
  const Int128 cover = std::min(before, lost);
  Spread(cover, std::span(losses).first(positions.size()), shares);
  Spread(before - cover, std::span(margins).first(positions.size()), shares);
  return shares;
}

}  // namespace

SortedPositions::SortedPositions(const FuturesState& state, const MarginGroup& group) {
  ForEachPosition(state, group, [&](std::uint32_t position) {
    const Position& record = state.PositionAt(position);
    const FuturesContract& contract = state.Contract(state.ContractAccountOf(position).contract);
    LOCKSTEP_ASSERT(count_ < positions_.size());
    positions_[count_++] = {
        .position = position,
        .stays = contract.is_stale && state.Has(Safeguard::kLiveLiquidation),
        .maintenance = contract.spec.Maintenance(contract.spec.Value(record.lots, contract.mark)),
        .number = record.number};
  });
  std::ranges::sort(std::span(positions_).first(count_), {}, [](const MarginGroupPosition& entry) {
    return std::tuple(entry.stays, -entry.maintenance, entry.number);
  });
}

std::int64_t AboveTakeover(const FuturesState& state, const MarginGroupHealth& health) {
  return state.Has(Safeguard::kEarlyTakeover)
             ? ToAmount(health.equity - DivideUp(Int128{health.maintenance} * 3, 4))
             : health.equity;
}

std::int64_t ShareOf(const MarginGroupHealth& health, std::int64_t maintenance) {
  return static_cast<std::int64_t>(static_cast<Int128>(health.equity) * maintenance /
                                   std::max<std::int64_t>(1, health.maintenance));
}

std::int64_t WorthOf(const FuturesContract& contract, std::int64_t lots, std::int64_t share) {
  return std::abs(contract.spec.Value(lots, contract.mark)) - (lots > 0 ? share : -share);
}

void TakeOver(FuturesState& state, FuturesHost& host, const MarginGroup& group,
              MarginGroupHealth health) {
  const SortedPositions sorted(state, group);
  const std::span<const MarginGroupPosition> positions = sorted.all();
  if (positions.empty() || positions.front().stays) {
    return;
  }
  if (group.contract == 0 && state.Has(Safeguard::kHaircuts)) {
    // Otherwise a gain that one contract's fund may need would cover a loss in another contract.
    health.equity -= SurrenderGains(state, host, group.account,
                                    CoverOf(state, positions, health.equity, OwnPnl::kHeld));
  }
  const Amounts shares = state.Has(Safeguard::kSettledShares)
                             ? SettledShares(state, positions, health)
                             : SharesByMargin(positions, health);
  for (std::size_t i = 0; i < positions.size() && !positions[i].stays; ++i) {
    const std::uint32_t position = positions[i].position;
    const std::int64_t lots = state.PositionAt(position).lots;
    const FuturesContract& contract = state.Contract(state.ContractAccountOf(position).contract);
    CloseAgainstFund(state, host, position,
                     {.change = PositionChangeReason::kTakeover,
                      .lots = std::abs(lots),
                      .notional = WorthOf(contract, lots, shares[i])});
  }
}

}  // namespace lockstep
