// Auto-deleveraging (ADL) closes an insurance fund's position against positions on the opposite
// side, in the sequence of deleveraging_queue.h and without a fee.
//
// The first pass reduces a position only as far as its margin group stays healthy. If the price
// recovers a deficit, a second pass takes the remainder from groups whose equity does not turn
// negative. Those groups get another margin check in the same second.
// With AdlLimit::kGain (rules 10), a position loses at most its unsettled gain (held_gains.h).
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
  // Skips a position whose loss comes from trading ahead of the mark: closing would realise it.
  kEarlyTrade
};

// Closes up to `lots` of the insurance fund's position, which must exist. The price is the mark,
// shifted in the fund's favour so that closing the whole position would recover `deficit`.
Deleveraged Deleverage(FuturesState& state, FuturesHost& host, std::uint32_t contract,
                       std::int64_t lots, std::int64_t deficit, AdlLimit limit = AdlLimit::kEquity);

// The ADL indicator, 0 to 4: the position's score in fifths of a high score on its side; 0 without
// a profit. Before rules 9, the score is the distance from the mark to the entry price.
[[nodiscard]] std::uint8_t DeleveragingRank(const FuturesState& state, std::uint32_t position);

}  // namespace lockstep
