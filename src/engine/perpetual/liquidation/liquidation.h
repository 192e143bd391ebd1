// One step of the liquidation of a scope, whose equity is not above its maintenance margin.
//
// With enough equity, the fewest lots of the holding with the largest margin are traded, so that the
// equity is again 5/4 of the maintenance margin. The price is no worse than 1 % from the mark, nor
// than the bankruptcy price, at which the equity would be used up. The contract's fund gets a fee,
// never so much that a takeover would follow.
//
// Otherwise the funds take the holdings over at their bankruptcy prices (takeover.h).
#pragma once

#include <cstdint>

#include "engine/perpetual/risk/risk_host.h"
#include "engine/perpetual/risk/risk_state.h"

namespace lockstep {

// The worst price of a forced order, from the mark.
inline constexpr std::int64_t kForcedBandPpm = 10'000;

struct LiquidationStep {
  std::uint32_t contract;  // 0: the funds took the scope over, and the rest is 0
  std::int64_t wanted;     // lots
  std::int64_t limit_ticks;
  std::int64_t filled;
  std::int64_t notional;
  std::int64_t fee;
};

// Requires a scope that is not healthy, and whose orders are cancelled. Since rules 8, holdings in
// frozen contracts stay, and the scope must have another one.
LiquidationStep LiquidateMarginGroup(FuturesState& state, FuturesHost& host,
                                     const MarginGroup& scope);

// The price so far from the mark, in ticks, rounded toward the mark.
[[nodiscard]] std::int64_t BandLimit(const FuturesContract& contract, bool is_buy,
                                     std::int64_t band_ppm);
// The worst price of a forced order that closes these lots and gives away at most `share`, in ticks.
[[nodiscard]] std::int64_t ForcedLimit(const FuturesContract& contract, std::int64_t lots,
                                       std::int64_t share);

}  // namespace lockstep
