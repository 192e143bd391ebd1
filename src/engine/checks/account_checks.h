// Since rules 8, a registered account has no row until a command stores something for it. Until
// then, slot 0 of each table stands for the account: no balances, orders or profile.
// docs/reference/matching.md, "Registered accounts", has the rules.
#pragma once

#include <cstdint>

#include "engine/state/current_command.h"
#include "engine/state/engine_state.h"
#include "protocol/registered_accounts.h"
#include "protocol/rules.h"

namespace lockstep {

[[nodiscard]] inline bool IsSenderRegistered(const EngineState& state,
                                             const CommandContext& command) {
  return (command.flags & kCommandSenderIsRegistered) != 0 && command.account != 0 &&
         state.rules() >= kRulesOfRegisteredAccounts;
}

// `target`: the account in the command's body.
[[nodiscard]] inline bool IsTargetRegistered(const EngineState& state,
                                             const CommandContext& command, std::uint64_t target) {
  return (command.flags & kCommandTargetIsRegistered) != 0 && target != 0 &&
         state.rules() >= kRulesOfRegisteredAccounts;
}

// The first check of a command whose account has no row. `needs_room`: the command may store
// something for the account.
[[nodiscard]] inline RejectReason CheckAccountWithoutRow(const EngineState& state,
                                                         bool is_registered, bool needs_room) {
  if (!is_registered) {
    return RejectReason::UNKNOWN_ACCOUNT;
  }
  return needs_room && !state.HasRoomForAccount() ? RejectReason::EXCHANGE_FULL
                                                  : RejectReason::NONE;
}

}  // namespace lockstep
