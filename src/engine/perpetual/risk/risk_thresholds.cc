#include "engine/perpetual/risk/risk_thresholds.h"

#include <algorithm>
#include <cstdlib>

namespace lockstep {
namespace {

constexpr std::int64_t kWhole = 4;  // quarters
constexpr std::int64_t kCalledAt = 5;
constexpr std::int64_t kRecoveryParts = 100;  // of the mark

// How many quarters of the maintenance margin the equity must stay above.
std::int64_t QuartersOf(Watch watch) { return watch == Watch::kMarginCall ? kCalledAt : kWhole; }

// Values and margins are truncated, which may hide one unit per quarter and position.
Int128 SlackOf(const MarginGroupHealth& health, Watch watch) {
  const Int128 quarters = QuartersOf(watch);
  return health.equity - DivideUp(quarters * health.maintenance, kWhole) -
         quarters * health.positions;
}

// Calls visit(position) for each slot that may have risk thresholds: an isolated position, or the
// first position of each cross contract account.
template <class Visit>
void ForEachThresholdSlot(const FuturesState& state, const MarginGroup& group, Visit&& visit) {
  if (group.contract != 0) {
    const std::uint32_t position = state.FindPosition(group.account, group.contract, group.side);
    if (position != 0) {
      visit(position);
    }
    return;
  }
  for (std::uint32_t contract_account = state.Account(group.account).first_contract_account;
       contract_account != 0; contract_account = state.ContractAccountAt(contract_account).next) {
    if (!state.ContractAccountAt(contract_account).is_isolated) {
      visit(2 * contract_account);
    }
  }
}

// Orders equal risk thresholds in the same way on all replicas.
std::uint64_t TieBreaker(const FuturesState& state, std::uint32_t position) {
  return 2 * std::uint64_t{state.ContractAccountOf(position).account} + position % 2;
}

}  // namespace

bool NeedsMarginCall(const MarginGroupHealth& health) {
  return health.positions != 0 &&
         kWhole * Int128{health.equity} <= kCalledAt * Int128{health.maintenance};
}

RiskThresholds RiskThresholdsOf(const FuturesState& state, const MarginGroup& group,
                                const MarginGroupHealth& health, std::uint32_t position,
                                Watch watch) {
  const ContractAccount& contract_account = state.ContractAccountOf(position);
  const FuturesContract& contract = state.Contract(contract_account.contract);
  const ContractSpec& spec = contract.spec;
  Int128 net = 0;
  Int128 gross = 0;
  Int128 own_margin = 0;
  for (std::uint32_t i = 0; i < contract_account.positions.size(); ++i) {
    const std::int64_t lots = contract_account.positions[i].lots;
    if (lots != 0 && (group.contract == 0 || i == position % 2)) {
      net += lots;
      gross += std::abs(lots);
      own_margin += spec.Maintenance(spec.Value(lots, contract.mark));
    }
  }
  // A group in one contract gets the whole slack without a division, whose dividend is wide.
  const Int128 slack = SlackOf(health, watch);
  const std::int64_t all_margin = std::max<std::int64_t>(1, health.maintenance);
  const Int128 share = own_margin == all_margin ? slack : slack * own_margin / all_margin;
  RiskThresholds thresholds;
  if (net > 0) {
    thresholds.low = static_cast<std::int64_t>(std::max<Int128>(
        RiskThresholds::kNoLow, contract.mark - Divide(share * spec.LotsPerUnit(), net)));
  }
  // What a higher mark costs: the loss of short positions, and more maintenance margin for all.
  const Int128 rise = gross * spec.MaxRatePpm() * QuartersOf(watch) - net * limits::kPpm * kWhole;
  if (rise > 0) {
    thresholds.high = static_cast<std::int64_t>(std::min<Int128>(
        RiskThresholds::kNoHigh,
        contract.mark + Divide(share * spec.LotsPerUnit() * limits::kPpm * kWhole, rise)));
  }
  if (watch == Watch::kRecovery && gross != 0) {
    const std::int64_t step = contract.mark / kRecoveryParts;
    thresholds.low = std::max(thresholds.low, contract.mark - step);
    thresholds.high = std::min(thresholds.high, contract.mark + step);
  }
  return thresholds;
}

void PlaceRiskThresholds(FuturesState& state, std::uint32_t position,
                         const RiskThresholds& thresholds) {
  const std::uint32_t contract = state.ContractAccountOf(position).contract;
  if (thresholds.low != RiskThresholds::kNoLow) {
    state.lows.Set(contract, position, -thresholds.low, TieBreaker(state, position));
  } else {
    state.lows.Remove(contract, position);
  }
  if (thresholds.high != RiskThresholds::kNoHigh) {
    state.highs.Set(contract, position, thresholds.high, TieBreaker(state, position));
  } else {
    state.highs.Remove(contract, position);
  }
}

bool SetRiskThresholds(FuturesState& state, const MarginGroup& group,
                       const MarginGroupHealth& health, Watch watch) {
  bool is_watched = health.positions == 0 || SlackOf(health, watch) > 0;
  ForEachThresholdSlot(state, group, [&](std::uint32_t slot) {
    const std::uint32_t contract = state.ContractAccountOf(slot).contract;
    const RiskThresholds thresholds = is_watched && health.positions != 0
                                          ? RiskThresholdsOf(state, group, health, slot, watch)
                                          : RiskThresholds{};
    const std::int64_t mark = state.Contract(contract).mark;
    is_watched = is_watched && thresholds.low < mark && thresholds.high > mark;
    PlaceRiskThresholds(state, slot, thresholds);
  });
  if (!is_watched) {
    RemoveRiskThresholds(state, group);
  }
  return is_watched;
}

void RemoveRiskThresholds(FuturesState& state, const MarginGroup& group) {
  ForEachThresholdSlot(state, group, [&](std::uint32_t slot) {
    state.lows.Remove(state.ContractAccountOf(slot).contract, slot);
    state.highs.Remove(state.ContractAccountOf(slot).contract, slot);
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
