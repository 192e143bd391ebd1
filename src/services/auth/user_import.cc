#include "services/auth/user_import.h"

#include <sodium.h>

#include <algorithm>
#include <array>
#include <cstddef>
#include <cstdint>
#include <optional>
#include <span>
#include <string>
#include <utility>
#include <vector>

#include "base/hex.h"
#include "protocol/registered_accounts.h"
#include "services/auth/account_owners.h"
#include "services/auth/action.h"
#include "services/auth/auth_error.h"
#include "services/auth/credentials/fingerprint.h"
#include "services/auth/credentials/foreign_password.h"
#include "services/auth/credentials/password_code.h"
#include "services/auth/credentials/totp.h"
#include "services/auth/credentials/user_name.h"
#include "services/auth/customer_reset.h"
#include "services/auth/user_changes.h"
#include "services/auth/user_records.h"
#include "services/auth/user_roles.h"
#include "services/auth/vault.h"
#include "services/store/record_store.h"

namespace lockstep {
namespace {

// A user takes three records. The others are the next id, the audit log and their like.
constexpr std::size_t kImportedPerCommit = (RecordStore::kMaxWrites - 8) / 3;
constexpr std::size_t kListedUsersPerPage = 1'000;
constexpr std::size_t kLiftedUsersPerPage = 250;
// In the log: three records with their overhead, and a share of an audit line.
constexpr std::uint64_t kImportedUserBytes = 1'200;

bool AwaitsCode(const User& user) {
  return user.password.empty() && RolesOf(user) == 0 &&
         (user.is_new || user.password_code.hash.empty());
}

ListedUser ToListedUser(Vault::Transaction& transaction, const User& user) {
  ListedUser listed{.name = user.name,
                    .account = user.accounts.at(0).id,
                    .import_name = user.import_name,
                    .awaits_code = !user.import_name.empty() && AwaitsCode(user),
                    .login_id = user.imported_login};
  if (listed.awaits_code && HasValidPasswordCode(transaction, user)) {
    listed.code_id = IdOfPasswordCode(user.password_code.hash);
    listed.code_expires_ms = user.password_code.expires_ms;
  }
  return listed;
}

// An import never replaces an authenticator.
bool TakesLogin(const User& user) { return user.is_new && user.imported_login.empty(); }

bool HasNews(const UserToImport& one, const User& user) {
  return (TakesLogin(user) && !one.login.Id().empty()) ||
         (!one.code_hash.empty() && one.code_hash != user.password_code.hash);
}

void ImportCredentials(Vault::Transaction& transaction, const UserImport& import,
                       const UserToImport& one, User& user) {
  if (const std::string& secret = one.login.totp_secret; !secret.empty() && TakesLogin(user)) {
    std::array<std::byte, kTotpSecretBytes> unknown{};
    randombytes_buf(unknown.data(), unknown.size());
    user.totp_secret = secret == ImportedLogin::kLostSecret ? HexEncode(unknown) : secret;
    user.totp_resetter = import.resetter;
  }
  if (TakesLogin(user)) {
    user.imported_login = one.login.Id();
  }
  if (one.login.password_hash.empty()) {
    user.password_code = {.hash = one.code_hash,
                          .expires_ms = transaction.NowMs() + import.code_life_ms,
                          .timeline = transaction.Timeline()};
  } else {
    SetPassword(user, one.login.password_hash);
    user.has_used_code = true;
  }
  if (!import.resetter.empty()) {
    user.password_resetter = import.resetter;
    user.reset_hold_until_ms = kHeldUntilLiftedMs;
  }
}

bool AwaitsLift(const User& user, const std::string& import_name) {
  return user.import_name == import_name && user.reset_hold_until_ms == kHeldUntilLiftedMs &&
         !user.password.empty();
}

// With `is_optimistic`, none of the users is read: a read costs a request to the store.
AuthResult<std::vector<ListedUser>> ImportInOneCommit(Vault::Transaction& transaction,
                                                      const Caller& caller,
                                                      const UserImport& import,
                                                      std::span<const UserToImport> users,
                                                      bool is_optimistic) {
  std::vector<ListedUser> listed;
  std::string created;
  std::string renewed;
  for (const UserToImport& one : users) {
    if (is_optimistic) {
      transaction.AssumeAbsent(UserRecordName(one.name));
    }
    auto user = ReadUserRecord(transaction, one.name);
    if (!user) {
      transaction.MarkAsAddition();
      user = User{.name = one.name,
                  .created_ms = transaction.NowMs(),
                  .accounts = {OpenAccount(transaction, "main")},
                  .import_name = import.name,
                  .is_new = true};
      ImportCredentials(transaction, import, one, *user);
      const std::uint64_t account = user->accounts[0].id;
      if (account > kLastRegisteredAccount) {
        return Refuse(AuthErrorKind::kConflict, "The account ids are used up.");
      }
      RecordOwner(transaction, *user, account);
      WriteUserRecord(transaction, *user);
      // Only the first account may skip ids.
      if (is_optimistic && created.empty()) {
        AssumeUnusedAccounts(transaction, users.size() - 1);
      }
      created +=
          (created.empty() ? "" : ",") + PercentEncoded(one.name) + ":" + std::to_string(account);
    } else if (import.renews_codes && user->import_name == import.name && AwaitsCode(*user) &&
               HasNews(one, *user)) {
      ImportCredentials(transaction, import, one, *user);
      AnnounceNewCredentials(transaction, *user);
      WriteUserRecord(transaction, *user);
      renewed += (renewed.empty() ? "" : ",") + PercentEncoded(one.name);
    }
    listed.push_back(ToListedUser(transaction, *user));
  }
  if (!created.empty() || !renewed.empty()) {
    LogDone(transaction, caller, "IMPORT_USERS", "",
            {{"import", import.name}, {"created", created}, {"newCodes", renewed}});
  }
  return listed;
}

}  // namespace

bool ImportedLogin::IsValid() const {
  std::vector<std::byte> secret(totp_secret.size() / 2);
  return (password_hash.empty() || IsForeignHash(password_hash)) &&
         (totp_secret.empty() || totp_secret == kLostSecret ||
          (secret.size() >= 10 && secret.size() <= 64 && HexDecode(totp_secret, secret)));
}

std::string ImportedLogin::Id() const {
  const std::string both = password_hash + ":" + totp_secret;
  return both == ":" ? "" : Fingerprint(both).substr(0, 16);
}

AuthResult<std::vector<ListedUser>> ImportUsers(Vault& vault, const Caller& caller,
                                                const UserImport& import,
                                                std::span<const UserToImport> users) {
  std::vector<ListedUser> all;
  while (!users.empty()) {
    const auto part = users.first(std::min(users.size(), kImportedPerCommit));
    users = users.subspan(part.size());
    bool is_optimistic = !import.renews_codes;
    const auto listed = vault.Transact([&](Vault::Transaction& transaction) {
      return ImportInOneCommit(transaction, caller, import, part,
                               std::exchange(is_optimistic, false));
    });
    if (!listed) {
      return listed;
    }
    all.insert(all.end(), listed->begin(), listed->end());
  }
  return all;
}

AuthResult<LiftedHolds> LiftImportHolds(Vault& vault, const Caller& caller,
                                        const std::string& import_name,
                                        const std::string& operator_name,
                                        const std::string& after_name) {
  const auto records = vault.List(
      kUserRecords, after_name.empty() ? "" : UserRecordName(after_name), kLiftedUsersPerPage);
  if (!records) {
    return Refuse(AuthErrorKind::kStoreFailed);
  }
  LiftedHolds page;
  std::vector<std::string> held;
  for (const Vault::OpenedRecord& record : *records) {
    const User user = UserFromJson(record.text);
    page.last = user.name;
    if (AwaitsLift(user, import_name)) {
      held.push_back(user.name);
    }
  }
  for (std::span<const std::string> rest = held; !rest.empty();) {
    const auto part = rest.first(std::min(rest.size(), kImportedPerCommit));
    rest = rest.subspan(part.size());
    const auto counted = vault.Transact([&](Vault::Transaction& transaction) {
      LiftedHolds sum = page;
      std::string names;
      for (const std::string& name : part) {
        auto user = ReadUserRecord(transaction, name);
        if (!user || !AwaitsLift(*user, import_name)) {
          continue;
        }
        if (EndHold(transaction, *user, operator_name)) {
          ++sum.lifted;
          names += (names.empty() ? "" : ",") + PercentEncoded(name);
        } else {
          ++sum.refused;
        }
      }
      if (!names.empty()) {
        LogDone(transaction, caller, "LIFT_IMPORT_HOLDS", "",
                {{"import", import_name}, {"users", names}});
      }
      return AuthResult<LiftedHolds>(sum);
    });
    if (!counted) {
      return counted;
    }
    page = *counted;
  }
  return page;
}

AuthResult<UserPage> ListUsers(Vault& vault, const std::string& after_name) {
  const auto records = vault.List(
      kUserRecords, after_name.empty() ? "" : UserRecordName(after_name), kListedUsersPerPage);
  const auto room = records ? vault.store().Room() : std::nullopt;
  if (!records || !room) {
    return Refuse(AuthErrorKind::kStoreFailed);
  }
  return vault.Transact([&](Vault::Transaction& transaction) -> AuthResult<UserPage> {
    UserPage page;
    if (*room) {
      page.room = **room / kImportedUserBytes;
    }
    for (const Vault::OpenedRecord& record : *records) {
      page.users.push_back(ToListedUser(transaction, UserFromJson(record.text)));
    }
    return page;
  });
}

}  // namespace lockstep
