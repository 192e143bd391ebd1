#include "services/auth/customer_reset.h"

#include <algorithm>
#include <cstddef>
#include <optional>
#include <utility>
#include <vector>

#include "services/auth/credentials/password_code.h"
#include "services/auth/user_changes.h"
#include "services/auth/user_records.h"
#include "services/auth/user_service.h"

namespace lockstep {
namespace {

constexpr std::int64_t kResetCodeLifeMs = 86'400'000;
// A signature lasts a minute at most, and a user has few resets in that time.
constexpr std::size_t kKeptResetRequests = 8;

std::optional<AuthError> CheckReset(Vault::Transaction& transaction, const User& user,
                                    const CustomerReset& reset) {
  if (IsPrivileged(transaction, user)) {
    return MakeAuthError(AuthErrorKind::kNotAllowed,
                         "This user has a role or feeds prices. Use `lockstep auth user password` "
                         "on the Auth host.");
  }
  if (std::ranges::count(user.reset_requests, reset.request_id) != 0) {
    return MakeAuthError(AuthErrorKind::kConflict,
                         "This request was already executed. Send a new one for another code.");
  }
  if (reset.credential == CustomerReset::Credential::kAuthenticator && user.totp_secret.empty()) {
    return MakeAuthError(AuthErrorKind::kConflict, "The user has no authenticator.");
  }
  const bool is_password = reset.credential == CustomerReset::Credential::kPassword;
  const std::string& other = is_password ? user.totp_resetter : user.password_resetter;
  if (!other.empty() && other == reset.operator_name) {
    return MakeAuthError(
        AuthErrorKind::kNotAllowed,
        "You have reset this user's other credential. Another operator must reset this one.");
  }
  return std::nullopt;
}

void RevokeKeysOf(Vault::Transaction& transaction, User& user) {
  for (const std::string& api_key : std::vector(user.keys)) {
    if (auto key = ReadKeyRecord(transaction, api_key)) {
      RevokeKey(transaction, &user, std::move(*key));
    }
  }
}

}  // namespace

AuthResult<ResetOutcome> ResetCustomer(Vault& vault, const Caller& caller,
                                       const CustomerReset& reset) {
  const bool is_password = reset.credential == CustomerReset::Credential::kPassword;
  const char* const action = is_password ? "RESET_PASSWORD" : "RESET_AUTHENTICATOR";
  return vault.Transact([&](Vault::Transaction& transaction) -> AuthResult<ResetOutcome> {
    auto user = ReadUserRecord(transaction, reset.user);
    if (!user) {
      return Refuse(AuthErrorKind::kNotFound, "user");
    }
    if (const auto error = CheckReset(transaction, *user, reset)) {
      return LogRefused(transaction, caller, action, user->name, *error);
    }
    ResetOutcome outcome;
    if (is_password) {
      outcome = {.code = NewPasswordCode(),
                 .code_expires_ms = transaction.NowMs() + kResetCodeLifeMs};
      SetPassword(*user, "");
      user->password_code = {.hash = HashOfPasswordCode(user->name, outcome.code),
                             .expires_ms = outcome.code_expires_ms,
                             .timeline = transaction.Timeline()};
      user->password_resetter = reset.operator_name;
      RevokeKeysOf(transaction, *user);
    } else {
      user->totp_resetter = reset.operator_name;
      user->totp_secret.clear();
      user->recovery_hashes.clear();
    }
    user->offered_totp_secret.clear();
    if (!reset.request_id.empty()) {
      if (user->reset_requests.size() == kKeptResetRequests) {
        user->reset_requests.erase(user->reset_requests.begin());
      }
      user->reset_requests.push_back(reset.request_id);
    }
    EndSessions(transaction, *user, [](const UserSession&) { return true; });
    AnnounceNewCredentials(transaction, *user, UserService::kDefaultHoldMs);
    outcome.held_until_ms = user->held_until_ms;
    WriteUserRecord(transaction, *user);
    LogDone(transaction, caller, action, user->name);
    return outcome;
  });
}

}  // namespace lockstep
