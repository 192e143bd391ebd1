#include "services/auth/store_repair.h"

#include <algorithm>
#include <cstddef>
#include <cstdint>
#include <optional>
#include <string>
#include <string_view>
#include <utility>

#include "auth/crypto/ed25519.h"
#include "auth/feed/gateway_report.h"
#include "auth/feed/key_change.h"
#include "auth/key_store.h"
#include "auth/permission_names.h"
#include "base/assert.h"
#include "base/hex.h"
#include "base/logging.h"
#include "base/status.h"
#include "base/time_units.h"
#include "net/address_list.h"
#include "protocol/timeline/continuity_guards.h"
#include "services/auth/account_owners.h"
#include "services/auth/action.h"
#include "services/auth/auth_error.h"
#include "services/auth/key_service.h"
#include "services/auth/user_changes.h"
#include "services/auth/user_records.h"
#include "services/auth/user_roles.h"
#include "services/auth/vault.h"
#include "services/store/record_store.h"

namespace lockstep {
namespace {

using Transaction = Vault::Transaction;

// Exists from the end of all sessions until their keys are checked. It holds the report's contact_ms.
constexpr char kUncheckedKeys[] = "unchecked-keys";
constexpr std::size_t kCheckedKeysPerPage = 1'000;

Status Commit(Vault& vault, const auto& work) {
  const auto done = vault.Transact([&](Transaction& transaction) {
    transaction.MarkAsRevocation();
    work(transaction);
    return AuthResult<bool>(true);
  });
  return done ? Status::Ok() : Status(StatusCode::kUnavailable, done.error().message);
}

void LogRepair(Transaction& transaction, std::string_view action, std::string_view user,
               const ActionDetails& details) {
  LogDone(transaction, {.by = "GATEWAY"}, action, user, details);
}

void TakeAttributes(const KeyChange& known, ApiKey& key) {
  key.account = known.account.value();
  key.permissions = known.permissions;
  key.expires_ms = known.expires_ns == KeyRecord::kNever ? 0 : known.expires_ns / kNsPerMs;
  key.addresses.clear();
  for (const AddressRange& range : known.addresses) {
    key.addresses.push_back(AddressRangeText(range));
  }
}

class Repair {
 public:
  Repair(Vault& vault, const GatewayReport& report, bool has_gone_back)
      : vault_(vault), report_(report), has_gone_back_(has_gone_back) {}

  Status Run() {
    const std::string receipt = "report/" + std::to_string(report_.id);
    bool is_repeat = false;
    std::optional<std::string> unchecked;
    LOCKSTEP_RETURN_IF_ERROR(Commit(vault_, [&](Transaction& transaction) {
      is_repeat = transaction.Read(receipt).has_value();
      if (HasGuard(ContinuityGuard::kAccountIdFloor)) {
        ContinueAccountsAbove(transaction, report_.last_account);
      }
      if (has_gone_back_ && SessionsValidFromMs(transaction) <= report_.contact_ms) {
        InvalidateAllSessions(transaction);
        transaction.Replace(kUncheckedKeys, std::to_string(report_.contact_ms));
        LogRepair(transaction, "STORE_WENT_BACK", "",
                  {{"lastAccount", std::to_string(report_.last_account)}});
        LogError("auth",
                 "THE STORE HAS GONE BACK: a gateway knows more. Its accounts, keys and "
                 "revocations are taken over, and all sessions end (docs/operate/auth.md)");
      }
      unchecked = has_gone_back_ ? transaction.Read(kUncheckedKeys) : std::nullopt;
    }));
    if (unchecked) {
      LOCKSTEP_RETURN_IF_ERROR(RevokeKeysOfRevivedSessions(std::stoll(*unchecked)));
    }
    if (is_repeat || report_.changes.empty() || !HasGuard(ContinuityGuard::kKeepRevocations)) {
      return Status::Ok();
    }
    for (const KeyChange& change : report_.changes) {
      LOCKSTEP_RETURN_IF_ERROR(Take(change));
    }
    return Commit(vault_, [&](Transaction& transaction) { transaction.Replace(receipt, "taken"); });
  }

