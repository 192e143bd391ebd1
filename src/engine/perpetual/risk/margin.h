// The margin of holdings and open orders at the present marks.
//
// All results count funding that is owed but not booked yet. Initial margins are rounded up.
// Cost: of a scope or an account, its number of stakes, which is at most FuturesState::kMaxPositions.
#pragma once

#include <cstdint>
#include <cstdlib>

#include "engine/perpetual/risk/risk_state.h"
#include "engine/config/safeguards.h"

namespace lockstep {

// The scope must be liquidated if its equity is not above its maintenance margin.
struct MarginGroupHealth {
  std::int64_t equity;       // its money and the profit of its holdings
  std::int64_t maintenance;  // 0 without holdings
  std::uint32_t positions;
  std::uint32_t frozen = 0;        // how many of them are in a contract whose index is stale
  std::int64_t frozen_margin = 0;  // what those need besides, before the scope may take more risk

  [[nodiscard]] bool IsHealthy() const { return positions == 0 || equity > maintenance; }
};
[[nodiscard]] MarginGroupHealth HealthOf(const FuturesState& state, const MarginGroup& scope);
// What the account's cross holdings in all other contracts add to the health of its cross scope.
[[nodiscard]] MarginGroupHealth HealthElsewhere(const FuturesState& state, std::uint32_t account,
                                                std::uint32_t contract);

// Of a holding with this value. Nobody knows how far the price has moved behind a frozen mark, so a
// move of 20 % is covered.
[[nodiscard]] inline std::int64_t FrozenMargin(Safeguards safeguards,
                                               const FuturesContract& contract,
                                               std::int64_t value) {
  return contract.is_stale && safeguards.Has(Safeguard::kFrozenMargin) ? std::abs(value) / 5 : 0;
}
// The most money that the safeguards let leave the scope; may be below 0.
[[nodiscard]] std::int64_t SpareEquity(const FuturesState& state, const MarginGroup& scope);
// How many open orders the account may have in all contracts together, since rules 8.
[[nodiscard]] std::int64_t OrderAllowance(const FuturesState& state, std::uint32_t account);

// Calls visit(slot) for each holding with lots in the scope. No stake may be freed meanwhile.
template <class Visit>
void ForEachPosition(const FuturesState& state, const MarginGroup& scope, Visit&& visit) {
  if (scope.contract != 0) {
    const std::uint32_t position = state.FindPosition(scope.account, scope.contract, scope.side);
    if (position != 0 && state.PositionAt(position).lots != 0) {
      visit(position);
    }
    return;
  }
  for (std::uint32_t contract_account = state.Account(scope.account).first_contract_account;
       contract_account != 0; contract_account = state.ContractAccountAt(contract_account).next) {
    for (std::uint32_t position = 2 * contract_account; position < 2 * contract_account + 2;
         ++position) {
      if (!state.ContractAccountAt(contract_account).is_isolated &&
          state.PositionAt(position).lots != 0) {
        visit(position);
      }
    }
  }
}

// Profit that is not realised.
[[nodiscard]] std::int64_t ProfitOf(const FuturesContract& contract, const Position& position);

// What the holding has gained since the settled mark; below 0: lost.
[[nodiscard]] std::int64_t GainOf(const FuturesContract& contract, const Position& position);

// The initial margin of a holding and of the orders that may open or increase it:
// max(|value + buys|, |value - sells|) / leverage.
[[nodiscard]] std::int64_t InitialMargin(std::int64_t value, std::int64_t buys, std::int64_t sells,
                                         std::int32_t leverage);
// That of a holding without its orders.
[[nodiscard]] std::int64_t PositionMargin(const FuturesState& state, std::uint32_t position);
// The part of the open orders.
[[nodiscard]] std::int64_t OrderMargin(const FuturesState& state, std::uint32_t position);

// Of all holdings of the account, as they are booked.
[[nodiscard]] std::int64_t IsolatedMargins(const FuturesState& state, std::uint32_t account);
// What the account may use for new orders; may be below 0.
[[nodiscard]] std::int64_t Available(const FuturesState& state, std::uint32_t account);
// What may leave the account. Profit that is not realised stays in it.
[[nodiscard]] std::int64_t Withdrawable(const FuturesState& state, std::uint32_t account);

// For display: the nearest mark at which equity = maintenance margin while no other mark moves; 0:
// there is none.
[[nodiscard]] std::int64_t LiquidationPrice(const FuturesState& state, std::uint32_t position);

}  // namespace lockstep
