// What the fund of a contract does each second with the holdings that it has taken over.
//
// It sells them, no worse than 1 % from the mark; since rules 8 it gives away its profit at most. It
// may keep 5 times its equity. What is beyond this is deleveraged (deleveraging.h).
//
// A fund whose equity the last move of the mark has used up has a deficit, which deleveraging takes
// back from those who have gained by that move. An older debt stays with the fund.
//
// Both functions do nothing while the index is stale.
// Cost: constant if the fund holds nothing; else that of its trades and of the deleveraging.
#pragma once

#include <cstdint>

#include "engine/perpetual/liquidation/deleveraging.h"
#include "engine/perpetual/risk/risk_host.h"
#include "engine/perpetual/risk/risk_state.h"

namespace lockstep {

[[nodiscard]] std::int64_t EquityOfFund(const FuturesState& state, std::uint32_t contract);
// What the fund owes. Unrealised profit repays no debt, because the next move can take it back.
[[nodiscard]] std::int64_t DebtOfFund(const FuturesState& state, std::uint32_t contract);

// Deleverages all lots of a fund that has a deficit.
Deleveraged RecoverDeficit(FuturesState& state, FuturesHost& host, std::uint32_t contract);

struct FundStep {
  std::int64_t filled;  // lots
  std::int64_t notional;
  std::int64_t deleveraged;
  std::int64_t kept;
};

// The engine calls it for each contract once a second, after the liquidations.
FundStep RunFund(FuturesState& state, FuturesHost& host, std::uint32_t contract);

}  // namespace lockstep
