#include "services/auth/customer_reset.h"

#include <algorithm>
#include <cstddef>
#include <cstdint>
#include <optional>
#include <string_view>
#include <utility>
#include <vector>

#include "services/auth/action.h"
#include "services/auth/auth_error.h"
#include "services/auth/credentials/password_code.h"
#include "services/auth/user_changes.h"
#include "services/auth/user_records.h"
#include "services/auth/user_service.h"
#include "services/auth/vault.h"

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

void NoteResetRequest(User& user, const std::string& request_id) {
  if (request_id.empty()) {
    return;
  }
  if (user.reset_requests.size() == kKeptResetRequests) {
    user.reset_requests.erase(user.reset_requests.begin());
  }
  user.reset_requests.push_back(request_id);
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
    if (!is_password && std::ranges::count(user->reset_requests, reset.request_id) != 0) {
      return ResetOutcome{.held_until_ms = user->held_until_ms};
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
    NoteResetRequest(*user, reset.request_id);
    EndSessions(transaction, *user, [](const UserSession&) { return true; });
    AnnounceNewCredentials(transaction, *user, UserService::kDefaultHoldMs);
    const std::int64_t hold_end_ms = transaction.NowMs() + UserService::kDefaultHoldMs;
    user->reset_hold_until_ms =
        reset.begins_hold ? std::max(user->reset_hold_until_ms, hold_end_ms) : 0;
    outcome.held_until_ms = user->held_until_ms;
    WriteUserRecord(transaction, *user);
    LogDone(transaction, caller, action, user->name);
    return outcome;
  });
}

bool EndHold(Vault::Transaction& transaction, User& user, const std::string& operator_name) {
  if (operator_name == user.password_resetter || operator_name == user.totp_resetter) {
    return false;
  }
  // A longer suspension has another cause.
  if (user.held_until_ms <= user.reset_hold_until_ms) {
    user.held_until_ms = 0;
  }
  user.reset_hold_until_ms = 0;
  AnnounceStanding(transaction, user);
  WriteUserRecord(transaction, user);
  return true;
}

AuthResult<User> LiftResetHold(Vault& vault, const Caller& caller, const CustomerReset& reset) {
  return vault.Transact([&](Vault::Transaction& transaction) -> AuthResult<User> {
    auto user = ReadUserRecord(transaction, reset.user);
    if (!user) {
      return Refuse(AuthErrorKind::kNotFound, "user");
    }
    if (user->reset_hold_until_ms == 0) {
      return *user;
    }
    const auto refuse = [&](AuthErrorKind kind, std::string_view text) {
      return LogRefused(transaction, caller, "LIFT_HOLD", user->name, MakeAuthError(kind, text));
    };
    if (std::ranges::count(user->reset_requests, reset.request_id) != 0) {
      return refuse(AuthErrorKind::kConflict,
                    "This request has lifted an earlier hold. The user was reset again since.");
    }
    NoteResetRequest(*user, reset.request_id);
    if (!EndHold(transaction, *user, reset.operator_name)) {
      return refuse(AuthErrorKind::kNeedsOtherOperator,
                    "lift this hold, because you have reset or imported the user's login");
    }
    LogDone(transaction, caller, "LIFT_HOLD", user->name);
    return *user;
  });
}

}  // namespace lockstep
