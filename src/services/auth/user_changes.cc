#include "services/auth/user_changes.h"

#include <algorithm>
#include <cstddef>
#include <cstdint>
#include <functional>
#include <optional>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include "auth/feed/key_change.h"
#include "auth/key_store.h"
#include "base/time_units.h"
#include "services/auth/user_records.h"
#include "services/auth/user_roles.h"
#include "services/auth/vault.h"
#include "services/store/record_store.h"

namespace lockstep {
namespace {

constexpr char kSessionsValidFrom[] = "sessions-valid-from";
// Each new record of ended sessions removes up to this many expired ones, so that few exist at any
// time.
constexpr std::size_t kMaxRemovedPerWrite = 2;
// A gateway that is further behind during a repair costs the user the password.
constexpr std::size_t kMaxCredentialChanges = 8;
constexpr std::int64_t kFewKeysAndAccounts = 8;

}  // namespace

std::optional<User> ReadUserRecord(Vault::Transaction& transaction, const std::string& name) {
  const auto text = transaction.Read(UserRecordName(name));
  return text ? std::optional(UserFromJson(*text)) : std::nullopt;
}

void WriteUserRecord(Vault::Transaction& transaction, const User& user) {
  transaction.Write(UserRecordName(user.name), ToJson(user));
}

bool NoteFunds(Vault::Transaction& transaction, User& user) {
  if (!user.has_had_funds && transaction.status().ok()) {
    std::vector<std::uint64_t> accounts(user.accounts.size());
    std::ranges::transform(user.accounts, accounts.begin(), &UserAccount::id);
    user.has_had_funds = transaction.store().HasFunds(accounts).value_or(false);
  }
  return user.has_had_funds;
}

void ChargeToUser(Vault::Transaction& transaction, User& user, UserGrowth growth) {
  if (RolesOf(user) != 0 || NoteFunds(transaction, user)) {
    return;
  }
  // A revoked key keeps its record, so the recently created keys count even if they are gone.
  const std::int64_t recent_keys =
      (user.key_share_full_ms - transaction.NowMs()) / kKeyShareRefillMs;
  const bool has_many = std::max(recent_keys, std::ssize(user.keys)) + std::ssize(user.accounts) >
                        kFewKeysAndAccounts;
  has_many&& growth == UserGrowth::kKeyOrAccount ? transaction.MarkAsSurplus()
                                                 : transaction.MarkAsAddition();
}

std::optional<ApiKey> ReadKeyRecord(Vault::Transaction& transaction, std::string_view name) {
  const auto text = transaction.Read(KeyRecordName(SubjectOf(name)));
  return text ? std::optional(ApiKeyFromJson(*text)) : std::nullopt;
}

void WriteKeyRecord(Vault::Transaction& transaction, ApiKey key) {
  key.changed_ms = transaction.NowMs();
  transaction.Replace(KeyRecordName(SubjectOf(key.api_key)), ToJson(key));
}

void Announce(Vault::Transaction& transaction, const std::string& name, std::uint64_t account) {
  WriteKeyRecord(transaction, {.api_key = name, .account = account, .is_revoked = true});
}

void RevokeKey(Vault::Transaction& transaction, User* user, ApiKey key) {
  if (user != nullptr) {
    std::erase(user->keys, key.api_key);
  }
  transaction.MarkAsRevocation();
  key.is_revoked = true;
  key.hmac_values.clear();
  key.addresses.clear();  // the record stays, so it must be small
  WriteKeyRecord(transaction, std::move(key));
}

void AnnounceStanding(Vault::Transaction& transaction, const User& user) {
  transaction.MarkAsRevocation();
  const std::uint64_t main_account = user.accounts.at(0).id;
  const Standing standing{
      .is_disabled = user.is_disabled,
      .roles = RolesOf(user),
      .held_until_ms = user.held_until_ms,
      .credentials_ms = user.credential_changes_ms.empty() ? 0 : user.credential_changes_ms.back()};
  Announce(transaction, StandingChangeName(main_account, standing), main_account);
}

void NoteCredentialChange(User& user, std::int64_t time_ms) {
  std::vector<std::int64_t>& changes = user.credential_changes_ms;
  if (changes.size() == kMaxCredentialChanges) {
    changes.erase(changes.begin());
  }
  changes.push_back(time_ms);
}

// Each change gets a time of its own, so that a gateway's copy shows whether the store has seen it.
void AnnounceNewCredentials(Vault::Transaction& transaction, User& user, std::int64_t hold_ms) {
  std::int64_t time_ms = transaction.NowMs();
  for (const std::int64_t earlier_ms : user.credential_changes_ms) {
    time_ms = std::max(time_ms, earlier_ms + 1);
  }
  NoteCredentialChange(user, time_ms);
  if (hold_ms != 0) {
    user.held_until_ms = std::max(user.held_until_ms, transaction.NowMs() + hold_ms);
  }
  AnnounceStanding(transaction, user);
}

void SetPassword(User& user, std::string hash) {
  user.password = std::move(hash);
  user.password_code = {};
  user.is_new = false;
}

bool IsPrivileged(Vault::Transaction& transaction, const User& user) {
  return RolesOf(user) != 0 || std::ranges::any_of(user.keys, [&](const std::string& api_key) {
           const auto key = ReadKeyRecord(transaction, api_key);
           return key && (key->permissions & kPermissionFeed) != 0;
         });
}

bool HasValidPasswordCode(Vault::Transaction& transaction, const User& user) {
  // A log that has gone back may have forgotten that the code was used.
  const PasswordCode& code = user.password_code;
  return !code.hash.empty() && transaction.NowMs() < code.expires_ms &&
         code.timeline == transaction.Timeline();
}

void SetUserDisabled(Vault::Transaction& transaction, User& user, bool disabled) {
  user.is_disabled = disabled;
  if (disabled) {
    EndSessions(transaction, user, [](const UserSession&) { return true; });
  }
  for (const std::string& api_key : user.keys) {
    if (auto key = ReadKeyRecord(transaction, api_key)) {
      key->is_suspended = disabled;
      WriteKeyRecord(transaction, std::move(*key));
    }
  }
  AnnounceStanding(transaction, user);
}

void EnforceRoles(Vault::Transaction& transaction, User& user) {
  const std::uint32_t denied = kAllRoles & ~RolesOf(user);
  for (const std::string& api_key : std::vector(user.keys)) {
    auto key = ReadKeyRecord(transaction, api_key);
    if (!key || (key->permissions & denied) == 0) {
      continue;
    }
    key->permissions &= ~denied;
    if (key->permissions == 0) {
      RevokeKey(transaction, &user, std::move(*key));
    } else {
      WriteKeyRecord(transaction, std::move(*key));
    }
  }
  EndSessions(transaction, user,
              [denied](const UserSession& one) { return (one.permissions & denied) != 0; });
  AnnounceStanding(transaction, user);
}

std::size_t EndSessions(Vault::Transaction& transaction, User& user,
                        const std::function<bool(const UserSession&)>& ends) {
  EndedSessions ended{.ended_ms = transaction.NowMs()};
  const std::int64_t now_ns = ended.ended_ms * kNsPerMs;
  const std::size_t count = std::erase_if(user.sessions, [&](const UserSession& one) {
    if (!ends(one)) {
      return false;
    }
    if (EndedSessions{.ended_ms = one.used_ms}.forget_ns() > now_ns) {
      ended.sessions.push_back(one.id);
    }
    return true;
  });
  if (ended.sessions.empty()) {
    return count;  // the last tokens of these sessions have expired
  }
  transaction.MarkAsRevocation();
  Announce(transaction, EndedSessionsChangeName(ended), 0);
  const auto old =
      transaction.store().List(KeyRecordName(kEndedSessionsMark), "", kMaxRemovedPerWrite);
  for (const StoredRecord& record : old.value_or(std::vector<StoredRecord>())) {
    const KeyChange change{.api_key = record.name.substr(KeyRecordName("").size())};
    if (ToEndedSessions(change)->forget_ns() < now_ns && transaction.Read(record.name)) {
      transaction.Delete(record.name);
    }
  }
  return count;
}

std::int64_t SessionsValidFromMs(Vault::Transaction& transaction) {
  return std::stoll(transaction.Read(kSessionsValidFrom).value_or("0"));
}

void InvalidateAllSessions(Vault::Transaction& transaction) {
  transaction.Replace(kSessionsValidFrom, std::to_string(transaction.NowMs()));
}

}  // namespace lockstep
