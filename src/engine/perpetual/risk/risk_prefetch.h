// Prefetches what an order or a margin check reads of an account. Changes no state.
//
// Each step follows one more reference, so run a step for several accounts before the next step.
// The steps cover the account's newest contract account, which for most accounts is the only one.
#pragma once

#include <cstdint>

#include "engine/memory/prefetch.h"
#include "engine/perpetual/risk/risk_records.h"
#include "engine/perpetual/risk/risk_state.h"

namespace lockstep {

// Step 1.
inline void PrefetchWallet(const FuturesState& state, std::uint32_t account) {
  PrefetchLine(&state.Account(account));
  state.check_queue.Prefetch(account);
  state.unsettled.PrefetchIndex(account);
}

// Step 2. Returns the slot of the first position.
inline std::uint32_t PrefetchContractAccount(const FuturesState& state, std::uint32_t slot) {
  const auto* const bytes = reinterpret_cast<const char*>(&state.ContractAccountAt(slot));
  static_assert(sizeof(ContractAccount) == 192);
  PrefetchLine(bytes);
  PrefetchLine(bytes + 64);
  PrefetchLine(bytes + 128);
  return 2 * slot;
}
inline std::uint32_t PrefetchPositions(const FuturesState& state, std::uint32_t account) {
  state.unsettled.PrefetchRow(account);
  return PrefetchContractAccount(state, state.Account(account).first_contract_account);
}

// Step 3, before a trade. Requires PriceHeaps::PrefetchIndex in step 2.
inline void PrefetchEntryPrice(const FuturesState& state, std::uint32_t account) {
  const std::uint32_t position = 2 * state.Account(account).first_contract_account;
  state.averages.PrefetchEntry(
      AverageHeap(state.ContractAccountOf(position).contract, state.PositionAt(position).lots < 0),
      position);
}

// Step 3, before a margin check. Requires PriceHeaps::PrefetchIndex in step 2.
inline void PrefetchThresholds(const FuturesState& state, std::uint32_t account) {
  const std::uint32_t position = 2 * state.Account(account).first_contract_account;
  const std::uint32_t contract = state.ContractAccountOf(position).contract;
  state.lows.PrefetchWithNeighbours(contract, position);
  state.highs.PrefetchWithNeighbours(contract, position);
}

}  // namespace lockstep
