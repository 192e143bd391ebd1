#include "auth_service/user_service.h"

#include <algorithm>
#include <cctype>

#include "auth/feed/key_change.h"
#include "auth/key_store.h"
#include "auth/permission_names.h"
#include "auth_service/account_owners.h"
#include "auth_service/user_roles.h"
#include "base/ascii.h"

namespace lockstep {
namespace {

using Transaction = Vault::Transaction;

constexpr std::size_t kMaxLabelBytes = 64;
constexpr char kNextAccount[] = "next-account";

void RemoveFromKeys(Transaction& transaction, User& user, std::uint32_t permissions) {
  std::erase_if(user.keys, [&](const std::string& api_key) {
    const auto text = transaction.Read(KeyRecordName(api_key));
    ApiKey key = text ? ApiKeyFromJson(*text) : ApiKey();
    if ((key.permissions & permissions) == 0) {
      return false;
    }
    key.permissions &= ~permissions;
    if (key.permissions == 0) {
      key.is_revoked = true;
      key.hmac_values.clear();
    }
    transaction.Write(KeyRecordName(api_key), ToJson(key));
    return key.is_revoked;
  });
}

// Returns the first of `count` unused ids.
std::uint64_t TakeAccountIds(Vault::Transaction& transaction, const UserSettings& settings,
                             std::uint64_t count) {
  const auto next = transaction.Read(kNextAccount);
  const std::uint64_t id = next ? std::stoull(*next) : settings.first_account;
  transaction.Write(kNextAccount, std::to_string(id + count));
  return id;
}

}  // namespace

AuthResult<std::string> UserName(std::string_view text) {
  std::string name(text);
  std::ranges::transform(name, name.begin(),
                         [](unsigned char c) { return static_cast<char>(std::tolower(c)); });
  const bool good = std::ranges::all_of(name, [](char c) {
    return IsLower(c) || IsDigit(c) || std::string_view("._-+@").contains(c);
  });
  if (!good || name.size() < 3 || name.size() > kMaxLabelBytes) {
    return Refuse(AuthErrorKind::kBadRequest,
                  "A name consists of 3 to 64 letters, digits, dots, '-', '_', '+' and '@'.");
  }
  return name;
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
    user.accounts.push_back({.id = OpenAccount(transaction), .label = "main"});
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
    if (const auto good = AssignRoles(user, roles); !good) {
      return LogRefused(transaction, caller, "SET_ROLES", name, good.error());
    }
    const std::uint32_t denied = kAllRoles & ~RolesOf(user);
    RemoveFromKeys(transaction, user, denied);
    EndSessions(transaction, user,
                [denied](const UserSession& one) { return (one.permissions & denied) != 0; });
    transaction.Write(UserRecordName(name), ToJson(user));
    LogDone(transaction, caller, "SET_ROLES", name,
            {{"roles", PermissionText(RolesOf(user), ',')}});
    return user;
  });
}

AuthResult<std::uint64_t> UserService::SkipAccounts(const Caller& caller, std::uint64_t count) {
  return vault_.Transact([&](Transaction& transaction) -> AuthResult<std::uint64_t> {
    const std::uint64_t next = TakeAccountIds(transaction, settings_, count) + count;
    LogDone(transaction, caller, "SKIP_ACCOUNTS", "", {{"next", std::to_string(next)}});
    return next;
  });
}

std::uint64_t UserService::OpenAccount(Transaction& transaction) const {
  const std::uint64_t id = TakeAccountIds(transaction, settings_, 1);
  // Announce the account to gateways as an API key that is always revoked: the feed has no other
  // kind of record.
  const std::string name = AccountChangeName(id);
  transaction.Write(KeyRecordName(name),
                    ToJson(ApiKey{.api_key = name, .account = id, .is_revoked = true}));
  return id;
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

AuthResult<bool> UserService::CountAttempt(const Caller& caller, const std::string& name) {
  if (const auto wait_s = limits_.CountLogin(caller.peer, name, clock_.WallNs())) {
    return std::unexpected(TooManyAttempts(*wait_s));
  }
  return true;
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
  if (const auto admitted = CountAttempt(caller, user_name); !admitted) {
    return std::unexpected(admitted.error());
  }
  const auto user = Find(user_name);
  if (!user && user.error().kind == AuthErrorKind::kStoreFailed) {
    return std::unexpected(user.error());
  }
  const bool matches = hasher_.Verify(user ? user->password : "", password);
  if (!matches) {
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
    UserAccount account{.id = OpenAccount(transaction), .label = *label};
    user.accounts.push_back(account);
    RecordOwner(transaction, user, account.id);
    transaction.Write(record, ToJson(user));
    LogDone(transaction, caller, "ADD_ACCOUNT", user.name,
            {{"account", std::to_string(account.id)}, {"label", account.label}});
    return account;
  });
}

}  // namespace lockstep