 private:
  Status Take(const KeyChange& change) {
    if (const auto issued = ToIssuedAccount(change)) {
      return TakeAccount(change, issued->id, issued->opened_ms);
    }
    if (const auto reserved = ToReservedAccount(change)) {
      return TakeAccount(change, reserved->value(), -1);
    }
    return Commit(vault_, [&](Transaction& transaction) {
      if (const auto sub_account = ToSubAccount(change)) {
        TakeSubAccount(transaction, sub_account->value(), change.account.value());
      } else if (const auto standing = ToStanding(change)) {
        TakeStanding(transaction, change, *standing);
      } else if (!IsApiKeyFormat(change.api_key)) {
        return;
      } else if (auto stored = ReadKeyRecord(transaction, change.api_key)) {
        MergeKey(transaction, change, std::move(*stored));
      } else {
        AdoptKey(transaction, change);
      }
    });
  }

  // ---- accounts ----

  // If the store has issued the id after `opened_ms`, the later user loses it.
  Status TakeAccount(const KeyChange& change, std::uint64_t account, std::int64_t opened_ms) {
    // A user's keys and sub-accounts together do not fit one commit.
    for (bool is_done = false; !is_done;) {
      LOCKSTEP_RETURN_IF_ERROR(Commit(vault_, [&](Transaction& transaction) {
        const auto stored = IssueOf(transaction, account);
        const bool is_reissued = stored && *stored > opened_ms;
        auto user = is_reissued ? OwnerOf(transaction, account) : std::nullopt;
        is_done = !user || !RevokeKeysOf(transaction, *user, account);
        if (user && is_done) {
          Dispossess(transaction, *user, account);
        }
        if (user) {
          WriteUserRecord(transaction, *user);
        }
        if (is_reissued && is_done) {
          Announce(transaction, AccountChangeName(account), 0);
        }
        if (is_done && (!stored || is_reissued)) {
          Announce(transaction, change.api_key, change.account.value());
        }
      }));
    }
    return Status::Ok();
  }

  static bool RevokeKeysOf(Transaction& transaction, User& user, std::uint64_t account) {
    const std::size_t before = user.keys.size();
    for (const std::string& api_key : std::vector(user.keys)) {
      if (auto key = ReadKeyRecord(transaction, api_key); key && key->account == account) {
        RevokeKey(transaction, &user, std::move(*key));
      }
    }
    return user.keys.size() != before;
  }

  static void Dispossess(Transaction& transaction, User& user, std::uint64_t account) {
    EndSessions(transaction, user, [](const UserSession&) { return true; });
    ForgetOwner(transaction, account);
    if (user.accounts.at(0).id != account) {
      std::erase_if(user.accounts, [&](const UserAccount& one) { return one.id == account; });
      Announce(transaction, SubAccountChangeName(account), 0);
    } else {
      user.accounts[0] = OpenAccount(transaction, user.accounts[0].label);
      RecordOwner(transaction, user, user.accounts[0].id);
      for (std::size_t i = 1; i < user.accounts.size(); ++i) {
        Announce(transaction, SubAccountChangeName(user.accounts[i].id), user.accounts[0].id);
      }
      AnnounceStanding(transaction, user);
    }
    LogRepair(transaction, "TAKE_BACK_ACCOUNT", user.name,
              {{"account", std::to_string(account)},
               {"mainAccount", std::to_string(user.accounts[0].id)}});
  }

  static void TakeSubAccount(Transaction& transaction, std::uint64_t account,
                             std::uint64_t main_account) {
    if (OwnerOf(transaction, account)) {
      return;
    }
    auto user = OwnerOf(transaction, main_account);
    if (!user) {
      return Announce(transaction, SubAccountChangeName(account), main_account);
    }
    user->accounts.push_back({.id = account,
                              .label = "recovered",
                              .opened_ms = IssueOf(transaction, account).value_or(0)});
    RecordOwner(transaction, *user, account);
    WriteUserRecord(transaction, *user);
    LogRepair(transaction, "RECOVER_ACCOUNT", user->name, {{"account", std::to_string(account)}});
  }

  // ---- users ----

