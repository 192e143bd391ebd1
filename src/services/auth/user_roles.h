// A user's roles, which bound the permissions of the user's keys and logins.
// Threads: pure functions.
#pragma once

#include <cstdint>

#include "services/auth/auth_error.h"
#include "services/auth/user_records.h"

namespace lockstep {

// Returns bits of kAllRoles.
[[nodiscard]] std::uint32_t RolesOf(const User& user);
// Replaces the user's roles. ADMIN includes all others but RELAY. kBadRequest: a bit is not a role.
[[nodiscard]] AuthResult<bool> AssignRoles(User& user, std::uint32_t roles);
// Checks the roles among the permissions of a key or login for `account`. kNotAllowed.
[[nodiscard]] AuthResult<bool> CheckRoles(const User& user, std::uint64_t account,
                                          std::uint32_t permissions);

}  // namespace lockstep
