// Finds the margin groups that must be liquidated, without scanning all accounts.
//
// The engine calls BeginMarginChecks once per engine second, after index, mark and funding. It then
// calls CheckMargins at each log entry until that returns true, then RunFund for each contract, and
// finally EndSecond. A margin group gets at most one liquidation step a second, and its orders are
// cancelled before the first. Its new orders are rejected until a margin check finds it healthy.
//
// Groups whose risk thresholds were crossed are checked first, then groups that have changed since
// the last second. A group waits while all its positions are frozen; before rules 8, while any is.
//
// Since rules 8, forced orders come last: the insurance funds first take over the bankrupt groups
// and recover their deficits. Otherwise a winner could exit before deleveraging reaches it.
//
// A healthy group gets a margin call if its equity is at or below 5/4 of its maintenance margin,
// unless the previous check found the same.
#pragma once

#include <cstdint>

#include "engine/perpetual/risk/risk_host.h"
#include "engine/perpetual/risk/risk_state.h"

namespace lockstep {

struct MarginCheckRules {
  // The max number of liquidation steps per call of CheckMargins. A call checks up to four times as
  // many margin groups: a check takes under a microsecond for an account with a few positions,
  // whereas a step touches the book.
  std::uint32_t max_steps = 64;
  bool calls_margin = true;
};

void BeginMarginChecks(FuturesState& state);
// Returns true if nothing is left for this second.
// Cost: constant per contract if there is nothing to do.
bool CheckMargins(FuturesState& state, FuturesHost& host, const MarginCheckRules& rules = {});
void EndSecond(FuturesState& state);

// Activates rules 8: marks become the settled marks, the insurance funds' debts are recorded, and
// all margin groups are rechecked.
void BeginSafeguards(FuturesState& state);
// Activates rules 10: the insurance funds lose the fee credit that they have never received.
void EndUnpaidCredit(FuturesState& state);

}  // namespace lockstep
