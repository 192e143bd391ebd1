// How a contract's insurance fund unwinds, each second, the positions that it has taken over.
//
// The fund trades no worse than 1 % from the mark. It gives up at most its profit and, since rules 9,
// the fee credit of its lots; before rules 8, anything.
// It may keep a position of 10 times its equity, or 5 before rules 9. The excess is deleveraged.
//
// If the last move of the mark has exhausted the fund's equity, the fund has a deficit.
// Deleveraging, and since rules 10 haircuts, recover the deficit from those who gained by that move.
// Older debt stays with the fund.
//
// RecoverDeficit and RunFund do nothing while the index is stale.
// Cost: constant if the fund has no position; otherwise the cost of its trades and the
// deleveraging.
#pragma once

#include <cstdint>

#include "engine/perpetual/liquidation/deleveraging.h"
#include "engine/perpetual/risk/risk_host.h"
#include "engine/perpetual/risk/risk_state.h"

namespace lockstep {

[[nodiscard]] std::int64_t EquityOfFund(const FuturesState& state, std::uint32_t contract);
// What the fund owes. Unrealised profit repays no debt, because the next move can take it back.
[[nodiscard]] std::int64_t DebtOfFund(const FuturesState& state, std::uint32_t contract);

// What the fund itself has gained by trades that the mark has yet to confirm.
[[nodiscard]] std::int64_t HeldGainOfFund(const FuturesState& state, std::uint32_t contract);

// The lots that the fund holds beyond what its equity allows.
[[nodiscard]] std::int64_t ExcessOfFund(const FuturesState& state, std::uint32_t contract);

// What the operator may take out of the fund. The fund keeps a fifth of its position's value and the
// maintenance margin of the open interest, and all of its balance while a stale index hides the risk.
[[nodiscard]] std::int64_t SurplusOfFund(const FuturesState& state, std::uint32_t contract);

// Deleverages the whole position of an insurance fund that has a deficit, and takes haircuts for what
// that leaves. Call it again after the margin checks that it asks for.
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
