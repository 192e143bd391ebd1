#include "engine/perpetual/liquidation/margin_checks.h"

#include <algorithm>
#include <cstdint>

#include "base/int128.h"
#include "engine/perpetual/liquidation/contract_lifecycle.h"
#include "engine/perpetual/liquidation/deleveraging.h"
#include "engine/perpetual/liquidation/insurance_funds.h"
#include "engine/perpetual/liquidation/liquidation.h"
#include "engine/perpetual/risk/margin.h"
#include "engine/perpetual/risk/margin_group_queue.h"
#include "engine/perpetual/risk/price_heaps.h"
#include "engine/perpetual/risk/risk_host.h"
#include "engine/perpetual/risk/risk_records.h"
#include "engine/perpetual/risk/risk_state.h"
#include "engine/perpetual/risk/risk_thresholds.h"
#include "engine/perpetual/liquidation/takeover.h"
#include "engine/config/safeguards.h"

namespace lockstep {
namespace {

constexpr std::uint32_t kLooksForStep = 4;

MarginStatus& MarginStatusOf(FuturesState& state, const MarginGroup& scope, std::uint32_t position) {
  return scope.contract == 0 ? state.Account(scope.account).margin_status
                             : state.ContractAccountAt(position / 2).standings[position % 2];
}

bool MustWait(const FuturesState& state, const MarginGroupHealth& health) {
  return state.Has(Safeguard::kLiveLiquidation)
             ? !health.IsHealthy() && health.frozen == health.positions
             : health.frozen != 0;
}

void FreeEmptyContractAccounts(FuturesState& state, std::uint32_t account) {
  std::uint32_t next = 0;
  for (std::uint32_t contract_account = state.Account(account).first_contract_account;
       contract_account != 0; contract_account = next) {
    next = state.ContractAccountAt(contract_account).next;
    if (state.IsEmpty(contract_account)) {
      state.FreeContractAccount(contract_account);
    }
  }
}

// True: it has taken a step of a liquidation.
bool Look(FuturesState& state, FuturesHost& host, const MarginGroup& scope, bool calls_margin) {
  const std::uint32_t position =
      scope.contract == 0 ? 0 : state.FindPosition(scope.account, scope.contract, scope.side);
  const std::uint32_t number = state.NumberOf(scope, position);
  if (state.Has(Safeguard::kOrderAllowance)) {
    host.CancelExcessOrders(scope.account);
  }
  state.looks.Remove(number);
  const MarginGroupHealth health = HealthOf(state, scope);
  MarginStatus& margin_status = MarginStatusOf(state, scope, position);
  if (MustWait(state, health)) {
    if (margin_status == MarginStatus::kLiquidated && state.Has(Safeguard::kLiveLiquidation)) {
      margin_status =
          MarginStatus::kCalled;  // nobody else will close its holdings, so its owner may
    }
    RemoveRiskThresholds(state, scope);
    state.looks.Add(number);
    return false;
  }
  if (health.IsHealthy()) {
    const bool is_low = calls_margin && NeedsMarginCall(health);
    if (is_low && margin_status != MarginStatus::kCalled) {
      host.CallMargin(scope);
    }
    margin_status = is_low ? MarginStatus::kCalled : MarginStatus::kHealthy;
    if (scope.contract == 0) {
      FreeEmptyContractAccounts(state, scope.account);
    }
    const Watch watch = is_low         ? Watch::kRecovery
                        : calls_margin ? Watch::kMarginCall
                                       : Watch::kLiquidation;
    if (!SetRiskThresholds(state, scope, health, watch)) {
      state.looks.Add(number);
    }
    return false;
  }
  RemoveRiskThresholds(state, scope);
  if (margin_status != MarginStatus::kLiquidated) {
    margin_status = MarginStatus::kLiquidated;
    host.CancelOrders(scope);
  }
  if (state.Has(Safeguard::kDeficitsFirst) && !state.is_settled &&
      AboveTakeover(state, health) > 0) {
    state.looks.MoveTo(MarginGroupQueue::List::kForced, number);
    return false;
  }
  LiquidateMarginGroup(state, host, scope);
  state.looks.Add(number);
  return true;
}

// False: nothing is left to look at.
bool FindNext(FuturesState& state, MarginGroup& scope) {
  for (; state.next_alarms <= state.last_contract(); ++state.next_alarms) {
    const std::uint32_t reached = FindCrossedRiskThreshold(state, state.next_alarms);
    if (reached != 0) {
      scope = state.MarginGroupOf(reached);
      return true;
    }
  }
  if (state.looks.IsEmpty(MarginGroupQueue::List::kNow)) {
    return false;
  }
  scope = state.MarginGroupOfNumber(state.looks.First(MarginGroupQueue::List::kNow));
  return true;
}

// Calls visit(number, contract) for each contract.
template <class Visit>
void ForEachContract(FuturesState& state, Visit&& visit) {
  for (std::uint32_t number = 1; number <= state.last_contract(); ++number) {
    if (state.Contract(number).Exists()) {
      visit(number, state.Contract(number));
    }
  }
}

// A contract that a halt has frozen in the middle of a second settles when it trades again.
void SettleMarks(FuturesState& state) {
  ForEachContract(state, [](std::uint32_t /*number*/, FuturesContract& contract) {
    contract.settled_mark = contract.is_stale ? contract.settled_mark : contract.mark;
  });
  state.is_settled = true;
}

// What one log entry does of a second. Each function returns false if the entry may do no more.
class EntryOfSecond {
 public:
  EntryOfSecond(FuturesState& state, FuturesHost& host, const MarginCheckRules& rules)
      : state_(state), host_(host), rules_(rules) {}

