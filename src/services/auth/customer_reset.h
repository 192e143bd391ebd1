// Support's reset of a customer's password or authenticator.
//
// Either ends the customer's sessions and suspends withdrawals for a day. A password reset also
// revokes the API keys, which a thief may have made. No operator can reset both credentials.
// A user with a role or a price feed's key cannot be reset here, not even by an ADMIN, who could
// otherwise become the second operator.
// Threads: any.
#pragma once

#include <cstdint>
#include <string>

#include "services/auth/action.h"
#include "services/auth/auth_error.h"
#include "services/auth/vault.h"

namespace lockstep {

struct CustomerReset {
  enum class Credential : std::uint8_t { kPassword, kAuthenticator };

  std::string user;
  Credential credential = Credential::kPassword;
  // Of a signed request, whose bytes must not get a second code; empty: none.
  std::string request_id = {};
  std::string operator_name = {};  // the same for all accounts and keys of one operator
};

struct ResetOutcome {
  std::string code = {};  // for a password: the one-time code
  std::int64_t code_expires_ms = 0;
  std::int64_t held_until_ms = 0;
};

// kNotFound; kNotAllowed; kConflict: the request is a repeat, or there is no authenticator.
[[nodiscard]] AuthResult<ResetOutcome> ResetCustomer(Vault& vault, const Caller& caller,
                                                     const CustomerReset& reset);

}  // namespace lockstep
