// UserService: passwords and second factors of existing users.
#include <sodium.h>

#include <algorithm>
#include <array>
#include <cctype>
#include <cstddef>
#include <cstdint>
#include <expected>
#include <iterator>
#include <span>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include "base/hex.h"
#include "base/time_units.h"
#include "services/auth/action.h"
#include "services/auth/auth_error.h"
#include "services/auth/credentials/fingerprint.h"
#include "services/auth/credentials/password_code.h"
#include "services/auth/credentials/totp.h"
#include "services/auth/customer_reset.h"
#include "services/auth/user_changes.h"
#include "services/auth/user_records.h"
#include "services/auth/user_service.h"
#include "services/auth/vault.h"

namespace lockstep {
namespace {

using Transaction = Vault::Transaction;

constexpr std::size_t kRecoveryCodes = 10;

// 16 characters of 5 random bits each: too many combinations to guess.
std::string NewRecoveryCode() {
  std::array<std::byte, 10> bytes{};
  randombytes_buf(bytes.data(), bytes.size());
  return Base32Encode(bytes);
}

std::vector<std::byte> SecretOf(const std::string& digits) {
  std::vector<std::byte> secret(digits.size() / 2);
  static_cast<void>(HexDecode(digits, secret));
  return secret;
}

std::string Upper(std::string_view text) {
  std::string upper(text);
  std::ranges::transform(upper, upper.begin(),
                         [](unsigned char c) { return static_cast<char>(std::toupper(c)); });
  return upper;
}

}  // namespace

AuthResult<bool> UserService::UseCode(const Caller& caller, User& user, std::string_view code) {
  if (caller.is_trusted || user.totp_secret.empty()) {
    return true;
  }
  if (auto admitted = AdmitCode(caller, user); !admitted) {
    return admitted;
  }
  if (code.empty()) {
    return Refuse(AuthErrorKind::kCodeNeeded);
  }
  if (const auto step =
          FindTotpStep(SecretOf(user.totp_secret), code, NowMs() / kMsPerSecond, user.totp_step)) {
    user.totp_step = *step;
    return true;
  }
  if (std::erase(user.recovery_hashes, Fingerprint(Upper(code))) != 0) {
    return true;
  }
  limits_.RecordWrongCode(SourceOf(caller, user), clock_.WallNs());
  return Refuse(AuthErrorKind::kWrongCode);
}

AuthResult<bool> UserService::AdmitCode(const Caller& caller, const User& user) {
  const auto wait_s = limits_.WaitForCode(SourceOf(caller, user), clock_.WallNs());
  return wait_s ? AuthResult<bool>(std::unexpected(TooManyAttempts(*wait_s))) : true;
}

AuthResult<bool> UserService::CheckPassword(const Caller& caller, const User& user,
                                            std::string_view password) {
  if (const auto admitted = CountAttempt(caller, user.name); !admitted) {
    return std::unexpected(admitted.error());
  }
  if (hasher_.Verify(user.password, password)) {
    return true;
  }
  return vault_.Transact([&](Transaction& transaction) -> AuthResult<bool> {
    return LogRefused(transaction, caller, "CHECK_PASSWORD", user.name,
                      MakeAuthError(AuthErrorKind::kWrongLogin));
  });
}

template <class Change>
AuthResult<std::string> UserService::ChangeUser(const Caller& caller, std::string_view action,
                                                const std::string& name, const Change& change) {
  return vault_.Transact([&](Transaction& transaction) -> AuthResult<std::string> {
    const std::string record = UserRecordName(name);
    const auto text = transaction.Read(record);
    if (!text) {
      return Refuse(AuthErrorKind::kNotFound, "user");
    }
    User user = UserFromJson(*text);
    if (const AuthResult<bool> changed = change(transaction, user); !changed) {
      return LogRefused(transaction, caller, action, name, changed.error());
    }
    if (!caller.is_trusted) {
      ChargeToUser(transaction, user, UserGrowth::kLogin);
    }
    transaction.Write(record, ToJson(user));
    LogDone(transaction, caller, action, name);
    return name;
  });
}

AuthResult<std::string> UserService::ChangePassword(const Caller& caller, const LoggedIn& who,
                                                    std::string_view password,
                                                    std::string_view new_password,
                                                    std::string_view code) {
  if (const auto good = CheckNewPassword(who.user.name, new_password); !good) {
    return std::unexpected(good.error());
  }
  if (const auto right = CheckPassword(caller, who.user, password); !right) {
    return std::unexpected(right.error());
  }
  const std::string hash = hasher_.Hash(new_password);
  return ChangeUser(caller, "CHANGE_PASSWORD", who.user.name,
                    [&](Transaction& transaction, User& user) -> AuthResult<bool> {
                      if (user.password != who.user.password) {
                        // The password was changed in the meantime.
                        return Refuse(AuthErrorKind::kWrongLogin);
                      }
                      if (auto good = UseCode(caller, user, code); !good) {
                        return good;
                      }
                      SetPassword(user, hash);
                      EndSessions(transaction, user,
                                  [&](const UserSession& one) { return one.id != who.session; });
                      AnnounceNewCredentials(transaction, user);
                      return true;
                    });
}

AuthResult<std::string> UserService::RedeemPasswordCode(const Caller& caller, std::string_view name,
                                                        std::string_view code,
                                                        std::string_view password) {
  const std::string user_name = UserName(name).value_or("?");
  if (const auto good = CheckNewPassword(user_name, password); !good) {
    return std::unexpected(good.error());
  }
  if (const auto admitted = CountAttempt(caller, user_name); !admitted) {
    return std::unexpected(admitted.error());
  }
  const std::string code_hash = HashOfPasswordCode(user_name, code);
  const std::string hash = hasher_.Hash(password);
  return vault_.Transact([&](Transaction& transaction) -> AuthResult<std::string> {
    User user = ReadUserRecord(transaction, user_name).value_or(User());
    if (user.password_code.hash != code_hash || !HasValidPasswordCode(transaction, user)) {
      return LogRefused(transaction, caller, "REDEEM_CODE", user_name,
                        MakeAuthError(AuthErrorKind::kWrongOneTimeCode));
    }
    // The operator who issued the code knows it, and must not gain a role that was granted since.
    if (IsPrivileged(transaction, user)) {
      return LogRefused(transaction, caller, "REDEEM_CODE", user_name,
                        MakeAuthError(AuthErrorKind::kNotAllowed,
                                      "An operator's password is set on the Auth host."));
    }
    // Otherwise the operator who has seen the code could use it when the hold is over, or lifted.
    const bool is_held = separates_duties();
    const std::int64_t hold_end_ms =
        user.is_new ? kHeldUntilLiftedMs : transaction.NowMs() + kDefaultHoldMs;
    AnnounceNewCredentials(transaction, user, user.is_new && !is_held ? 0 : kDefaultHoldMs);
    user.reset_hold_until_ms = is_held ? std::max(user.reset_hold_until_ms, hold_end_ms) : 0;
    SetPassword(user, hash);
    user.has_used_code = true;
    WriteUserRecord(transaction, user);
    LogDone(transaction, caller, "REDEEM_CODE", user_name);
    return user_name;
  });
}

AuthResult<std::string> UserService::OfferTotp(const Caller& caller, const LoggedIn& who,
                                               std::string_view password) {
  if (const auto right = CheckPassword(caller, who.user, password); !right) {
    return std::unexpected(right.error());
  }
  std::array<std::byte, kTotpSecretBytes> secret{};
  randombytes_buf(secret.data(), secret.size());
  const std::string digits = HexEncode(secret);
  const auto offered = ChangeUser(
      caller, "OFFER_TOTP", who.user.name,
      [&](Transaction& /*transaction*/, User& user) -> AuthResult<bool> {
        if (!user.totp_secret.empty()) {
          return Refuse(AuthErrorKind::kConflict, "The user already has an authenticator.");
        }
        user.offered_totp_secret = digits;
        return true;
      });
  return offered ? AuthResult<std::string>(digits) : offered;
}

AuthResult<std::vector<std::string>> UserService::ConfirmTotp(const Caller& caller,
                                                              const LoggedIn& who,
                                                              std::string_view code) {
  // Limit the attempts: with a guessed code, an attacker could lock the user out.
  if (const auto admitted = AdmitCode(caller, who.user); !admitted) {
    return std::unexpected(admitted.error());
  }
  std::vector<std::string> codes(kRecoveryCodes);
  std::ranges::generate(codes, NewRecoveryCode);
  const auto confirmed = ChangeUser(
      caller, "CONFIRM_TOTP", who.user.name,
      [&](Transaction& transaction, User& user) -> AuthResult<bool> {
        if (user.offered_totp_secret.empty()) {
          return Refuse(AuthErrorKind::kConflict, "Request a secret for the authenticator first.");
        }
        const auto step =
            FindTotpStep(SecretOf(user.offered_totp_secret), code, NowMs() / kMsPerSecond, 0);
        if (!step) {
          return Refuse(AuthErrorKind::kWrongCode);
        }
        user.totp_secret = std::exchange(user.offered_totp_secret, "");
        user.totp_step = *step;
        user.recovery_hashes.clear();
        std::ranges::transform(codes, std::back_inserter(user.recovery_hashes),
                               [](const std::string& one) { return Fingerprint(one); });
        AnnounceNewCredentials(transaction, user);
        return true;
      });
  if (!confirmed) {
    if (confirmed.error().kind == AuthErrorKind::kWrongCode) {
      limits_.RecordWrongCode(SourceOf(caller, who.user), clock_.WallNs());
    }
    return std::unexpected(confirmed.error());
  }
  return codes;
}

AuthResult<std::string> UserService::RemoveTotp(const Caller& caller, const LoggedIn& who,
                                                std::string_view password, std::string_view code) {
  if (const auto right = CheckPassword(caller, who.user, password); !right) {
    return std::unexpected(right.error());
  }
  return ChangeUser(caller, "REMOVE_TOTP", who.user.name,
                    [&](Transaction& transaction, User& user) -> AuthResult<bool> {
                      if (user.totp_secret.empty()) {
                        return Refuse(AuthErrorKind::kConflict, "The user has no authenticator.");
                      }
                      if (auto good = UseCode(caller, user, code); !good) {
                        return good;
                      }
                      user.totp_secret.clear();
                      user.recovery_hashes.clear();
                      AnnounceNewCredentials(transaction, user, kDefaultHoldMs);
                      return true;
                    });
}

AuthResult<std::string> UserService::ResetPassword(const Caller& caller, const std::string& name,
                                                   std::string_view password, bool without_totp,
                                                   std::int64_t hold_ms) {
  if (const auto good = CheckNewPassword(name, password); !good) {
    return std::unexpected(good.error());
  }
  const std::string hash = hasher_.Hash(password);
  return ChangeUser(caller, "RESET_PASSWORD", name,
                    [&](Transaction& transaction, User& user) -> AuthResult<bool> {
                      SetPassword(user, hash);
                      EndSessions(transaction, user, [](const UserSession&) { return true; });
                      AnnounceNewCredentials(transaction, user, hold_ms);
                      user.has_used_code = false;
                      user.reset_hold_until_ms = 0;
                      user.password_resetter.clear();
                      user.totp_resetter.clear();
                      if (without_totp) {
                        user.totp_secret.clear();
                        user.recovery_hashes.clear();
                      }
                      return true;
                    });
}

AuthResult<std::string> UserService::SetDisabled(const Caller& caller, const std::string& name,
                                                 bool disabled) {
  return ChangeUser(caller, disabled ? "DISABLE_USER" : "ENABLE_USER", name,
                    [&](Transaction& transaction, User& user) -> AuthResult<bool> {
                      SetUserDisabled(transaction, user, disabled);
                      return true;
                    });
}

}  // namespace lockstep
