// Risk thresholds: the mark prices at which a margin group needs a margin check. While every mark
// stays between its two thresholds, the group needs no liquidation. So a new mark is compared only
// with the nearest threshold on each side.
//
// The group's distance from liquidation is allocated to its contracts in proportion to their
// maintenance margin. A threshold lasts until the mark crosses it or the group changes.
#pragma once

#include <cstdint>

#include "engine/perpetual/risk/margin.h"
#include "engine/perpetual/risk/risk_state.h"

namespace lockstep {

struct RiskThresholds {
  static constexpr std::int64_t kNoLow = 0;
  static constexpr std::int64_t kNoHigh = INT64_MAX;

  std::int64_t low = kNoLow;
  std::int64_t high = kNoHigh;
};

// The event that a margin group's risk thresholds watch for.
enum class Watch : std::uint8_t {
  kLiquidation,
  kMarginCall,  // equity at 5/4 of the maintenance margin
  kRecovery,    // liquidation, or a mark move of 1 %, which may end the margin call
};

// Whether the equity is at or below 5/4 of the maintenance margin.
[[nodiscard]] bool NeedsMarginCall(const MarginGroupHealth& health);

// The group's thresholds in the contract of `position`. Requires a healthy margin group.
[[nodiscard]] RiskThresholds RiskThresholdsOf(const FuturesState& state, const MarginGroup& group,
                                              const MarginGroupHealth& health,
                                              std::uint32_t position, Watch watch);

// Replaces the group's thresholds. Returns false if the group is too close to the watched event; it
// then has no thresholds and must be checked every second.
// Cost: O(log n) for each of its positions.
bool SetRiskThresholds(FuturesState& state, const MarginGroup& group,
                       const MarginGroupHealth& health, Watch watch);
void PlaceRiskThresholds(FuturesState& state, std::uint32_t position,
                         const RiskThresholds& thresholds);
void RemoveRiskThresholds(FuturesState& state, const MarginGroup& group);

// The first position whose threshold the contract's mark has crossed, or 0 if there is none.
// Cost: constant.
[[nodiscard]] std::uint32_t FindCrossedRiskThreshold(const FuturesState& state,
                                                     std::uint32_t contract);

}  // namespace lockstep
