// Issues account ids, and records which user owns each account. An id is issued at most once, and
// never if an operator has reserved it.
//
// Shape: the record owner/<account> holds the user's name. A sub-account also has a record in the
// key feed, which tells the gateways its main account.
// Threads: any.
#pragma once

#include <cstddef>
#include <cstdint>
#include <optional>
#include <string>

#include "base/status.h"
#include "services/auth/auth_error.h"
#include "services/auth/user_records.h"
#include "services/auth/vault.h"

namespace lockstep {

// Issues the next id, and announces it to the gateways.
[[nodiscard]] UserAccount OpenAccount(Vault::Transaction& transaction, std::string label);
// Uses AssumeAbsent to skip the store reads of the next `count` OpenAccount and RecordOwner calls.
void AssumeUnusedAccounts(Vault::Transaction& transaction, std::size_t count);
// The id at which OpenAccount continues.
[[nodiscard]] std::uint64_t NextAccount(Vault::Transaction& transaction);
void ContinueAccountsAbove(Vault::Transaction& transaction, std::uint64_t account);
// When the id was issued, as in IssuedAccount; nullopt: it never was.
[[nodiscard]] std::optional<std::int64_t> IssueOf(Vault::Transaction& transaction,
                                                  std::uint64_t account);
// Returns false if the id is already issued or reserved.
bool ReserveAccount(Vault::Transaction& transaction, std::uint64_t account);

[[nodiscard]] std::optional<User> OwnerOf(Vault::Transaction& transaction, std::uint64_t account);
// Requires OwnerOf in the same transaction.
void ForgetOwner(Vault::Transaction& transaction, std::uint64_t account);
// Records that `user` owns `account`, unless the store already says so.
void RecordOwner(Vault::Transaction& transaction, const User& user, std::uint64_t account);
// Returns the user's name. kNotFound.
[[nodiscard]] AuthResult<std::string> FindOwner(Vault& vault, std::uint64_t account);
// Adds the owners to a store that was written without them. Costs one read once it has succeeded.
// It is safe to interrupt, and to run in several processes at once. Returns the store's errors.
[[nodiscard]] Status BackfillOwners(Vault& vault);

}  // namespace lockstep
