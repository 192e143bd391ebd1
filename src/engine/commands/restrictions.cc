#include "engine/commands/restrictions.h"

#include "engine/state/custody_tables.h"
#include "lockstep_sbe/AccountStatus.h"

namespace lockstep {

bool OwesShortfall(const EngineState& state, AccountSlot account) {
  const auto owes = [&](AccountSlot slot) {
    return state.custody->HasShortfall(state.accounts[slot].id) ? 1U : 0U;
  };
  return state.custody != nullptr && !state.custody->shortfalls.rows().empty() &&
         state.customers.Sum(account, owes) != 0;
}

void Restrict(EngineState& state, MassCancels& cancels, std::uint64_t& budget,
              AccountSlot account) {
  state.accounts.SetStatus(account, sbe::AccountStatus::DISABLED, true);
  for (const SymbolSlot slot : state.symbols.by_id()) {
    if (AcceptsCancels(state, state.symbols[slot]) && state.orders.pairs.Find(account, slot) != 0) {
      cancels.CancelWithin(budget, account, cancels.ForbiddenOrders(account, slot),
                           EndReason::CANCEL_ALL);
    }
  }
}

void EndRestrictionsIfPaid(EngineState& state, const Reporter& reporter, AccountSlot debtor) {
  if (OwesShortfall(state, debtor)) {
    return;
  }
  ForEachAccountById(state, debtor, [&](AccountSlot account) {
    if (state.accounts[account].is_restricted) {
      state.accounts.SetStatus(account, sbe::AccountStatus::ACTIVE);
      reporter.Unsolicited([&] { reporter.ReportAccount(account); });
    }
  });
}

}  // namespace lockstep
