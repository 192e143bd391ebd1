// The takeover of a scope that has too little equity for a forced order: each holding goes to the
// fund of its contract, together with its share of the scope's equity.
//
// Since rules 8 a loss stays with the holding that has caused it. So a fund pays only for moves of its
// own index, and gets no holding at a price worse than the settled mark.
// Cost: O(n log n) for the n holdings of the scope.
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

// The holdings of a scope: the one with the largest margin first, and those that stay last.
class SortedPositions {
 public:
  SortedPositions(const FuturesState& state, const MarginGroup& scope);
  [[nodiscard]] std::span<const MarginGroupPosition> all() const {
    return std::span(positions_).first(count_);
  }

 private:
  std::array<MarginGroupPosition, FuturesState::kMaxPositions> positions_;
  std::size_t count_ = 0;
};

// How far the equity is above the point of a takeover: 3/4 of the maintenance margin, or 0 before
// rules 8.
[[nodiscard]] std::int64_t AboveTakeover(const FuturesState& state,
                                         const MarginGroupHealth& health);
// The part of the equity that belongs to a holding when the equity is shared out by margin.
[[nodiscard]] std::int64_t ShareOf(const MarginGroupHealth& health, std::int64_t maintenance);
// The notional at which closing the lots (below 0: short) gives away exactly `share`.
[[nodiscard]] std::int64_t WorthOf(const FuturesContract& contract, std::int64_t lots,
                                   std::int64_t share);

// Afterwards the scope's equity is 0, or the shares of the holdings that stay.
void TakeOver(FuturesState& state, FuturesHost& host, const MarginGroup& scope,
              const MarginGroupHealth& health);

}  // namespace lockstep
