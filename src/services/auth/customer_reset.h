// Support's reset of a customer's password or authenticator.
//
// Either ends the customer's sessions and suspends withdrawals for a day. A password reset also
// revokes the API keys, which a thief may have made. No operator can reset both credentials.
// A user with a role or a price feed's key cannot be reset here, not even by an ADMIN, who could
// otherwise become the second operator.
//
// With separate duties a reset also begins a hold, because the operator may now be able to log in.
// For a day the user's logins can neither move value nor create a key that could. Older keys keep
// their permissions, since no login reveals their secrets. An imported user's hold never expires:
// the funds may arrive later, and a customer who has never logged in would notice no theft.
// Threads: any.
#pragma once

#include <cstdint>
#include <string>

#include "protocol/permissions.h"
#include "services/auth/action.h"
#include "services/auth/auth_error.h"
#include "services/auth/user_records.h"
#include "services/auth/vault.h"

namespace lockstep {

// The end of a hold that only a second operator ends: the last second of the year 9999.
inline constexpr std::int64_t kHeldUntilLiftedMs = 253'402'300'799'000;

struct CustomerReset {
  enum class Credential : std::uint8_t { kPassword, kAuthenticator };

  std::string user;
  Credential credential = Credential::kPassword;
  // The id of a signed request, so that a replay gets no second code; empty: none.
  std::string request_id = {};
  std::string operator_name = {};  // the same for all accounts and keys of one operator
  bool begins_hold = false;
};

struct ResetOutcome {
  std::string code = {};  // for a password: the one-time code
  std::int64_t code_expires_ms = 0;
  std::int64_t held_until_ms = 0;
};

// kNotFound; kNotAllowed; kConflict: there is no authenticator, or this replays a password reset,
// whose code must stay secret. A replayed authenticator reset succeeds and changes nothing.
[[nodiscard]] AuthResult<ResetOutcome> ResetCustomer(Vault& vault, const Caller& caller,
                                                     const CustomerReset& reset);

// Ends the hold, and the suspension of withdrawals that came with it. Ignores `reset.credential`.
// Succeeds if there is no hold. kNotFound; kNeedsOtherOperator: this operator has reset one of the
// user's credentials; kConflict: the request has lifted an earlier hold.
[[nodiscard]] AuthResult<User> LiftResetHold(Vault& vault, const Caller& caller,
                                             const CustomerReset& reset);

// Ends the hold as LiftResetHold does, and saves the user. Returns false, and changes nothing, if
// this operator has reset one of the user's credentials.
[[nodiscard]] bool EndHold(Vault::Transaction& transaction, User& user,
                           const std::string& operator_name);

[[nodiscard]] inline bool IsHeldAfterReset(const User& user, std::int64_t now_ms) {
  return now_ms < user.reset_hold_until_ms;
}
// What remains of a login's permissions during the hold.
[[nodiscard]] constexpr std::uint32_t HeldPermissionsOf(std::uint32_t permissions) {
  return (permissions & kPermissionRead) |
         ((permissions & kPermissionTrade) != 0 ? kPermissionCancel | kPermissionReduce : 0U);
}

}  // namespace lockstep
