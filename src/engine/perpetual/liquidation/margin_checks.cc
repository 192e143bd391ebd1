#include "engine/perpetual/liquidation/margin_checks.h"

#include <algorithm>
#include <array>
#include <span>

#include "engine/perpetual/liquidation/contract_lifecycle.h"
#include "engine/perpetual/liquidation/deleveraging.h"
#include "engine/perpetual/liquidation/insurance_funds.h"
#include "engine/perpetual/liquidation/liquidation.h"
#include "engine/perpetual/risk/held_gains.h"
#include "engine/perpetual/risk/margin.h"
#include "engine/perpetual/risk/risk_prefetch.h"
#include "engine/perpetual/risk/risk_thresholds.h"

namespace lockstep {
namespace {

constexpr std::uint32_t kChecksPerStep = 4;
constexpr std::uint32_t kPrefetchedChecks = 32;

MarginStatus& MarginStatusOf(FuturesState& state, const MarginGroup& group,
                             std::uint32_t position) {
  return group.contract == 0 ? state.Account(group.account).margin_status
                             : state.ContractAccountAt(position / 2).margin_statuses[position % 2];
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
    if (IsUnused(state, contract_account)) {
      state.FreeContractAccount(contract_account);
    }
  }
}

// Runs one margin check. Returns true if it took a liquidation step.
bool CheckMarginGroup(FuturesState& state, FuturesHost& host, const MarginGroup& group,
                      bool calls_margin) {
  const std::uint32_t position =
      group.contract == 0 ? 0 : state.FindPosition(group.account, group.contract, group.side);
  const std::uint32_t number = MarginGroupNumber(state, group, position);
  if (state.Has(Safeguard::kOrderAllowance)) {
    host.CancelExcessOrders(group.account);
  }
  state.check_queue.Remove(number);
  const MarginGroupHealth health = HealthOf(state, group);
  MarginStatus& margin_status = MarginStatusOf(state, group, position);
  if (MustWait(state, health)) {
    if (margin_status == MarginStatus::kLiquidated && state.Has(Safeguard::kLiveLiquidation)) {
      margin_status =
          MarginStatus::kCalled;  // the engine cannot close its positions, so its owner may
    }
    RemoveRiskThresholds(state, group);
    state.check_queue.Add(number);
    return false;
  }
  if (health.IsHealthy()) {
    const bool is_low = calls_margin && NeedsMarginCall(health);
    if (is_low && margin_status != MarginStatus::kCalled) {
      host.CallMargin(group);
    }
    margin_status = is_low ? MarginStatus::kCalled : MarginStatus::kHealthy;
    if (group.contract == 0) {
      FreeEmptyContractAccounts(state, group.account);
    }
    const Watch watch = is_low         ? Watch::kRecovery
                        : calls_margin ? Watch::kMarginCall
                                       : Watch::kLiquidation;
    if (!SetRiskThresholds(state, group, health, watch)) {
      state.check_queue.Add(number);
    }
    return false;
  }
  RemoveRiskThresholds(state, group);
  if (margin_status != MarginStatus::kLiquidated) {
    margin_status = MarginStatus::kLiquidated;
    host.CancelOrders(group);
  }
  if (state.Has(Safeguard::kDeficitsFirst) && !state.is_settled && GoesToBook(state, health)) {
    state.check_queue.MoveTo(MarginGroupQueue::List::kForced, number);
    return false;
  }
  LiquidateMarginGroup(state, host, group);
  if (host.IsBusy()) {
    state.check_queue.MoveTo(MarginGroupQueue::List::kForced, number);
  } else {
    state.check_queue.Add(number);
  }
  return true;
}

// Returns false if no margin group is left to check.
bool FindNext(FuturesState& state, MarginGroup& group) {
  for (; state.next_threshold_contract <= state.last_contract(); ++state.next_threshold_contract) {
    const std::uint32_t crossed = FindCrossedRiskThreshold(state, state.next_threshold_contract);
    if (crossed != 0) {
      group = state.MarginGroupOf(crossed);
      return true;
    }
  }
  if (state.check_queue.IsEmpty(MarginGroupQueue::List::kNow)) {
    return false;
  }
  group = MarginGroupByNumber(state, state.check_queue.First(MarginGroupQueue::List::kNow));
  return true;
}

// Prefetches the cross margin groups among the next ones in the queue.
[[gnu::always_inline]] inline void PrefetchChecks(const FuturesState& state) {
  std::array<std::uint32_t, kPrefetchedChecks> accounts{};
  std::uint32_t count = 0;
  std::uint32_t visited = 0;
  state.check_queue.ForEach(MarginGroupQueue::List::kNow, [&](std::uint32_t number) {
    if (number < FirstIsolatedNumber(state)) {
      PrefetchWallet(state, number);
      accounts[count++] = number;
    }
    return ++visited < kPrefetchedChecks;
  });
  for (const std::uint32_t account : std::span(accounts).first(count)) {
    const std::uint32_t position = PrefetchPositions(state, account);
    state.lows.PrefetchIndex(position);
    state.highs.PrefetchIndex(position);
  }
  for (const std::uint32_t account : std::span(accounts).first(count)) {
    PrefetchThresholds(state, account);
  }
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

// A contract that a halt froze in mid-second settles when it trades again.
void SettleMarks(FuturesState& state) {
  SettleTrades(state);
  ForEachContract(state, [](std::uint32_t /*number*/, FuturesContract& contract) {
    contract.settled_mark = contract.is_stale ? contract.settled_mark : contract.mark;
  });
  state.is_settled = true;
}

// One log entry's share of a second's work. Each function returns false once the entry's budget is
// spent.
class MarginCheckBatch {
 public:
  MarginCheckBatch(FuturesState& state, FuturesHost& host, const MarginCheckRules& rules)
      : state_(state), host_(host), rules_(rules) {}

  bool RunChecks() {
    while (HasBudget()) {
      if (checks_ % kPrefetchedChecks == 0) {
        PrefetchChecks(state_);
      }
      MarginGroup group{};
      if (!FindNext(state_, group)) {
        return true;
      }
      Check(group);
    }
    return false;
  }

  // A second ADL pass may cause takeovers, which may leave other insurance funds with a deficit.
  bool Settle() {
    std::uint32_t visited = 0;
    while (!state_.is_settled) {
      if (!RunChecks() || visited >= PriceHeaps::Walk::kMaxItems) {
        return false;
      }
      bool needs_checks = false;
      ForEachContract(state_, [&](std::uint32_t number, const FuturesContract& /*contract*/) {
        const Deleveraged done = RecoverDeficit(state_, host_, number);
        visited += done.visited;
        needs_checks = needs_checks || done.needs_checks;
      });
      if (!needs_checks) {
        SettleMarks(state_);
      }
    }
    return true;
  }

  bool SendForcedOrders() {
    while (!state_.check_queue.IsEmpty(MarginGroupQueue::List::kForced)) {
      if (!HasBudget()) {
        return false;
      }
      Check(MarginGroupByNumber(state_, state_.check_queue.First(MarginGroupQueue::List::kForced)));
    }
    return true;
  }

 private:
  [[nodiscard]] bool HasBudget() const {
    return checks_ < kChecksPerStep * rules_.max_steps && steps_ < rules_.max_steps &&
           !host_.IsBusy();
  }
  void Check(const MarginGroup& group) {
    ++checks_;
    steps_ += CheckMarginGroup(state_, host_, group, rules_.calls_margin) ? 1U : 0U;
  }

  FuturesState& state_;
  FuturesHost& host_;
  const MarginCheckRules& rules_;
  std::uint32_t checks_ = 0;
  std::uint32_t steps_ = 0;
};

}  // namespace

void BeginMarginChecks(FuturesState& state) {
  state.check_queue.BeginSecond();
  state.next_threshold_contract = 1;
  state.is_settled = false;
}

bool CheckMargins(FuturesState& state, FuturesHost& host, const MarginCheckRules& rules) {
  MarginCheckBatch entry(state, host, rules);
  return state.Has(Safeguard::kDeficitsFirst) ? entry.Settle() && entry.SendForcedOrders()
                                              : entry.RunChecks();
}

void EndSecond(FuturesState& state) {
  if (!state.is_settled && state.safeguards().HasAny()) {
    SettleMarks(state);
  }
  ForEachContract(state, [&](std::uint32_t number, FuturesContract& contract) {
    if (contract.old_debt != 0 && HeldGainOfFund(state, number) == 0) {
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
    ChangeSpec(state, number, contract.spec);
  });
}

void EndUnpaidCredit(FuturesState& state) {
  ForEachContract(state, [&](std::uint32_t number, const FuturesContract& /*contract*/) {
    state.ContractAccountAt(state.PositionOfFund(number) / 2).fee_credit = 0;
  });
}

}  // namespace lockstep
