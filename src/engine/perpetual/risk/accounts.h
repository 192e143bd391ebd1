// Account operations other than orders: transfers, leverage, margin type and position mode.
//
// Each function validates first, so a rejection changes nothing. This state does not count
// conditional orders: the engine itself must reject a mode change while any exist.
// Cost: see margin.h.
#pragma once

#include <cstdint>

#include "engine/perpetual/risk/order_margin.h"
#include "engine/perpetual/risk/risk_state.h"

namespace lockstep {

// Both require an amount above 0. The account may be an insurance fund.
void Deposit(FuturesState& state, std::uint32_t account, std::int64_t amount);
FuturesRejection Withdraw(FuturesState& state, std::uint32_t account, std::int64_t amount);

// The new leverage must allow the notional of the position and its orders (else kTooLarge), and
// their margin must be available (else kMarginForLeverage).
FuturesRejection SetLeverage(FuturesState& state, std::uint32_t account, std::uint32_t contract,
                             std::int32_t leverage);
// Allowed only while the account has no positions or orders in the contract.
FuturesRejection SetMarginType(FuturesState& state, std::uint32_t account, std::uint32_t contract,
                               bool is_isolated);
// Sets one-way or hedge mode for all contracts. Allowed only without positions or orders.
FuturesRejection SetPositionMode(FuturesState& state, std::uint32_t account, bool is_hedged);

// Transfers available balance from the wallet to an isolated position. A negative amount transfers
// margin back, but the position keeps enough for its initial margin and its loss. Since rules 8,
// the source margin group must also stay healthy.
FuturesRejection MoveMargin(FuturesState& state, std::uint32_t account, std::uint32_t contract,
                            PositionSide side, std::int64_t amount);

}  // namespace lockstep
