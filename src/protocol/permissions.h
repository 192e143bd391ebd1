// The permissions of API keys and tokens: the bits of KeyRecord::permissions and of
// LogonAck.permissions.
#pragma once

#include <cstdint>

namespace lockstep {

inline constexpr std::uint32_t kPermissionRead = 1;      // query own orders and balances
inline constexpr std::uint32_t kPermissionTrade = 2;     // place, change and cancel orders
inline constexpr std::uint32_t kPermissionTransfer = 4;  // transfer funds between own wallets
// Definitions, statuses, deposits, withdrawals.
inline constexpr std::uint32_t kPermissionAdmin = 8;
inline constexpr std::uint32_t kPermissionFeed = 16;      // post index prices for contracts
inline constexpr std::uint32_t kPermissionWithdraw = 32;  // request and cancel own withdrawals
// Operators' roles. ADMIN may do everything that they may.
inline constexpr std::uint32_t kPermissionSupport = 64;    // read the admin API
inline constexpr std::uint32_t kPermissionRisk = 128;      // also halt markets and freeze accounts
inline constexpr std::uint32_t kPermissionFinance = 256;   // also approve withdrawals, collect fees
inline constexpr std::uint32_t kPermissionCustody = 512;   // credit deposits and pay withdrawals
inline constexpr std::uint32_t kPermissionEvents = 1'024;  // read the event stream
// Carry transfers, migrations and terms between clusters. ADMIN does not include it.
inline constexpr std::uint32_t kPermissionRelay = 2'048;
inline constexpr std::uint32_t kReadingRoles =
    kPermissionSupport | kPermissionRisk | kPermissionFinance;
inline constexpr std::uint32_t kAllRoles =
    kPermissionAdmin | kReadingRoles | kPermissionCustody | kPermissionEvents | kPermissionRelay;
// These move value without a second operator, so only programs should hold them.
inline constexpr std::uint32_t kProgramPermissions =
    kPermissionRelay | kPermissionCustody | kPermissionFeed;

// Reduced permissions, which nobody can grant. A key falls back to them when the Auth service has
// not confirmed it for too long, and a login after an operator's reset.
inline constexpr std::uint32_t kPermissionCancel = 1U << 16U;  // from TRADE: cancel own orders
inline constexpr std::uint32_t kPermissionHalt = 1U << 17U;    // from RISK: halt, and cancel orders
inline constexpr std::uint32_t kPermissionReduce = 1U << 18U;  // from TRADE: close near the mark

[[nodiscard]] constexpr std::uint32_t StalePermissionsOf(std::uint32_t permissions) {
  return ((permissions & kPermissionTrade) != 0 ? kPermissionCancel : 0U) |
         ((permissions & (kPermissionRisk | kPermissionAdmin)) != 0 ? kPermissionHalt : 0U);
}

}  // namespace lockstep
