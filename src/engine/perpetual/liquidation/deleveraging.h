// Auto-deleveraging (ADL): holdings of the other side are closed against that of a fund, without a
// fee, those with the best averages first.
//
// In the first pass a holding gives only so much that its scope stays healthy. If the price recovers a
// deficit, a second pass takes the rest from scopes that do not end below 0 by it. The next look of
// this second visits these.
// Cost: each pass visits at most PriceHeaps::Walk::kMaxItems holdings.
#pragma once

#include <cstdint>

#include "engine/perpetual/risk/risk_host.h"
#include "engine/perpetual/risk/risk_state.h"

namespace lockstep {

struct Deleveraged {
  std::int64_t lots = 0;
  std::uint32_t visited = 0;  // holdings, in both passes
  bool needs_looks = false;   // the second pass has closed lots
};

// Closes up to `lots` of the fund's lots. The price is the mark, moved in the fund's favour so far that
// closing all its lots would bring it `deficit`. Requires that the fund has lots.
Deleveraged Deleverage(FuturesState& state, FuturesHost& host, std::uint32_t contract,
                       std::int64_t lots, std::int64_t deficit);

// For display, from 0 to 4: in which fifth of the way from the mark to the best average of its side the
// holding's average lies. 0 without a profit.
[[nodiscard]] std::uint8_t DeleveragingRank(const FuturesState& state, std::uint32_t position);

}  // namespace lockstep
