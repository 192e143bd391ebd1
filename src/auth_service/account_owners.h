// Records which user owns each account.
//
// Shape: the record owner/<account> holds the user's name. A sub-account also has a record in the
// key feed, which tells the gateways its main account.
// Threads: any.
#pragma once

#include <cstdint>
#include <string>

#include "auth_service/auth_error.h"
#include "auth_service/user_records.h"
#include "auth_service/vault.h"
#include "base/status.h"

namespace lockstep {

// Records that `user` owns `account`, unless the store already says so.
void RecordOwner(Vault::Transaction& transaction, const User& user, std::uint64_t account);
// Returns the user's name. kNotFound.
[[nodiscard]] AuthResult<std::string> FindOwner(Vault& vault, std::uint64_t account);
// Adds the owners to a store that was written without them. Costs one read once it has succeeded.
// It is safe to interrupt, and to run in several processes at once. Returns the store's errors.
[[nodiscard]] Status BackfillOwners(Vault& vault);

}  // namespace lockstep
