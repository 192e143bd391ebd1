#include "services/auth/account_owners.h"

#include <sodium.h>

#include <algorithm>
#include <cstddef>
#include <cstdint>
#include <string>
#include <utility>
#include <vector>

#include "auth/feed/key_change.h"
#include "protocol/registered_accounts.h"
#include "protocol/timeline/continuity_guards.h"
#include "services/auth/user_changes.h"
#include "services/store/record_store.h"

namespace lockstep {
namespace {

constexpr char kOwnersComplete[] = "owners-complete";
constexpr char kNextAccount[] = "next-account";
constexpr char kAccountsTimeline[] = "accounts-timeline";
constexpr char kLastIssue[] = "last-issue";
constexpr std::size_t kUsersPerPage = 1'000;
constexpr std::size_t kAccountsPerCommit = RecordStore::kMaxWrites / 2;

std::string OwnerRecordName(std::uint64_t account) { return "owner/" + std::to_string(account); }

// The first account of a timeline skips the ids that the lost entries may have issued. The gap
// depends on the timeline, so that two restores of one backup continue at different ids.
void SkipLostAccounts(Vault::Transaction& transaction) {
  constexpr std::uint64_t kMinGap = 1'000'000;
  constexpr std::uint64_t kGapRange = 9'999'991;
  const std::uint64_t next = NextAccount(transaction);
  const std::uint64_t timeline = transaction.Timeline();
  if (timeline == 0 || transaction.Read(kAccountsTimeline) == std::to_string(timeline) ||
      !HasGuard(ContinuityGuard::kAccountIdFloor)) {
    return;
  }
  const std::uint64_t left = kLastRegisteredAccount - std::min(next, kLastRegisteredAccount);
  ContinueAccountsAbove(transaction, next + std::min(kMinGap + timeline % kGapRange, left / 16));
  transaction.Write(kAccountsTimeline, std::to_string(timeline));
}

std::string IssueText(std::uint64_t server, std::uint64_t next) {
  return std::to_string(server) + " " + std::to_string(next);
}

// Ids are consecutive only while one node process issues them all. Another one may run on a disk
// snapshot that no witness has noticed yet, or at a site that has been replaced.
void SkipDoubtfulAccounts(Vault::Transaction& transaction, std::uint64_t server) {
  constexpr std::uint32_t kMinGap = 10'000;
  const std::uint64_t next = NextAccount(transaction);
  if (const auto last = transaction.Read(kLastIssue);
      last && *last != IssueText(server, next) && HasGuard(ContinuityGuard::kAccountIdFloor)) {
    const std::uint64_t left = kLastRegisteredAccount - std::min(next, kLastRegisteredAccount);
    const std::uint64_t gap = kMinGap + randombytes_uniform(9 * kMinGap);
    ContinueAccountsAbove(transaction, next + std::min(gap, left / kMinGap));
  }
}

Status RecordOwners(Vault& vault, const std::vector<User>& users) {
  const auto recorded = vault.Transact([&](Vault::Transaction& transaction) {
    for (const User& user : users) {
      for (const UserAccount& account : user.accounts) {
        RecordOwner(transaction, user, account.id);
      }
    }
    return AuthResult<bool>(true);
  });
  return recorded ? Status::Ok() : vault.Problem();
}

Status BackfillPage(Vault& vault, const std::vector<Vault::OpenedRecord>& records) {
  std::vector<User> batch;
  std::size_t accounts = 0;
  for (const Vault::OpenedRecord& record : records) {
    if (record.text.empty()) {
      continue;  // a damaged user must not keep the service from starting
    }
    User user = UserFromJson(record.text);
    if (accounts + user.accounts.size() > kAccountsPerCommit) {
      LOCKSTEP_RETURN_IF_ERROR(RecordOwners(vault, batch));
      batch.clear();
      accounts = 0;
    }
    accounts += user.accounts.size();
    batch.push_back(std::move(user));
  }
  return RecordOwners(vault, batch);
}

}  // namespace

std::uint64_t NextAccount(Vault::Transaction& transaction) {
  const auto next = transaction.Read(kNextAccount);
  return next ? std::stoull(*next) : kFirstRegisteredAccount;
}

void ContinueAccountsAbove(Vault::Transaction& transaction, std::uint64_t account) {
  if (NextAccount(transaction) <= account) {
    transaction.Write(kNextAccount, std::to_string(account + 1));
  }
}

UserAccount OpenAccount(Vault::Transaction& transaction, std::string label) {
  const std::uint64_t server = transaction.Server();
  if (server != 0) {
    SkipDoubtfulAccounts(transaction, server);
  }
  SkipLostAccounts(transaction);
  UserAccount account{
      .id = NextAccount(transaction), .label = std::move(label), .opened_ms = transaction.NowMs()};
  while (ReadKeyRecord(transaction, ReservationChangeName(account.id))) {
    ++account.id;
  }
  ContinueAccountsAbove(transaction, account.id);
  if (server != 0) {
    transaction.Write(kLastIssue, IssueText(server, account.id + 1));
  }
  Announce(transaction, AccountChangeName(account.id, account.opened_ms), account.id);
  return account;
}

void AssumeUnusedAccounts(Vault::Transaction& transaction, std::size_t count) {
  constexpr std::uint64_t kIdsPerPrefix = 100;
  const std::uint64_t first = NextAccount(transaction);
  bool may_be_reserved = true;
  for (std::uint64_t id = first; id < first + count && transaction.status().ok(); ++id) {
    // A later reservation writes the next id, and so conflicts with this transaction.
    if (id == first || id % kIdsPerPrefix == 0) {
      const auto reserved =
          transaction.store().List(KeyRecordName(ReservationChangeName(id / kIdsPerPrefix)), "", 1);
      may_be_reserved = !reserved || !reserved->empty();
    }
    if (!may_be_reserved) {
      transaction.AssumeAbsent(KeyRecordName(ReservationChangeName(id)));
    }
    transaction.AssumeAbsent(KeyRecordName(SubjectOf(AccountChangeName(id))));
    transaction.AssumeAbsent(OwnerRecordName(id));
  }
}

std::optional<std::int64_t> IssueOf(Vault::Transaction& transaction, std::uint64_t account) {
  const auto record = ReadKeyRecord(transaction, AccountChangeName(account));
  const auto issued =
      record ? ToIssuedAccount({.api_key = record->api_key, .account = AccountId(record->account)})
             : std::nullopt;
  return issued ? std::optional(issued->opened_ms) : std::nullopt;
}

bool ReserveAccount(Vault::Transaction& transaction, std::uint64_t account) {
  const std::uint64_t next = NextAccount(transaction);
  if (IssueOf(transaction, account) || ReadKeyRecord(transaction, ReservationChangeName(account))) {
    return false;
  }
  Announce(transaction, ReservationChangeName(account), 0);
  // A commit checks only the records that it writes, and must conflict with a registration.
  transaction.Write(kNextAccount, std::to_string(next));
  return true;
}

std::optional<User> OwnerOf(Vault::Transaction& transaction, std::uint64_t account) {
  const auto name = transaction.Read(OwnerRecordName(account));
  return name ? ReadUserRecord(transaction, *name) : std::nullopt;
}

void ForgetOwner(Vault::Transaction& transaction, std::uint64_t account) {
  transaction.Delete(OwnerRecordName(account));
}

void RecordOwner(Vault::Transaction& transaction, const User& user, std::uint64_t account) {
  if (transaction.Read(OwnerRecordName(account))) {
    return;
  }
  transaction.Write(OwnerRecordName(account), user.name);
  if (const std::uint64_t main_account = user.accounts.at(0).id; account != main_account) {
    Announce(transaction, SubAccountChangeName(account), main_account);
  }
}

AuthResult<std::string> FindOwner(Vault& vault, std::uint64_t account) {
  return vault.Transact([&](Vault::Transaction& transaction) -> AuthResult<std::string> {
    const auto name = transaction.Read(OwnerRecordName(account));
    return name ? AuthResult<std::string>(*name) : Refuse(AuthErrorKind::kNotFound, "account");
  });
}

Status BackfillOwners(Vault& vault) {
  const auto mark = vault.store().Read(kOwnersComplete);
  if (!mark || mark->has_value()) {
    return mark ? Status::Ok() : mark.error();
  }
  for (std::uint64_t version = 0;;) {
    LOCKSTEP_ASSIGN_OR_RETURN(const auto page,
                              vault.ListChanged(kUserRecords, version, kUsersPerPage));
    LOCKSTEP_RETURN_IF_ERROR(BackfillPage(vault, page.records));
    if (!page.more) {
      break;
    }
    version = page.records.back().version;
  }
  const auto marked = vault.Transact([](Vault::Transaction& transaction) {
    if (!transaction.Read(kOwnersComplete)) {
      transaction.Write(kOwnersComplete, "true");
    }
    return AuthResult<bool>(true);
  });
  return marked ? Status::Ok() : vault.Problem();
}

}  // namespace lockstep
