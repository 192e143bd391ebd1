// A contract's lifecycle: listing, changes to its spec and its mark, and delisting.
//
// Delisting starts with 30 minutes in which orders may only reduce (BeginReducing). Then the engine
// sets the final mark, cancels the contract's orders and calls BeginClosing. Each position is
// closed at that mark without a fee, in opening order. A long's proceeds round down, a short's
// payment rounds up, and the insurance fund gets the difference. A bankrupt margin group is taken
// over first (takeover.h).
#pragma once

#include <cstddef>
#include <cstdint>

#include "engine/perpetual/risk/contract_spec.h"
#include "engine/perpetual/risk/risk_host.h"
#include "engine/perpetual/risk/risk_state.h"

namespace lockstep {

// Requires an unused number, a valid spec and a mark above 0. Creates the contract's insurance
// fund. The index is stale until SetStale says otherwise.
void OpenContract(FuturesState& state, std::uint32_t contract, const ContractSpec& spec,
                  std::int64_t mark);

// Requires a valid spec with unchanged scales. ContinueFunding then queues all of the contract's
// positions for a margin check, in batches.
void ChangeSpec(FuturesState& state, std::uint32_t contract, const ContractSpec& spec);

// Requires a mark above 0. CheckMargins finds the margin groups that the new mark puts at risk.
inline void SetMark(FuturesState& state, std::uint32_t contract, std::int64_t mark) {
  state.Contract(contract).mark = mark;
}
// While the index is stale, nobody is liquidated, and only reducing orders are accepted.
inline void SetStale(FuturesState& state, std::uint32_t contract, bool is_stale) {
  state.Contract(contract).is_stale = is_stale;
}
inline void BeginReducing(FuturesState& state, std::uint32_t contract) {
  state.Contract(contract).is_reduce_only = true;
}

// Requires that the contract has no orders.
void BeginClosing(FuturesState& state, std::uint32_t contract);
// Closes and reports up to `max_positions` positions. Returns true if none is left.
bool ContinueClosing(FuturesState& state, FuturesHost& host, std::uint32_t contract,
                     std::size_t max_positions);

}  // namespace lockstep
