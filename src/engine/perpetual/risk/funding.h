// Funding: the periodic payment between longs and shorts.
//
// A funding event changes one number, the contract's funding index. Each position owes lots · (the
// contract's index - its own index). A position is settled before a trade touches it; all others
// are settled in batches, in opening order. So the market never stops, and everyone pays at the
// same mark. Payments round up and receipts round down; the insurance fund gets the difference.
//
// The functions of margin.h include funding that is owed but not yet booked, so no decision depends
// on the progress of the batches.
#pragma once

#include <cstddef>
#include <cstdint>

#include "engine/perpetual/risk/risk_host.h"
#include "engine/perpetual/risk/risk_state.h"

namespace lockstep {

// FundingDue for a position whose funding index is behind the contract's.
[[nodiscard, gnu::noinline]] std::int64_t UnsettledFunding(const FuturesContract& contract,
                                                           const Position& position);
// The funding that the position owes; negative if it receives funding.
[[nodiscard]] inline std::int64_t FundingDue(const FuturesContract& contract,
                                             const Position& position) {
  return position.funding_index == contract.funding_index || position.lots == 0
             ? 0
             : UnsettledFunding(contract, position);
}

// Books the funding that the position owes, and returns the amount.
std::int64_t SettleFunding(FuturesState& state, std::uint32_t position);

// Starts a funding event at the contract's mark. `rate` is in 1e-8; if it is positive, longs pay.
void BeginFunding(FuturesState& state, std::uint32_t contract, std::int64_t rate);

// Books and reports the funding of up to `max_positions` positions. Returns true if none is left.
// Cost: constant if no funding is in progress.
bool ContinueFunding(FuturesState& state, FuturesHost& host, std::uint32_t contract,
                     std::size_t max_positions);

// Pays the rounding remainder to the insurance fund. Requires that all positions are settled.
void PayRemainder(FuturesState& state, FuturesHost& host, std::uint32_t contract);

}  // namespace lockstep
