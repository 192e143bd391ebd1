// Auto-deleveraging (ADL) closes an insurance fund's position against positions on the opposite
// side, in the sequence of deleveraging_queue.h and without a fee.
//
// The first pass reduces a position only as far as its margin group stays healthy. If the price
// recovers a deficit, a second pass takes the remainder from groups whose equity does not turn
// negative. Those groups get another margin check in the same second.
// Since rules 10, both passes take no more from a position than its unsettled gain (held_gains.h).
// Cost: each pass builds a queue, and visits at most DeleveragingQueue::kMaxPositions.
#pragma once

#include <cstdint>

#include "engine/perpetual/risk/risk_host.h"
#include "engine/perpetual/risk/risk_state.h"

namespace lockstep {

struct Deleveraged {
  std::int64_t lots = 0;
  std::uint32_t visited = 0;  // positions, in both passes
  bool needs_checks = false;  // the second pass has closed lots
};

// What limits the lots that a position gives up.
enum class AdlLimit : std::uint8_t {
  kEquity,
  kGain,  // it also loses no more than its unsettled gain
  // It gives up nothing while it waits for the mark to come to its price. That would realise its loss.
  kEarlyTrade
};

// Closes up to `lots` of the insurance fund's position. The price is the mark, shifted in the
// fund's favour so that closing the whole position would recover `deficit`. Requires that the fund
// has a position.
Deleveraged Deleverage(FuturesState& state, FuturesHost& host, std::uint32_t contract,
                       std::int64_t lots, std::int64_t deficit, AdlLimit limit = AdlLimit::kEquity);

// For display, from 0 to 4: the score in fifths of a high score on its side. Before rules 9, the
// distance from the mark to the entry price is the score. Returns 0 for a position without a profit.
[[nodiscard]] std::uint8_t DeleveragingRank(const FuturesState& state, std::uint32_t position);

}  // namespace lockstep
