// Finds the scopes that must be liquidated, without a scan of accounts.
//
// The engine calls BeginMarginChecks once each engine second, after index, mark and funding. Then it calls
// CheckMargins once for each log entry, until it returns true; then RunFund for each contract, and
// EndSecond. A scope has at most one forced order a second. Before the first one its orders are
// cancelled. It is in liquidation until a look finds it healthy; meanwhile its orders are refused.
//
// A look visits the scopes whose alarms the marks have reached, then those that have changed since
// the last second. A scope waits while all its holdings are frozen; before rules 8, while any is.
//
// Since rules 8, forced orders come last: first the funds take over all scopes that are due, and
// recover their deficits. Otherwise a winner could get out before deleveraging reaches it.
//
// A look that finds the equity of a healthy scope at or below 5/4 of its maintenance margin calls for
// margin, unless the look before has found the same.
#pragma once

#include <cstdint>

#include "engine/perpetual/risk/risk_host.h"
#include "engine/perpetual/risk/risk_state.h"

namespace lockstep {

struct MarginCheckRules {
  // How many steps of liquidations one call of CheckMargins takes at most. It looks at four times as
  // many scopes: a look costs less than a microsecond for an account with a few holdings, and a step
  // moves orders.
  std::uint32_t max_steps = 64;
  bool calls_margin = true;
};

void BeginMarginChecks(FuturesState& state);
// True: nothing is left for this second.
// Cost: if there is nothing to do, constant for each contract.
bool CheckMargins(FuturesState& state, FuturesHost& host, const MarginCheckRules& rules = {});
void EndSecond(FuturesState& state);

// Rules 8 begin. The marks become the settled marks, debts are noted, and all scopes are looked at.
void BeginSafeguards(FuturesState& state);

}  // namespace lockstep
