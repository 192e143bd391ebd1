// The takeover of a margin group that has too little equity for a forced order. Each position
// passes to its contract's insurance fund, together with its share of the group's equity.
//
// Since rules 8, a loss stays with the position that caused it. So an insurance fund pays only for
// moves of its own index, and never takes a position at a price worse than the settled mark.
// Cost: O(n log n) for the group's n positions.
#pragma once

#include <array>
#include <cstddef>
#include <cstdint>
#include <span>

#include "engine/perpetual/risk/margin.h"
#include "engine/perpetual/risk/risk_host.h"
#include "engine/perpetual/risk/risk_state.h"

namespace lockstep {

struct MarginGroupPosition {
  std::uint32_t position;
  bool stays;  // its contract is frozen
  std::int64_t maintenance;
  std::uint64_t number;
};

// A margin group's positions: largest maintenance margin first, and those that stay last.
class SortedPositions {
 public:
  SortedPositions(const FuturesState& state, const MarginGroup& group);
  [[nodiscard]] std::span<const MarginGroupPosition> all() const {
    return std::span(positions_).first(count_);
  }

 private:
  std::array<MarginGroupPosition, FuturesState::kMaxPositions> positions_;
  std::size_t count_ = 0;
};

// The equity above the takeover level, which is 3/4 of the maintenance margin (0 before rules 8).
[[nodiscard]] std::int64_t AboveTakeover(const FuturesState& state,
                                         const MarginGroupHealth& health);
// A position's share of the equity, in proportion to its maintenance margin.
[[nodiscard]] std::int64_t ShareOf(const MarginGroupHealth& health, std::int64_t maintenance);
// The notional at which closing the lots (below 0: short) loses exactly `share`.
[[nodiscard]] std::int64_t WorthOf(const FuturesContract& contract, std::int64_t lots,
                                   std::int64_t share);

// Afterwards the group's equity is 0, or the sum of the shares of the positions that stay.
void TakeOver(FuturesState& state, FuturesHost& host, const MarginGroup& group,
              MarginGroupHealth health);

}  // namespace lockstep
