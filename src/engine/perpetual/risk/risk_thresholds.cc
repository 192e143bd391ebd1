#include "engine/perpetual/risk/risk_thresholds.h"

#include <algorithm>
#include <cstdint>
#include <cstdlib>

#include "base/int128.h"
#include "base/limits.h"
#include "engine/perpetual/pricing/rounding.h"
#include "engine/perpetual/risk/contract_spec.h"
#include "engine/perpetual/risk/margin.h"
#include "engine/perpetual/risk/price_heaps.h"
#include "engine/perpetual/risk/risk_records.h"
#include "engine/perpetual/risk/risk_state.h"

namespace lockstep {
namespace {

constexpr std::int64_t kWhole = 4;  // quarters
constexpr std::int64_t kCalledAt = 5;
constexpr std::int64_t kRecoveryParts = 100;  // of the mark

// How many quarters of the maintenance margin the equity must stay above.
std::int64_t QuartersOf(Watch watch) { return watch == Watch::kMarginCall ? kCalledAt : kWhole; }

// Values and margins are cut to whole units, which may hide a unit for each quarter and holding.
Int128 SlackOf(const MarginGroupHealth& health, Watch watch) {
  const Int128 quarters = QuartersOf(watch);
  return health.equity - DivideUp(quarters * health.maintenance, kWhole) -
         quarters * health.positions;
}

// Calls visit(holding) for each place that may have alarms: an isolated holding, or the first
// holding of each cross stake.
template <class Visit>
void ForEachPlace(const FuturesState& state, const MarginGroup& scope, Visit&& visit) {
  if (scope.contract != 0) {
    const std::uint32_t position = state.FindPosition(scope.account, scope.contract, scope.side);
    if (position != 0) {
      visit(position);
    }
    return;
  }
  for (std::uint32_t contract_account = state.Account(scope.account).first_contract_account;
       contract_account != 0; contract_account = state.ContractAccountAt(contract_account).next) {
    if (!state.ContractAccountAt(contract_account).is_isolated) {
      visit(2 * contract_account);
    }
  }
}

}  // namespace

bool NeedsMarginCall(const MarginGroupHealth& health) {
  return health.positions != 0 &&
         kWhole * Int128{health.equity} <= kCalledAt * Int128{health.maintenance};
}

RiskThresholds RiskThresholdsOf(const FuturesState& state, const MarginGroup& scope,
                                const MarginGroupHealth& health, std::uint32_t position,
                                Watch watch) {
  const ContractAccount& contract_account = state.ContractAccountOf(position);
  const FuturesContract& contract = state.Contract(contract_account.contract);
  const ContractSpec& terms = contract.terms;
  Int128 net = 0;
  Int128 gross = 0;
  Int128 own_margin = 0;
  for (std::uint32_t i = 0; i < contract_account.positions.size(); ++i) {
    const std::int64_t lots = contract_account.positions[i].lots;
    if (lots != 0 && (scope.contract == 0 || i == position % 2)) {
      net += lots;
      gross += std::abs(lots);
      own_margin += terms.Maintenance(terms.Value(lots, contract.mark));
    }
  }
  const Int128 share =
      SlackOf(health, watch) * own_margin / std::max<std::int64_t>(1, health.maintenance);
  RiskThresholds alarms;
  if (net > 0) {
    alarms.low = static_cast<std::int64_t>(std::max<Int128>(
        RiskThresholds::kNoLow, contract.mark - share * terms.LotsPerUnit() / net));
  }
  // What a higher mark costs: the loss of short holdings, and more maintenance margin for all.
  const Int128 rise =
      gross * terms.HighestRatePpm() * QuartersOf(watch) - net * limits::kPpm * kWhole;
  if (rise > 0) {
    alarms.high = static_cast<std::int64_t>(std::min<Int128>(
        RiskThresholds::kNoHigh,
        contract.mark + share * terms.LotsPerUnit() * limits::kPpm * kWhole / rise));
  }
  if (watch == Watch::kRecovery && gross != 0) {
    const std::int64_t step = contract.mark / kRecoveryParts;
    alarms.low = std::max(alarms.low, contract.mark - step);
    alarms.high = std::min(alarms.high, contract.mark + step);
  }
  return alarms;
}

void PlaceRiskThresholds(FuturesState& state, std::uint32_t position, const RiskThresholds& alarms) {
  const std::uint32_t contract = state.ContractAccountOf(position).contract;
  if (alarms.low != RiskThresholds::kNoLow) {
    state.lows.Set(contract, position, -alarms.low, state.TieOf(position));
  } else {
    state.lows.Remove(contract, position);
  }
  if (alarms.high != RiskThresholds::kNoHigh) {
    state.highs.Set(contract, position, alarms.high, state.TieOf(position));
  } else {
    state.highs.Remove(contract, position);
  }
}

bool SetRiskThresholds(FuturesState& state, const MarginGroup& scope,
                       const MarginGroupHealth& health, Watch watch) {
  bool is_watched = health.positions == 0 || SlackOf(health, watch) > 0;
  ForEachPlace(state, scope, [&](std::uint32_t place) {
    const std::uint32_t contract = state.ContractAccountOf(place).contract;
    const RiskThresholds alarms = is_watched && health.positions != 0
                                      ? RiskThresholdsOf(state, scope, health, place, watch)
                                      : RiskThresholds{};
    const std::int64_t mark = state.Contract(contract).mark;
    is_watched = is_watched && alarms.low < mark && alarms.high > mark;
    PlaceRiskThresholds(state, place, alarms);
  });
  if (!is_watched) {
    RemoveRiskThresholds(state, scope);
  }
  return is_watched;
}

void RemoveRiskThresholds(FuturesState& state, const MarginGroup& scope) {
  ForEachPlace(state, scope, [&](std::uint32_t place) {
    state.lows.Remove(state.ContractAccountOf(place).contract, place);
    state.highs.Remove(state.ContractAccountOf(place).contract, place);
  });
}

std::uint32_t FindCrossedRiskThreshold(const FuturesState& state, std::uint32_t contract) {
  const PriceHeaps::Entry* const low = state.lows.Top(contract);
  if (low != nullptr && -low->key >= state.Contract(contract).mark) {
    return low->item;
  }
  const PriceHeaps::Entry* const high = state.highs.Top(contract);
  return high != nullptr && high->key <= state.Contract(contract).mark ? high->item : 0;
}

}  // namespace lockstep
