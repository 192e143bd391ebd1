// What the fund of a contract does each second with the holdings that it has taken over.
//
// It sells them, no worse than 1 % from the mark. It may keep 5 times its equity. What is beyond
// this is deleveraged: closed against holdings of the other side, those with the best averages
// first, at the mark and without a fee. If the fund has no equity left, the price is the one that
// brings it to 0.
//
// Holdings give in groups of 64, each in proportion to its size, but not so much that their scope
// would have to be liquidated. What nobody can take stays with the fund, and is tried again.
#pragma once

#include <cstdint>

#include "engine/perpetual/futures_host.h"
#include "engine/perpetual/futures_state.h"

namespace lockstep {

struct FundStep {
  std::int64_t filled;  // lots
  std::int64_t notional;
  std::int64_t deleveraged;
  std::int64_t kept;
};

// Does nothing while the index is stale. The engine calls it for each contract once a second, after
// the liquidations.
// Cost: constant if the fund holds nothing; else that of its trades, and of at most 1,024 holdings.
FundStep RunFund(FuturesState& state, FuturesHost& host, std::uint32_t contract);

// For display, from 0 to 4: in which fifth of the way from the mark to the best average of its side the
// holding's average lies. 0 without a profit.
[[nodiscard]] std::uint8_t DeleveragingRank(const FuturesState& state, std::uint32_t holding);

}  // namespace lockstep
