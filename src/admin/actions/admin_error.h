// The errors that the admin API adds to the Binance API's (gateway/api/api_error.h): codes from
// -9001 on, each with its own HTTP status and text. docs/operate/admin.md lists them.
#pragma once

#include <cstdint>
#include <string_view>

#include "gateway/api/api_error.h"
#include "lockstep_sbe/RejectReason.h"

namespace lockstep {

// "{}" in a text is a placeholder for the argument of MakeAdminError.
enum class AdminErrorKind : std::uint8_t {
  kUnknownAccount,        // -9001
  kUnknownAsset,          // -9002
  kAlreadyExists,         // -9003 {what}
  kExchangeFull,          // -9004
  kInvalidDefinition,     // -9005
  kInvalidAmount,         // -9006
  kInsufficientBalance,   // -9007 {which}
  kTooManySources,        // -9008
  kRulesChanging,         // -9009
  kAuditUnavailable,      // -9010 {why}
  kNothingToChange,       // -9011
  kUnderOlderRules,       // -9012
  kAccountDisabled,       // -9013
  kNumberPassed,          // -9014
  kNumberForgotten,       // -9015
  kUnsafeParameters,      // -9016 {why}
  kRefused,               // -9017 {the engine's reason}
  kUnknownNetwork,        // -9018
  kPaymentIdReused,       // -9019
  kUnknownWithdrawal,     // -9020
  kWrongWithdrawalState,  // -9021
  kNeedsOtherApprover,    // -9022
  kUnknownAddress,        // -9023
  kWrongCluster,          // -9024 {why}
  kWithdrawalsSuspended,  // -9025
  kNotReserved,           // -9026 {why}
};

[[nodiscard]] ApiError MakeAdminError(AdminErrorKind kind, std::string_view argument = {});

// The subject of an action that collects the operator's funds.
inline constexpr std::string_view kCollectableFunds = "collectable balance";
// Converts an engine reject reason. `what` is the action's subject, for the text.
[[nodiscard]] ApiError MakeAdminError(sbe::RejectReason::Value reason, std::string_view what);

}  // namespace lockstep
