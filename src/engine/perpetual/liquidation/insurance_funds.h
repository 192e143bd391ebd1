// How a contract's insurance fund unwinds, each second, the positions that it has taken over.
//
// The fund trades no worse than 1 % from the mark. To sell, it gives up at most its profit, plus
// the fee credit of its lots since rules 9. Before rules 8, there is no such limit.
// It may keep a position of 10 times its equity, or 5 before rules 9. The excess is deleveraged.
//
// If the last move of the mark has exhausted the fund's equity, the fund has a deficit.
// Deleveraging, and since rules 10 haircuts, recover the deficit from those who gained by that
// move. Older debt stays with the fund.
//
// RecoverDeficit and RunFund do nothing while the index is stale.
// Cost: constant if the fund has no position; otherwise that of its trades and the deleveraging.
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

// What the operator may withdraw. The fund keeps a fifth of its position's value plus the open
// interest's maintenance margin. It keeps everything while a stale index hides the risk.
[[nodiscard]] std::int64_t SurplusOfFund(const FuturesState& state, std::uint32_t contract);

// If the fund has a deficit, deleverages its whole position and takes haircuts for the rest of the
// deficit. If the result has `needs_checks`, run the margin checks and call this again.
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