  void TakeStanding(Transaction& transaction, const KeyChange& change,
                    const Standing& known) const {
    if (!has_gone_back_ && ReadKeyRecord(transaction, change.api_key)) {
      return;
    }
    auto user = OwnerOf(transaction, change.account.value());
    if (!user) {
      return Announce(transaction, change.api_key, change.account.value());
    }
    user->held_until_ms = std::max(user->held_until_ms, known.held_until_ms);
    if (known.credentials_ms != 0 &&
        std::ranges::count(user->credential_changes_ms, known.credentials_ms) == 0) {
      // The store has gone back to earlier credentials, which a thief may know and have used.
      NoteCredentialChange(*user, known.credentials_ms);
      SetPassword(*user, "");
      EndSessions(transaction, *user, [](const UserSession&) { return true; });
      for (const std::string& api_key : std::vector(user->keys)) {
        if (auto key = ReadKeyRecord(transaction, api_key);
            key && key->login_ms > report_.contact_ms) {
          RevokeKey(transaction, &*user, std::move(*key));
        }
      }
    }
    const auto assigned = AssignRoles(*user, RolesOf(*user) & known.roles);
    LOCKSTEP_ASSERT(assigned.has_value());
    EnforceRoles(transaction, *user);
    if (known.is_disabled) {
      SetUserDisabled(transaction, *user, true);
    }
    WriteUserRecord(transaction, *user);
    LogRepair(transaction, "RECOVER_STANDING", user->name,
              {{"disabled", user->is_disabled ? "true" : "false"},
               {"roles", PermissionText(RolesOf(*user), ',')},
               {"needsPassword", user->password.empty() ? "true" : "false"}});
  }

  // ---- keys ----

  // A session from before the loss may have ended in the lost part, and have created a key since.
  Status RevokeKeysOfRevivedSessions(std::int64_t loss_ms) {
    std::uint64_t version = 0;
    for (bool has_more = true; has_more;) {
      LOCKSTEP_ASSIGN_OR_RETURN(const auto page,
                                vault_.ListChanged(kKeyRecords, version, kCheckedKeysPerPage));
      has_more = page.more;
      for (const Vault::OpenedRecord& record : page.records) {
        version = record.version;
        const ApiKey key = record.text.empty() ? ApiKey() : ApiKeyFromJson(record.text);
        if (!key.is_revoked && key.login_ms != 0 && key.login_ms <= loss_ms &&
            key.created_ms > loss_ms) {
          LOCKSTEP_RETURN_IF_ERROR(
              Take({.api_key = key.api_key, .ending = KeyChange::Ending::kRevoked}));
        }
      }
    }
    return Commit(vault_, [](Transaction& transaction) {
      if (transaction.Read(kUncheckedKeys)) {
        transaction.Delete(kUncheckedKeys);
      }
    });
  }

  static void AdoptKey(Transaction& transaction, const KeyChange& known) {
    auto user = OwnerOf(transaction, known.account.value());
    ApiKey key{.api_key = known.api_key,
               .user = user ? user->name : "",
               .label = "recovered",
               .created_ms = transaction.NowMs(),
               .is_suspended = user && user->is_disabled};
    TakeAttributes(known, key);
    key.lifetime_ms =
        key.expires_ms == 0 ? 0 : std::max<std::int64_t>(1, key.expires_ms - key.created_ms);
    // The feed does not say what verifies a suspended key.
    key.is_revoked = !known.active || (user && user->keys.size() >= KeyService::kMaxKeys);
    if (!key.is_revoked) {
      (known.ed25519 ? key.public_key : key.hmac_values) =
          known.ed25519 ? Ed25519PublicKeyText(*known.ed25519) : HexEncode(known.hmac);
      if (user) {
        user->keys.push_back(key.api_key);
        WriteUserRecord(transaction, *user);
      }
      LogRepair(transaction, "RECOVER_KEY", key.user,
                {{"apiKey", key.api_key},
                 {"account", std::to_string(key.account)},
                 {"permissions", PermissionText(key.permissions, ',')}});
    }
    WriteKeyRecord(transaction, std::move(key));
  }

