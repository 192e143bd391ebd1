// One step in the liquidation of a margin group whose equity is at or below its maintenance margin.
//
// With enough equity, a forced order reduces the position with the largest margin. It trades the
// fewest lots that restore the equity to 5/4 of the maintenance margin. Its limit is no worse than
// 1 % from the mark, and no worse than the bankruptcy price. The insurance fund gets a fee, but
// never so much that a takeover would follow.
//
// Otherwise the insurance funds take over the positions at their bankruptcy prices (takeover.h).
// Since rules 9, a group with any equity first gets as many forced orders as the books fill.
#pragma once

#include <cstdint>

#include "engine/perpetual/risk/margin.h"
#include "engine/perpetual/risk/risk_host.h"
#include "engine/perpetual/risk/risk_state.h"

namespace lockstep {

// The max distance of a forced order's limit from the mark.
inline constexpr std::int64_t kForcedBandPpm = 10'000;

struct LiquidationStep {
  std::uint32_t contract;  // 0 at the takeover level; the other fields are then 0 too
  std::int64_t wanted;     // lots
  std::int64_t limit_ticks;
  std::int64_t filled;
  std::int64_t notional;
  std::int64_t fee;
};

// Whether the step of an unhealthy margin group begins with a forced order.
[[nodiscard]] bool GoesToBook(const FuturesState& state, const MarginGroupHealth& health);
// Requires an unhealthy margin group whose orders are cancelled. Since rules 8, frozen positions
// stay, and the group must have a position that is not frozen.
LiquidationStep LiquidateMarginGroup(FuturesState& state, FuturesHost& host,
                                     const MarginGroup& group);

// The price `band_ppm` away from the mark, in ticks, rounded toward the mark.
[[nodiscard]] std::int64_t BandLimit(const FuturesContract& contract, bool is_buy,
                                     std::int64_t band_ppm);
// The limit, in ticks, of a forced order that closes these lots and loses at most `share`.
[[nodiscard]] std::int64_t ForcedLimit(const FuturesContract& contract, std::int64_t lots,
                                       std::int64_t share);

}  // namespace lockstep
