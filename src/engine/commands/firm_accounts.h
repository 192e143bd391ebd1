// The accounts of a firm's drop copy: "A firm's drop copy" in docs/reference/matching.md.
#pragma once

#include <cstddef>
#include <cstdint>
#include <cstring>
#include <span>

#include "engine/book/slots.h"
#include "engine/checks/share_checks.h"
#include "engine/state/engine_state.h"

namespace lockstep {

// Returns 0 if there are too few bytes.
[[nodiscard]] inline std::uint64_t FirstAccountIn(std::span<const std::byte> ids) {
  std::uint64_t id = 0;
  if (ids.size() >= sizeof(id)) {
    std::memcpy(&id, ids.data(), sizeof(id));
  }
  return id;
}

// Records the owner before the sub-account's first report, and adds the account's row if needed.
inline void LinkSubAccount(EngineState& state, std::uint64_t id, std::uint32_t owner) {
  AccountSlot account = state.accounts.Find(id);
  if (account == kNoAccount && id != 0 && MayAddAccount(state, false)) {
    account = state.accounts.AddLike(id, state.accounts.Find(owner));
  }
  state.customers.SetOwner(account, owner);
}

// Visits `main` and the accounts that it owns, by ascending id.
// Cost: the square of their number, which the Auth service limits.
void ForEachFirmAccount(const EngineState& state, AccountSlot main, const auto& visit) {
  for (std::uint64_t last_id = 0;;) {
    AccountSlot next = kNoAccount;
    const auto consider = [&](AccountSlot slot) {
      const std::uint64_t id = state.accounts[slot].id;
      next = id > last_id && (next == kNoAccount || id < state.accounts[next].id) ? slot : next;
      return 0U;
    };
    consider(main);
    static_cast<void>(state.customers.SumOfCustomer(state.accounts[main].id, consider));
    if (next == kNoAccount) {
      return;
    }
    last_id = state.accounts[next].id;
    visit(next);
  }
}

}  // namespace lockstep
