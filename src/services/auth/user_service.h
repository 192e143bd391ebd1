// Users: registration, login, sessions, passwords and second factors.
//
// An unknown name and a wrong password get the same response after the same work. A refresh token
// works once. If a used token is presented again, it has been stolen, and the sender may be the
// user or the thief; so the session ends.
// Threads: any; methods that take a password use tens of milliseconds of CPU time.
#pragma once

#include <cstddef>
#include <cstdint>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "base/clock.h"
#include "services/auth/action.h"
#include "services/auth/auth_error.h"
#include "services/auth/credentials/attempt_limits.h"
#include "services/auth/credentials/password.h"
#include "services/auth/token_service.h"
#include "services/auth/user_records.h"
#include "services/auth/vault.h"

namespace lockstep {

struct UserSettings {
  bool registration_is_open = true;  // false: only the command line can create users
  PasswordCost password_cost;
  AttemptSettings attempts;
  std::uint64_t disk_reserve_mib = 0;  // see StoreShare
  // A reset holds the customer's funds (customer_reset.h), no login gets kProgramPermissions, and a
  // key gets them only from the command line or from two operators.
  bool separates_duties = false;
};

struct Tokens {
  std::string user;
  std::string access_token;
  std::string refresh_token;
  std::int64_t expires_in_s = 0;  // lifetime of the access token
};

// The user and session of a request, from its token and confirmed by the store.
struct LoggedIn {
  User user;
  std::string session;
  std::uint32_t permissions = 0;  // the session's; during a hold its token has fewer
  std::uint64_t account = 0;
};

// What the tokens of a session permit at the gateways.
struct SessionAttributes {
  std::optional<std::uint64_t> account = {};      // one of the user's accounts; default: the first
  std::optional<std::uint32_t> permissions = {};  // default: kDefaultPermissions
};

class UserService {
 public:
  static constexpr std::size_t kMinPasswordBytes = 12;
  static constexpr std::size_t kMaxPasswordBytes = 1'024;
  // One more login ends the least recently used session.
  static constexpr std::size_t kMaxSessions = 20;
  static constexpr std::size_t kMaxAccounts = 50;
  static constexpr std::int64_t kSessionLifeMs = 30 * std::int64_t{86'400'000};  // when idle
  // How long withdrawals stay suspended after a reset or the removal of the authenticator.
  static constexpr std::int64_t kDefaultHoldMs = 86'400'000;

  UserService(Vault& vault, TokenService& tokens, const Clock& clock, const UserSettings& settings);

  [[nodiscard]] AuthResult<User> Register(const Caller& caller, std::string_view name,
                                          std::string_view password);
  // `code`: from the authenticator, or a recovery code; empty: none.
  [[nodiscard]] AuthResult<Tokens> LogIn(const Caller& caller, std::string_view name,
                                         std::string_view password, std::string_view code,
                                         const SessionAttributes& attributes = {});
  [[nodiscard]] AuthResult<Tokens> Refresh(const Caller& caller, std::string_view refresh_token);
  [[nodiscard]] AuthResult<LoggedIn> Authenticate(std::string_view access_token);
  [[nodiscard]] AuthResult<std::string> EndSession(const Caller& caller, const std::string& user,
                                                   const std::string& session);
  // Also ends all of the user's other sessions.
  [[nodiscard]] AuthResult<std::string> ChangePassword(const Caller& caller, const LoggedIn& who,
                                                       std::string_view password,
                                                       std::string_view new_password,
                                                       std::string_view code);
  // Sets the password with a one-time code, and keeps the authenticator. Unless this is an imported
  // user's first password, it suspends withdrawals. A guess counts as a login. kWrongOneTimeCode.
  [[nodiscard]] AuthResult<std::string> RedeemPasswordCode(const Caller& caller,
                                                           std::string_view name,
                                                           std::string_view code,
                                                           std::string_view password);

  // Returns a secret for the authenticator, in hexadecimal. It takes effect when ConfirmTotp
  // receives a matching code.
  [[nodiscard]] AuthResult<std::string> OfferTotp(const Caller& caller, const LoggedIn& who,
                                                  std::string_view password);
  // Returns recovery codes; each works once.
  [[nodiscard]] AuthResult<std::vector<std::string>> ConfirmTotp(const Caller& caller,
                                                                 const LoggedIn& who,
                                                                 std::string_view code);
  [[nodiscard]] AuthResult<std::string> RemoveTotp(const Caller& caller, const LoggedIn& who,
                                                   std::string_view password,
                                                   std::string_view code);