  void MergeKey(Transaction& transaction, const KeyChange& known, ApiKey key) const {
    // A suspension comes with the user's standing. An older service did not say which it was.
    const bool is_revoked =
        known.ending == KeyChange::Ending::kRevoked ||
        (has_gone_back_ && !known.active && known.ending == KeyChange::Ending::kUnknown);
    if (key.is_revoked || (!is_revoked && !(has_gone_back_ && known.active))) {
      return;
    }
    if (known.active && key.changed_ms <= report_.contact_ms) {
      TakeAttributes(known, key);
    } else if (known.active) {
      ApiKey other = key;
      TakeAttributes(known, other);
      key.permissions &= other.permissions;
      if (other.expires_ms != 0 && (key.expires_ms == 0 || other.expires_ms < key.expires_ms)) {
        key.expires_ms = other.expires_ms;
      }
    }
    const bool ends = is_revoked || key.permissions == 0;
    LogRepair(transaction, ends ? "REVOKE_KEY" : "CHANGE_KEY", key.user,
              {{"apiKey", key.api_key}, {"permissions", PermissionText(key.permissions, ',')}});
    if (!ends) {
      return WriteKeyRecord(transaction, std::move(key));
    }
    auto user = ReadUserRecord(transaction, key.user);
    RevokeKey(transaction, user ? &*user : nullptr, std::move(key));
    if (user) {
      WriteUserRecord(transaction, *user);
    }
  }

  Vault& vault_;
  const GatewayReport& report_;
  const bool has_gone_back_;
};

Status ReserveAccounts(Vault& vault, const GatewayReport& report) {
  return Commit(vault, [&](Transaction& transaction) {
    for (const std::uint64_t account : report.accounts) {
      if (ReserveAccount(transaction, account)) {
        LogRepair(transaction, "RESERVE_ACCOUNT", "", {{"account", std::to_string(account)}});
      }
    }
  });
}

Status FindOwnerships(Vault& vault, const GatewayReport& report, ReportResponse& response) {
  return Commit(vault, [&](Transaction& transaction) {
    response.owned_since_ms.clear();
    for (const std::uint64_t account : report.accounts) {
      std::int64_t since_ms = 0;
      if (const auto user = OwnerOf(transaction, account)) {
        const auto own = std::ranges::find(user->accounts, account, &UserAccount::id);
        since_ms = own == user->accounts.end() ? user->created_ms
                   : own->is_attached          ? -1
                                               : std::max(own->opened_ms, user->created_ms);
      }
      response.owned_since_ms.push_back(since_ms);
    }
  });
}

Result<bool> HasGoneBack(RecordStore& store, const FeedPosition& known) {
  const auto was_at = store.WasAt({.version = known.store_version, .commit = known.store_commit});
  if (!was_at || *was_at) {
    return was_at ? Result<bool>(false) : was_at;
  }
  const auto has_forgotten = store.HasForgotten(known.store_version);
  return has_forgotten ? Result<bool>(!*has_forgotten) : has_forgotten;
}

Status CheckSameStore(RecordStore& store, const FeedPosition& previous) {
  if (previous == FeedPosition()) {
    return Status::Ok();
  }
  LOCKSTEP_ASSIGN_OR_RETURN(const bool was_at, store.WasAt({.version = previous.store_version,
                                                            .commit = previous.store_commit}));
  return was_at ? Status::Ok()
                : Status(StatusCode::kUnavailable, "another store has taken the previous report");
}

}  // namespace

Result<ReportResponse> TakeReport(Vault& vault, const GatewayReport& report) {
  ReportResponse response;
  if (report.kind == GatewayReport::Kind::kRepair) {
    LOCKSTEP_RETURN_IF_ERROR(CheckSameStore(vault.store(), report.previous));
    LOCKSTEP_ASSIGN_OR_RETURN(const auto has_gone_back, HasGoneBack(vault.store(), report.known));
    response.has_gone_back = has_gone_back;
    LOCKSTEP_RETURN_IF_ERROR(Repair(vault, report, has_gone_back).Run());
  } else if (report.kind == GatewayReport::Kind::kReserve) {
    LOCKSTEP_RETURN_IF_ERROR(ReserveAccounts(vault, report));
  } else {
    LOCKSTEP_RETURN_IF_ERROR(FindOwnerships(vault, report, response));
  }
  LOCKSTEP_ASSIGN_OR_RETURN(const auto last, vault.store().Last());
  response.position = {
      .version = last.version, .store_version = last.version, .store_commit = last.commit};
  return response;
}

}  // namespace lockstep
