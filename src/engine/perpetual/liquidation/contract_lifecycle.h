// A contract's life: it opens, its terms and its mark change, and it may be delisted.
//
// Delisting: for 30 minutes orders may only reduce (BeginReducing). Then the engine sets the last
// mark and cancels all orders of the contract, and Close begins. Each holding is closed at this
// mark without a fee, in the order of opening; what a long one receives is rounded down, what a
// short one pays is rounded up, and the fund gets the difference. A scope whose equity is used up
// goes to the funds first (liquidation.h).
#pragma once

#include <cstddef>
#include <cstdint>

#include "engine/perpetual/risk/contract_spec.h"
#include "engine/perpetual/risk/risk_host.h"
#include "engine/perpetual/risk/risk_state.h"

namespace lockstep {

// Requires a free number, valid terms and a mark above 0. Makes the contract's fund. The index is
// stale until SetStale says otherwise.
void OpenContract(FuturesState& state, std::uint32_t contract, const ContractSpec& terms,
                  std::int64_t mark);

// Requires valid terms with the same scales. All holdings of the contract are looked at again, a
// limited number at a time, as funding is booked.
void ChangeTerms(FuturesState& state, std::uint32_t contract, const ContractSpec& terms);

// Requires a mark above 0. CheckMargins finds the scopes that it endangers.
// Cost: constant.
inline void SetMark(FuturesState& state, std::uint32_t contract, std::int64_t mark) {
  state.Contract(contract).mark = mark;
}
// While the index is stale, nobody is liquidated, and only reducing orders are accepted.
inline void SetStale(FuturesState& state, std::uint32_t contract, bool is_stale) {
  state.Contract(contract).is_stale = is_stale;
}
inline void BeginReducing(FuturesState& state, std::uint32_t contract) {
  state.Contract(contract).is_only_reducing = true;
}

// Requires that the contract has no orders.
void BeginClosing(FuturesState& state, std::uint32_t contract);
// Closes the next `most` holdings and reports each of them. True: nothing is left.
bool ContinueClosing(FuturesState& state, FuturesHost& host, std::uint32_t contract,
                     std::size_t most);

}  // namespace lockstep
