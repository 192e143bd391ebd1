// Prefetches what an order or a margin check reads of an account. Changes no state.
//
// Each step follows one more reference, so run a step for several accounts before the next step.
// The steps cover the account's newest contract account, which for most accounts is the only one.
//
// GCC drops a call to a function that only prefetches, so these functions must be inlined.
#pragma once

#include <cstdint>

#include "engine/perpetual/risk/risk_records.h"
#include "engine/perpetual/risk/risk_state.h"

namespace lockstep {

// Step 1.
[[gnu::always_inline]] inline void PrefetchWallet(const FuturesState& state,
                                                  std::uint32_t account) {
  __builtin_prefetch(&state.Account(account), 1);
  state.check_queue.Prefetch(account);
}

// Step 2. Returns the slot of the first position.
[[gnu::always_inline]] inline std::uint32_t PrefetchPositions(const FuturesState& state,
                                                              std::uint32_t account) {
  const std::uint32_t slot = state.Account(account).first_contract_account;
  const auto* const bytes = reinterpret_cast<const char*>(&state.ContractAccountAt(slot));
  static_assert(sizeof(ContractAccount) == 192);
  __builtin_prefetch(bytes, 1);
  __builtin_prefetch(bytes + 64, 1);
  __builtin_prefetch(bytes + 128, 1);
  return 2 * slot;
}

// Step 3, before a trade. Requires PriceHeaps::PrefetchIndex in step 2.
[[gnu::always_inline]] inline void PrefetchEntryPrice(const FuturesState& state,
                                                      std::uint32_t account) {
  const std::uint32_t position = 2 * state.Account(account).first_contract_account;
  state.averages.PrefetchEntry(
      AverageHeap(state.ContractAccountOf(position).contract, state.PositionAt(position).lots < 0),
      position);
}

// Step 3, before a margin check. Requires PriceHeaps::PrefetchIndex in step 2.
[[gnu::always_inline]] inline void PrefetchThresholds(const FuturesState& state,
                                                      std::uint32_t account) {
  const std::uint32_t position = 2 * state.Account(account).first_contract_account;
  const std::uint32_t contract = state.ContractAccountOf(position).contract;
  state.lows.PrefetchWithNeighbours(contract, position);
  state.highs.PrefetchWithNeighbours(contract, position);
}

}  // namespace lockstep
