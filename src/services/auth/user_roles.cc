#include "services/auth/user_roles.h"

#include <cstdint>

#include "auth/key_store.h"
#include "auth/permission_names.h"
#include "services/auth/auth_error.h"
#include "services/auth/user_records.h"

namespace lockstep {

std::uint32_t RolesOf(const User& user) {
  return user.roles | (user.is_operator ? kAllRoles & ~kPermissionRelay : 0U);
}

AuthResult<bool> AssignRoles(User& user, std::uint32_t roles) {
  if ((roles & ~kAllRoles) != 0) {
    return Refuse(AuthErrorKind::kBadRequest,
                  "Roles are SUPPORT, RISK, FINANCE, CUSTODY, EVENTS, RELAY and ADMIN.");
  }
  user.is_operator = (roles & kPermissionAdmin) != 0;
  user.roles = user.is_operator ? roles & kPermissionRelay : roles;
  return true;
}

AuthResult<bool> CheckRoles(const User& user, std::uint64_t account, std::uint32_t permissions) {
  const std::uint32_t missing = permissions & kAllRoles & ~RolesOf(user);
  if ((missing & kPermissionAdmin) != 0) {
    return Refuse(AuthErrorKind::kNotAllowed, "ADMIN is for operators.");
  }
  if (missing != 0) {
    return Refuse(AuthErrorKind::kNotAllowed,
                  "This user does not have the role " + PermissionText(missing, ',') + ".");
  }
  // The engine tells approvers apart by account, so a sub-account would be a second approver.
  if ((permissions & kPermissionFinance) != 0 && account != user.accounts.at(0).id) {
    return Refuse(AuthErrorKind::kNotAllowed, "FINANCE is only for the user's main account.");
  }
  return true;
}

}  // namespace lockstep