  bool TakeLooks() {
    while (HasRoom()) {
      MarginGroup scope{};
      if (!FindNext(state_, scope)) {
        return true;
      }
      LookAt(scope);
    }
    return false;
  }

  // A second pass may leave scopes that must be taken over, which may give other funds a deficit.
  bool Settle() {
    std::uint32_t visited = 0;
    while (!state_.is_settled) {
      if (!TakeLooks() || visited >= PriceHeaps::Walk::kMaxItems) {
        return false;
      }
      bool needs_looks = false;
      ForEachContract(state_, [&](std::uint32_t number, const FuturesContract& /*contract*/) {
        const Deleveraged done = RecoverDeficit(state_, host_, number);
        visited += done.visited;
        needs_looks = needs_looks || done.needs_looks;
      });
      if (!needs_looks) {
        SettleMarks(state_);
      }
    }
    return true;
  }

  bool SendForcedOrders() {
    while (!state_.looks.IsEmpty(MarginGroupQueue::List::kForced)) {
      if (!HasRoom()) {
        return false;
      }
      LookAt(state_.MarginGroupOfNumber(state_.looks.First(MarginGroupQueue::List::kForced)));
    }
    return true;
  }

 private:
  [[nodiscard]] bool HasRoom() const {
    return looks_ < kLooksForStep * rules_.max_steps && steps_ < rules_.max_steps;
  }
  void LookAt(const MarginGroup& scope) {
    ++looks_;
    steps_ += Look(state_, host_, scope, rules_.calls_margin) ? 1U : 0U;
  }

  FuturesState& state_;
  FuturesHost& host_;
  const MarginCheckRules& rules_;
  std::uint32_t looks_ = 0;
  std::uint32_t steps_ = 0;
};

}  // namespace

void BeginMarginChecks(FuturesState& state) {
  state.looks.BeginSecond();
  state.next_alarms = 1;
  state.is_settled = false;
}

bool CheckMargins(FuturesState& state, FuturesHost& host, const MarginCheckRules& rules) {
  EntryOfSecond entry(state, host, rules);
  return state.Has(Safeguard::kDeficitsFirst) ? entry.Settle() && entry.SendForcedOrders()
                                              : entry.TakeLooks();
}

void EndSecond(FuturesState& state) {
  if (!state.is_settled && state.safeguards().HasAny()) {
    SettleMarks(state);
  }
  ForEachContract(state, [&](std::uint32_t number, FuturesContract& contract) {
    if (contract.old_debt != 0) {
      contract.old_debt = std::min(contract.old_debt, DebtOfFund(state, number));
    }
  });
}

void BeginSafeguards(FuturesState& state) {
  state.fee_floor = std::min<Int128>(0, state.sums().fees);
  ForEachContract(state, [&](std::uint32_t number, FuturesContract& contract) {
    contract.settled_mark = contract.mark;
    contract.old_debt = DebtOfFund(state, number);
    contract.is_stale = contract.is_stale && !contract.is_closing;
    ChangeTerms(state, number, contract.terms);
  });
}

}  // namespace lockstep
