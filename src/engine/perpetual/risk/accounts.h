// What an account's owner changes besides orders: money, leverage, margin type and position mode.
//
// Each function checks first. If it refuses, nothing has changed. The engine must also refuse a new
// mode while there are orders that this state does not count: conditional ones.
// Cost: see margin.h.
#pragma once

#include <cstdint>

#include "engine/perpetual/risk/order_margin.h"
#include "engine/perpetual/risk/risk_state.h"

namespace lockstep {

// Requires amounts above 0. The account may be a fund.
void Deposit(FuturesState& state, std::uint32_t account, std::int64_t amount);
FuturesRefusal Withdraw(FuturesState& state, std::uint32_t account, std::int64_t amount);

// The new leverage must allow the notional of holding and orders (kTooLarge), and their margin must
// be available (kMarginForLeverage).
FuturesRefusal SetLeverage(FuturesState& state, std::uint32_t account, std::uint32_t contract,
                           std::int32_t leverage);
// Only without holdings and orders in the contract.
FuturesRefusal SetMarginType(FuturesState& state, std::uint32_t account, std::uint32_t contract,
                             bool is_isolated);
// One-way or hedge mode, for all contracts; only without holdings and orders.
FuturesRefusal SetPositionMode(FuturesState& state, std::uint32_t account, bool is_hedged);

// Moves money from the wallet to an isolated holding, as far as it is available; or back (below 0),
// as far as the holding does not need it for its initial margin and its loss. Since rules 8, the
// scope that gives must also stay healthy.
FuturesRefusal MoveMargin(FuturesState& state, std::uint32_t account, std::uint32_t contract,
                          HoldingSide side, std::int64_t amount);

}  // namespace lockstep
