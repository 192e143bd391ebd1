#include "services/auth/user_service.h"

#include <algorithm>
#include <cstddef>
#include <cstdint>
#include <expected>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include "auth/key_store.h"
#include "auth/permission_names.h"
#include "base/ascii.h"
#include "base/clock.h"
#include "base/status.h"
#include "protocol/registered_accounts.h"
#include "services/auth/account_owners.h"
#include "services/auth/action.h"
#include "services/auth/auth_error.h"
#include "services/auth/credentials/user_name.h"
#include "services/auth/key_service.h"
#include "services/auth/token_service.h"
#include "services/auth/user_changes.h"
#include "services/auth/user_records.h"
#include "services/auth/user_roles.h"
#include "services/auth/vault.h"

namespace lockstep {
namespace {

using Transaction = Vault::Transaction;

constexpr std::size_t kMaxLabelBytes = 64;
constexpr char kNoIdsLeft[] = "Account ids end at 4294967295.";

// Returns the keys of an account that were recovered without their user.
Result<std::vector<std::string>> FindOrphanedKeys(Vault& vault, std::uint64_t account) {
  constexpr std::size_t kKeysPerPage = 1'000;
  std::vector<std::string> found;
  for (std::uint64_t version = 0;;) {
    LOCKSTEP_ASSIGN_OR_RETURN(const auto page,
                              vault.ListChanged(kKeyRecords, version, kKeysPerPage));
    for (const Vault::OpenedRecord& record : page.records) {
      const ApiKey key = record.text.empty() ? ApiKey() : ApiKeyFromJson(record.text);
      if (key.account == account && key.user.empty() && !key.is_revoked) {
        found.push_back(key.api_key);
      }
    }
    if (!page.more) {
      return found;
    }
    version = page.records.back().version;
  }
}

// The keys lose their roles, which nobody has granted to this user.
void HandOverKeys(Transaction& transaction, User& user, const std::vector<std::string>& api_keys) {
  for (const std::string& api_key : api_keys) {
    auto key = ReadKeyRecord(transaction, api_key);
    if (!key || key->is_revoked || !key->user.empty()) {
      continue;
    }
    key->user = user.name;
    key->permissions &= ~kAllRoles;
    key->is_suspended = user.is_disabled;
    if (key->permissions == 0 || user.keys.size() >= KeyService::kMaxKeys) {
      RevokeKey(transaction, nullptr, std::move(*key));
    } else {
      user.keys.push_back(api_key);
      WriteKeyRecord(transaction, std::move(*key));
    }
  }
}

}  // namespace

AuthResult<std::string> UserName(std::string_view text) {
  if (!IsUserName(text)) {
    return Refuse(AuthErrorKind::kBadRequest,
                  "A name is an e-mail address, or consists of 3 to 64 letters, digits, dots, '-', "
                  "'_', '+' and '@'.");
  }
  return LowerCase(text);
}

AuthResult<std::string> Label(std::string_view text) {
  const bool good = std::ranges::none_of(text, [](unsigned char c) { return c < ' '; });
  if (!good || text.empty() || text.size() > kMaxLabelBytes) {
    return Refuse(AuthErrorKind::kBadRequest, "A label must be 1 to 64 bytes of text.");
  }
  return std::string(text);
}

UserService::UserService(Vault& vault, TokenService& tokens, const Clock& clock,
                         const UserSettings& settings)
    : vault_(vault),
      tokens_(tokens),
      clock_(clock),
      settings_(settings),
      hasher_(settings.password_cost),
      limits_(settings.attempts) {}

AuthResult<User> UserService::Register(const Caller& caller, std::string_view name,
                                       std::string_view password) {
  if (!settings_.registration_is_open) {
    return Refuse(AuthErrorKind::kNotAllowed,
                  "Registration is closed: only operators can create users.");
  }
  if (const auto wait_s = limits_.CountRegistration(caller.peer, clock_.WallNs())) {
    return std::unexpected(TooManyAttempts(*wait_s));
  }
  return Create(caller, name, password, false);
}

AuthResult<User> UserService::Create(const Caller& caller, std::string_view name,
                                     std::string_view password, bool is_operator,
                                     std::uint32_t roles) {
  const auto user_name = UserName(name);
  if (!user_name) {
    return std::unexpected(user_name.error());
  }
  if (const auto good = CheckNewPassword(*user_name, password); !good) {
    return std::unexpected(good.error());
  }
  const std::string hash = hasher_.Hash(password);
  return vault_.Transact([&](Transaction& transaction) -> AuthResult<User> {
    const std::string record = UserRecordName(*user_name);
    if (transaction.Read(record)) {
      return LogRefused(transaction, caller, "REGISTER", *user_name,
                        MakeAuthError(AuthErrorKind::kNameTaken));
    }
    User user{.name = *user_name, .password = hash, .created_ms = NowMs()};
    if (const auto good = AssignRoles(user, is_operator ? roles | kPermissionAdmin : roles);
        !good) {
      return std::unexpected(good.error());
    }
    transaction.MarkAsAddition();
    user.accounts.push_back(OpenAccount(transaction, "main"));
    if (user.accounts[0].id > kLastRegisteredAccount) {
      return Refuse(AuthErrorKind::kConflict, kNoIdsLeft);
    }
    RecordOwner(transaction, user, user.accounts[0].id);
    transaction.Write(record, ToJson(user));
    LogDone(transaction, caller, "REGISTER", user.name,
            {{"account", std::to_string(user.accounts[0].id)},
             {"operator", user.is_operator ? "true" : "false"},
             {"roles", PermissionText(RolesOf(user), ',')}});
    return user;
  });
}

AuthResult<User> UserService::SetRoles(const Caller& caller, const std::string& name,
                                       std::uint32_t roles) {
  return vault_.Transact([&](Transaction& transaction) -> AuthResult<User> {
    const auto text = transaction.Read(UserRecordName(name));
    if (!text) {
      return Refuse(AuthErrorKind::kNotFound, "user");
    }
    User user = UserFromJson(*text);
    if (roles != 0 && user.has_used_code) {
      return LogRefused(
          transaction, caller, "SET_ROLES", name,
          MakeAuthError(AuthErrorKind::kNotAllowed,
                        "An operator has imported the password, or has seen its one-time code. "
                        "First set a new one with `lockstep auth user password`."));
    }
    if (const auto good = AssignRoles(user, roles); !good) {
      return LogRefused(transaction, caller, "SET_ROLES", name, good.error());
    }
    EnforceRoles(transaction, user);
    transaction.Write(UserRecordName(name), ToJson(user));
    LogDone(transaction, caller, "SET_ROLES", name,
            {{"roles", PermissionText(RolesOf(user), ',')}});
    return user;
  });
}

AuthResult<std::uint64_t> UserService::SkipAccounts(const Caller& caller, std::uint64_t count) {
  return vault_.Transact([&](Transaction& transaction) -> AuthResult<std::uint64_t> {
    const std::uint64_t next = NextAccount(transaction) + count;
    if (next > kLastRegisteredAccount) {
      return Refuse(AuthErrorKind::kConflict, kNoIdsLeft);
    }
    ContinueAccountsAbove(transaction, next - 1);
    LogDone(transaction, caller, "SKIP_ACCOUNTS", "", {{"next", std::to_string(next)}});
    return next;
  });
}

AuthResult<User> UserService::AttachAccount(const Caller& caller, const std::string& name,
                                            std::uint64_t account) {
  const auto orphaned_keys = FindOrphanedKeys(vault_, account);
  if (!orphaned_keys) {
    return Refuse(AuthErrorKind::kStoreFailed);
  }
  return vault_.Transact([&](Transaction& transaction) -> AuthResult<User> {
    const auto refuse = [&](AuthErrorKind kind, const std::string& text) {
      return LogRefused(transaction, caller, "ATTACH_ACCOUNT", name, MakeAuthError(kind, text));
    };
    auto user = ReadUserRecord(transaction, name);
    if (!user) {
      return refuse(AuthErrorKind::kNotFound, "user");
    }
    if (const auto owner = OwnerOf(transaction, account)) {
      return refuse(AuthErrorKind::kConflict,
                    "This account belongs to " + owner->name + ", and keeps its owner for ever.");
    }
    if (user->accounts.size() >= kMaxAccounts) {
      return refuse(AuthErrorKind::kTooMany, std::to_string(kMaxAccounts) + " accounts");
    }
    ReserveAccount(transaction, account);
    user->accounts.push_back({.id = account,
                              .label = "attached",
                              .opened_ms = IssueOf(transaction, account).value_or(0),
                              .is_attached = true});
    RecordOwner(transaction, *user, account);
    HandOverKeys(transaction, *user, *orphaned_keys);
    WriteUserRecord(transaction, *user);
    LogDone(transaction, caller, "ATTACH_ACCOUNT", name, {{"account", std::to_string(account)}});
    return *user;
  });
}

AuthResult<bool> UserService::CheckNewPassword(std::string_view name, std::string_view password) {
  if (password.size() < kMinPasswordBytes || password.size() > kMaxPasswordBytes) {
    return Refuse(AuthErrorKind::kBadRequest, "A password must have 12 to 1024 bytes.");
  }
  if (password.contains(name)) {
    return Refuse(AuthErrorKind::kBadRequest, "The password must not contain the name.");
  }
  return true;
}

AuthResult<User> UserService::CountAttempt(const Caller& caller, const std::string& name) {
  if (const auto wait_s = limits_.CountAddress(caller.peer, clock_.WallNs())) {
    return std::unexpected(TooManyAttempts(*wait_s));
  }
  auto user = vault_.Transact([&](Transaction& transaction) -> AuthResult<User> {
    return ReadUserRecord(transaction, name).value_or(User{.name = name});
  });
  if (!user) {
    return user;
  }
  if (const auto wait_s = limits_.CountPassword(SourceOf(caller, *user), clock_.WallNs())) {
    return std::unexpected(TooManyAttempts(*wait_s));
  }
  return user;
}

AuthResult<User> UserService::Find(const std::string& name) {
  return vault_.Transact([&](Transaction& transaction) -> AuthResult<User> {
    const auto text = transaction.Read(UserRecordName(name));
    return text ? AuthResult<User>(UserFromJson(*text)) : Refuse(AuthErrorKind::kNotFound, "user");
  });
}

AuthResult<Tokens> UserService::LogIn(const Caller& caller, std::string_view name,
                                      std::string_view password, std::string_view code,
                                      const SessionAttributes& attributes) {
  // Treat an invalid name like an unknown user.
  const std::string user_name = UserName(name).value_or("?");
  const auto user = CountAttempt(caller, user_name);
  if (!user) {
    return std::unexpected(user.error());
  }
  if (!hasher_.Verify(user->password, password)) {
    return vault_.Transact([&](Transaction& transaction) -> AuthResult<Tokens> {
      return LogRefused(transaction, caller, "LOG_IN", user_name,
                        MakeAuthError(AuthErrorKind::kWrongLogin));
    });
  }
  const std::string upgraded_hash =
      hasher_.NeedsRehash(user->password) ? hasher_.Hash(password) : std::string();
  return BeginSession(caller, *user, code, attributes, upgraded_hash);
}

AuthResult<UserAccount> UserService::AddAccount(const Caller& caller, const std::string& user_name,
                                                const std::string& text) {
  const auto label = Label(text);
  if (!label) {
    return std::unexpected(label.error());
  }
  return vault_.Transact([&](Transaction& transaction) -> AuthResult<UserAccount> {
    const std::string record = UserRecordName(user_name);
    const auto known = transaction.Read(record);
    User user = known ? UserFromJson(*known) : User();
    if (user.accounts.size() >= kMaxAccounts) {
      return Refuse(AuthErrorKind::kTooMany, std::to_string(kMaxAccounts) + " accounts");
    }
    ChargeToUser(transaction, user, UserGrowth::kKeyOrAccount);
    UserAccount account = OpenAccount(transaction, *label);
    if (account.id > kLastRegisteredAccount) {
      return Refuse(AuthErrorKind::kConflict, kNoIdsLeft);
    }
    user.accounts.push_back(account);
    RecordOwner(transaction, user, account.id);
    transaction.Write(record, ToJson(user));
    LogDone(transaction, caller, "ADD_ACCOUNT", user.name,
            {{"account", std::to_string(account.id)}, {"label", account.label}});
    return account;
  });
}

}  // namespace lockstep
