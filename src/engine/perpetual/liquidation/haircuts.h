// A haircut pays an insurance fund's deficit out of held gains (risk/held_gains.h). It reaches the
// winners that auto-deleveraging cannot: those who have closed, or have passed their gain on.
//
// A haircut takes no more than the position's unsettled gain. It may leave a cross margin group
// bankrupt only by losses in the marks, which a takeover passes to the funds of those contracts.
#pragma once

#include <cstdint>

#include "engine/perpetual/risk/risk_host.h"
#include "engine/perpetual/risk/risk_state.h"

namespace lockstep {

inline constexpr std::uint32_t kMaxHaircuts = 1'024;

// Whether a gain includes UnsettledTrades::Row::carried, from earlier trades ahead of the mark.
enum class Carried : std::uint8_t { kCounts, kIgnored };

// Takes up to `due` from the contract's kMaxHaircuts largest gains, largest first. Returns whether
// it took anything; the margin groups that paid are then queued for a check in this second.
// Cost: a pass over the contract's positions and over all unsettled trades.
bool TakeHaircuts(FuturesState& state, FuturesHost& host, std::uint32_t contract, std::int64_t due,
                  Carried carried);

// Call before the takeover of a cross margin group. Pays the held gains of the account's closed and
// isolated positions from its wallet to their contracts' funds. Returns the sum, <= `max_amount`.
std::int64_t SurrenderGains(FuturesState& state, FuturesHost& host, std::uint32_t account,
                            std::int64_t max_amount);

}  // namespace lockstep