  // Counts a request that may store something. Returns the seconds to wait if it is one too many.
  [[nodiscard]] std::optional<std::uint32_t> CountChange(const LoggedIn& who) {
    return limits_.CountChange(who.user.name, clock_.WallNs());
  }
  // The same for an operator's resets, which have a count of their own.
  [[nodiscard]] std::optional<std::uint32_t> CountReset(std::uint64_t operator_account) {
    return limits_.CountChange("reset " + std::to_string(operator_account), clock_.WallNs());
  }

  // Adds a sub-account.
  [[nodiscard]] AuthResult<UserAccount> AddAccount(const Caller& caller, const std::string& user,
                                                   const std::string& label);

  // ---- for operators, on the command line ----
  [[nodiscard]] AuthResult<User> Create(const Caller& caller, std::string_view name,
                                        std::string_view password, bool is_operator,
                                        std::uint32_t roles = 0);
  // Replaces the user's roles. Sessions with a removed role end, and keys lose it permanently; a
  // key with no other permission is revoked.
  [[nodiscard]] AuthResult<User> SetRoles(const Caller& caller, const std::string& name,
                                          std::uint32_t roles);
  [[nodiscard]] AuthResult<User> Find(const std::string& name);
  // Ends all sessions, and suspends withdrawals for `hold_ms`. Keeps the second factor unless
  // `without_totp`.
  [[nodiscard]] AuthResult<std::string> ResetPassword(const Caller& caller, const std::string& name,
                                                      std::string_view password, bool without_totp,
                                                      std::int64_t hold_ms = kDefaultHoldMs);
  // Disabling ends the user's sessions and suspends the user's keys; enabling restores the keys.
  [[nodiscard]] AuthResult<std::string> SetDisabled(const Caller& caller, const std::string& name,
                                                    bool disabled);
  // Makes an account without an owner a sub-account of the user, with the keys that it may have.
  // Cost: reads all keys.
  [[nodiscard]] AuthResult<User> AttachAccount(const Caller& caller, const std::string& name,
                                               std::uint64_t account);
  // Leaves `count` account ids unused, because a restored store has forgotten its newest accounts.
  // Returns the next id.
  [[nodiscard]] AuthResult<std::uint64_t> SkipAccounts(const Caller& caller, std::uint64_t count);

  // Checks and consumes a code, if `user` has a second factor. The caller saves `user` afterwards.
  // Wrong codes are limited.
  [[nodiscard]] AuthResult<bool> UseCode(const Caller& caller, User& user, std::string_view code);

  // A wrong password counts as a failed login.
  [[nodiscard]] AuthResult<bool> CheckPassword(const Caller& caller, const User& user,
                                               std::string_view password);

  [[nodiscard]] const PasswordHasher& hasher() const { return hasher_; }
  [[nodiscard]] bool separates_duties() const { return settings_.separates_duties; }

 private:
  [[nodiscard]] std::int64_t NowMs() const { return clock_.WallNs() / 1'000'000; }
  [[nodiscard]] static AuthResult<bool> CheckNewPassword(std::string_view name,
                                                         std::string_view password);
  [[nodiscard]] static AttemptSource SourceOf(const Caller& caller, const User& user);
  // Counts a password or a one-time code. Returns the user, who has only a name if it is unknown.
  [[nodiscard]] AuthResult<User> CountAttempt(const Caller& caller, const std::string& name);
  // Whether another code may be tried for this user.
  [[nodiscard]] AuthResult<bool> AdmitCode(const Caller& caller, const User& user);
  // Reads the user and calls `change(transaction, user)`, which may reject the action. Then saves
  // the user and logs `action`.
  template <class Change>
  [[nodiscard]] AuthResult<std::string> ChangeUser(const Caller& caller, std::string_view action,
                                                   const std::string& name, const Change& change);
  [[nodiscard]] AuthResult<Tokens> BeginSession(const Caller& caller, const User& known,
                                                std::string_view code,
                                                const SessionAttributes& attributes,
                                                const std::string& upgraded_hash);
  [[nodiscard]] AuthResult<bool> Apply(const SessionAttributes& attributes, const User& user,
                                       UserSession& session) const;
  // With separate duties, removes the permissions of a program. kNotAllowed: no other one is left.
  [[nodiscard]] AuthResult<bool> DropProgramPermissions(UserSession& session) const;
  [[nodiscard]] AuthResult<Tokens> TokensFor(const User& user, UserSession session,
                                             std::string refresh_token);

  Vault& vault_;
  TokenService& tokens_;
  const Clock& clock_;
  const UserSettings settings_;
  const PasswordHasher hasher_;
  AttemptLimits limits_;
};

// Converts ASCII letters to lower case. kBadRequest: a character or the length is not allowed.
[[nodiscard]] AuthResult<std::string> UserName(std::string_view text);
// Validates the label of a key or an account. kBadRequest.
[[nodiscard]] AuthResult<std::string> Label(std::string_view text);

}  // namespace lockstep
