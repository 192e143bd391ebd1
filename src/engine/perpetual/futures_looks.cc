#include "engine/perpetual/futures_looks.h"

#include <cstdint>

#include "engine/perpetual/futures_alarms.h"
#include "engine/perpetual/futures_host.h"
#include "engine/perpetual/futures_liquidation.h"
#include "engine/perpetual/futures_margin.h"
#include "engine/perpetual/futures_records.h"
#include "engine/perpetual/futures_state.h"

namespace lockstep {
namespace {

constexpr std::uint32_t kLooksForStep = 4;

Standing& StandingOf(FuturesState& state, const Scope& scope, std::uint32_t holding) {
  return scope.contract == 0 ? state.Account(scope.account).standing
                             : state.StakeAt(holding / 2).standings[holding % 2];
}

bool HasStaleIndex(const FuturesState& state, const Scope& scope) {
  bool is_stale = false;
  ForEachHolding(state, scope, [&](std::uint32_t holding) {
    is_stale = is_stale || state.Contract(state.StakeOf(holding).contract).is_stale;
  });
  return is_stale;
}

void FreeEmptyStakes(FuturesState& state, std::uint32_t account) {
  std::uint32_t next = 0;
  for (std::uint32_t stake = state.Account(account).first_stake; stake != 0; stake = next) {
    next = state.StakeAt(stake).next;
    if (state.IsEmpty(stake)) {
      state.FreeStake(stake);
    }
  }
}

// True: the scope had to be liquidated.
bool Look(FuturesState& state, FuturesHost& host, const Scope& scope, bool calls_margin) {
  const std::uint32_t holding =
      scope.contract == 0 ? 0 : state.FindHolding(scope.account, scope.contract, scope.side);
  const std::uint32_t number = state.NumberOf(scope, holding);
  state.looks.Remove(number);
  if (HasStaleIndex(state, scope)) {
    RemoveAlarms(state, scope);
    state.looks.Add(number);
    return false;
  }
  const ScopeHealth health = HealthOf(state, scope);
  Standing& standing = StandingOf(state, scope, holding);
  if (health.IsHealthy()) {
    const bool is_low = calls_margin && NeedsMarginCall(health);
    if (is_low && standing != Standing::kCalled) {
      host.CallMargin(scope);
    }
    standing = is_low ? Standing::kCalled : Standing::kHealthy;
    if (scope.contract == 0) {
      FreeEmptyStakes(state, scope.account);
    }
    const Watch watch = is_low         ? Watch::kRecovery
                        : calls_margin ? Watch::kMarginCall
                                       : Watch::kLiquidation;
    if (!SetAlarms(state, scope, health, watch)) {
      state.looks.Add(number);
    }
    return false;
  }
  RemoveAlarms(state, scope);
  if (standing != Standing::kLiquidated) {
    standing = Standing::kLiquidated;
    host.CancelOrders(scope);
  }
  LiquidateScope(state, host, scope);
  state.looks.Add(number);
  return true;
}

// False: nothing is left to look at.
bool FindNext(FuturesState& state, Scope& scope) {
  for (; state.next_alarms <= state.last_contract(); ++state.next_alarms) {
    const std::uint32_t reached = FindReachedAlarm(state, state.next_alarms);
    if (reached != 0) {
      scope = state.ScopeOf(reached);
      return true;
    }
  }
  if (state.looks.IsNowEmpty()) {
    return false;
  }
  scope = state.ScopeOfNumber(state.looks.FirstNow());
  return true;
}

}  // namespace

void BeginLook(FuturesState& state) {
  state.looks.BeginSecond();
  state.next_alarms = 1;
}

bool LookAtScopes(FuturesState& state, FuturesHost& host, const LookRules& rules) {
  std::uint32_t steps = 0;
  for (std::uint32_t looks = 0;
       looks < kLooksForStep * rules.most_steps && steps < rules.most_steps; ++looks) {
    Scope scope{};
    if (!FindNext(state, scope)) {
      return true;
    }
    steps += Look(state, host, scope, rules.calls_margin) ? 1U : 0U;
  }
  return false;
}

}  // namespace lockstep
