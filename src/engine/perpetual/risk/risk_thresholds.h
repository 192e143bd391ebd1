// Alarms: the marks at which a scope must be looked at. While each mark is between its two, the
// scope needs no liquidation, so a new mark is compared only with the nearest alarm on each side.
//
// The distance of the scope from its liquidation is shared out to its contracts by their
// maintenance margin. An alarm lasts until it is reached or the scope changes.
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

// What the alarms of a scope wait for.
enum class Watch : std::uint8_t {
  kLiquidation,
  kMarginCall,  // equity at 5/4 of the maintenance margin
  kRecovery,    // liquidation, or a mark that has moved by 1 %: the margin call may be over then
};

// Whether the equity is not above 5/4 of the maintenance margin.
[[nodiscard]] bool NeedsMarginCall(const MarginGroupHealth& health);

// Those of the contract of one of the scope's holdings. Requires a scope that is healthy.
[[nodiscard]] RiskThresholds RiskThresholdsOf(const FuturesState& state, const MarginGroup& scope,
                                              const MarginGroupHealth& health,
                                              std::uint32_t position, Watch watch);

// Replaces the alarms of the scope. False: the scope is too close to what is watched for alarms, and
// has none now. It must be looked at each second.
// Cost: O(log n) for each of its holdings.
bool SetRiskThresholds(FuturesState& state, const MarginGroup& scope,
                       const MarginGroupHealth& health, Watch watch);
// Sets those of one holding, as SetRiskThresholds does.
void PlaceRiskThresholds(FuturesState& state, std::uint32_t position, const RiskThresholds& alarms);
void RemoveRiskThresholds(FuturesState& state, const MarginGroup& scope);

// The holding whose alarm the contract's mark has reached first; 0: there is none.
// Cost: constant.
[[nodiscard]] std::uint32_t FindCrossedRiskThreshold(const FuturesState& state,
                                                     std::uint32_t contract);

}  // namespace lockstep
