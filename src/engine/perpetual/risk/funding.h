// Funding: what the holders of one side pay to the other at fixed times.
//
// A funding moves one number, the contract's funding index. Each holding owes lots · (that index -
// its own). This is booked before a trade touches the holding, and for all others in the order of
// their opening, a limited number at a time. So the market never stops, and all pay by one mark. A
// payment is rounded up and a receipt down; the contract's fund gets the difference.
//
// The functions of margin.h count what is owed but not booked yet. So no decision depends on
// how far the bookings have come.
#pragma once

#include <cstddef>
#include <cstdint>

#include "engine/perpetual/risk/risk_host.h"
#include "engine/perpetual/risk/risk_state.h"

namespace lockstep {

// What the holding owes; below 0: it receives.
[[nodiscard]] std::int64_t FundingDue(const FuturesContract& contract, const Position& position);

// Books what the holding owes, and returns it.
std::int64_t SettleFunding(FuturesState& state, std::uint32_t position);

// Begins a funding at the contract's mark. `rate` is in 1e-8; above 0, long holdings pay.
void BeginFunding(FuturesState& state, std::uint32_t contract, std::int64_t rate);

// Books the funding of the next `most` holdings and reports each of them. True: nothing is left.
// Cost: constant if no funding is under way.
bool ContinueFunding(FuturesState& state, FuturesHost& host, std::uint32_t contract,
                     std::size_t most);

// Gives the fund what rounding has left. Requires that every holding of the contract is settled.
void PayRest(FuturesState& state, FuturesHost& host, std::uint32_t contract);

}  // namespace lockstep
