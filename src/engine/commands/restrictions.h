// Restricts the accounts of a customer who owes money: "Restricted accounts" in
// docs/reference/matching.md.
//
// A restricted account is DISABLED, so no request can pass its funds to an accomplice. Unlike a
// frozen account, it keeps its stops on contracts, and can close positions near the mark. An
// operator's freeze overrides a restriction, and stays when the restriction ends.
#pragma once

#include <cstdint>

#include "engine/book/slots.h"
#include "engine/events/reporter.h"
#include "engine/matching/mass_cancels.h"
#include "engine/state/engine_state.h"

namespace lockstep {

// Whether any account of this account's customer has a shortfall on this cluster.
[[nodiscard]] bool OwesShortfall(const EngineState& state, AccountSlot account);

// Restricts an active account, and cancels its orders except its stops on contracts.
void Restrict(EngineState& state, MassCancels& cancels, std::uint64_t& budget, AccountSlot account);

// Enables the customer's restricted accounts, unless the customer still has a shortfall.
void EndRestrictionsIfPaid(EngineState& state, const Reporter& reporter, AccountSlot debtor);

// Visits the accounts of this account's customer by ascending id. The order of the customer's own
// list differs between replicas.
void ForEachAccountById(const EngineState& state, AccountSlot account, const auto& visit) {
  for (std::uint64_t last_id = 0;;) {
    AccountSlot next = kNoAccount;
    state.customers.ForEach(account, [&](AccountSlot slot) {
      const std::uint64_t id = state.accounts[slot].id;
      next = id > last_id && (next == kNoAccount || id < state.accounts[next].id) ? slot : next;
    });
    if (next == kNoAccount) {
      return;
    }
    last_id = state.accounts[next].id;
    visit(next);
  }
}

}  // namespace lockstep
