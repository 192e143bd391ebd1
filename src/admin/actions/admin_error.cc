#include "admin/actions/admin_error.h"

#include <array>
#include <cstddef>
#include <string_view>

#include "gateway/api/api_error.h"
#include "gateway/error_table.h"
#include "protocol/last_values.h"

namespace lockstep {
namespace {

using Row = ErrorRow<AdminErrorKind>;

constexpr std::array kRows = {
    Row{AdminErrorKind::kUnknownAccount, 404, -9001, "No such account."},
    Row{AdminErrorKind::kUnknownAsset, 404, -9002, "No such asset: {}."},
    Row{AdminErrorKind::kAlreadyExists, 409, -9003, "Already exists, by id or by name: {}."},
    Row{AdminErrorKind::kExchangeFull, 409, -9004,
        "The exchange has reached its capacity for this kind of object."},
    Row{AdminErrorKind::kInvalidDefinition, 400, -9005,
        "The definition violates an engine rule: {}."},
    Row{AdminErrorKind::kInvalidAmount, 400, -9006,
        "This amount would take the asset's total deposits above the maximum."},
    Row{AdminErrorKind::kInsufficientBalance, 400, -9007, "The {} is smaller than the amount."},
    Row{AdminErrorKind::kTooManySources, 409, -9008, "Too many deposit sources."},
    Row{AdminErrorKind::kRulesChanging, 409, -9009,
        "Another change to these settings is in progress; retry this request."},
    Row{AdminErrorKind::kAuditUnavailable, 503, -9010,
        "Nothing was done, because the audit log cannot be written: {}"},
    Row{AdminErrorKind::kNothingToChange, 400, -9011, "The request specifies nothing to change."},
    Row{AdminErrorKind::kUnderOlderRules, 409, -9012,
        "The active rules do not support this command. Activate newer rules: lockstep cluster "
        "upgrade."},
    Row{AdminErrorKind::kAccountDisabled, 409, -9013, "The account is disabled."},
    Row{AdminErrorKind::kNumberPassed, 409, -9014,
        "This was never applied, and its source has already used a higher number. Use a new "
        "number."},
    Row{AdminErrorKind::kNumberForgotten, 409, -9015,
        "The number is too old to tell whether this was applied. Check the audit log."},
    Row{AdminErrorKind::kUnsafeParameters, 400, -9016, "These parameters are unsafe: {}."},
    Row{AdminErrorKind::kRefused, 409, -9017, "The engine rejected the request: {}."},
    Row{AdminErrorKind::kUnknownNetwork, 404, -9018,
        "The network has no custody terms, or none for this asset."},
    Row{AdminErrorKind::kPaymentIdReused, 409, -9019,
        "A different deposit was already credited under this external id."},
    Row{AdminErrorKind::kUnknownWithdrawal, 404, -9020, "No such withdrawal."},
    Row{AdminErrorKind::kWrongWithdrawalState, 409, -9021,
        "The withdrawal's state does not allow this step, or it has another claimant."},
    Row{AdminErrorKind::kNeedsOtherApprover, 409, -9022,
        "Another operator must approve: you have already approved, or the withdrawal is your own."},
    Row{AdminErrorKind::kUnknownAddress, 404, -9023,
        "The address is assigned to no account, or is not on the account's list."},
    Row{AdminErrorKind::kWrongCluster, 409, -9024, "This is the wrong cluster: {}."},
    Row{AdminErrorKind::kWithdrawalsSuspended, 409, -9025,
        "Withdrawals of this asset are suspended on this network."},
    Row{AdminErrorKind::kNotReserved, 503, -9026, "Nothing was done: {}."},
};

static_assert(IsIndexedByKind(kRows), "the table is indexed by kind");

}  // namespace

ApiError MakeAdminError(AdminErrorKind kind, std::string_view argument) {
  const Row& row = kRows[static_cast<std::size_t>(kind)];
  return {.kind = ErrorKind::kUnknown,
          .status = row.status,
          .code = row.code,
          .message = FormatErrorText(row.text, {argument})};
}

ApiError MakeAdminError(sbe::RejectReason::Value reason, std::string_view what) {
  using Reason = sbe::RejectReason;
  switch (reason) {
    case Reason::UNKNOWN_ACCOUNT:
      return MakeAdminError(AdminErrorKind::kUnknownAccount);
    case Reason::UNKNOWN_SYMBOL:
      return MakeError(ErrorKind::kInvalidSymbol);
    case Reason::UNKNOWN_ASSET:
      return MakeAdminError(AdminErrorKind::kUnknownAsset, what);
    case Reason::ALREADY_EXISTS:
      return MakeAdminError(AdminErrorKind::kAlreadyExists, what);
    case Reason::EXCHANGE_FULL:
      return MakeAdminError(AdminErrorKind::kExchangeFull);
    case Reason::INVALID_DEFINITION:
      return MakeAdminError(AdminErrorKind::kInvalidDefinition, what);
    case Reason::INVALID_AMOUNT:
      return MakeAdminError(AdminErrorKind::kInvalidAmount);
    case Reason::INSUFFICIENT_BALANCE:
      return MakeAdminError(AdminErrorKind::kInsufficientBalance,
                            what == kCollectableFunds ? what : "account's free balance");
    case Reason::TOO_MANY_SOURCES:
      return MakeAdminError(AdminErrorKind::kTooManySources);
    case Reason::UNKNOWN_COMMAND:
      return MakeAdminError(AdminErrorKind::kUnderOlderRules);
    case Reason::ACCOUNT_DISABLED:
      return MakeAdminError(AdminErrorKind::kAccountDisabled);
    case Reason::REQUEST_TABLE_FULL:
      return MakeError(ErrorKind::kBusy);
    case Reason::NUMBER_PASSED:
      return MakeAdminError(AdminErrorKind::kNumberPassed);
    case Reason::NUMBER_FORGOTTEN:
      return MakeAdminError(AdminErrorKind::kNumberForgotten);
    case Reason::UNKNOWN_NETWORK:
      return MakeAdminError(AdminErrorKind::kUnknownNetwork);
    case Reason::PAYMENT_ID_REUSED:
      return MakeAdminError(AdminErrorKind::kPaymentIdReused);
    case Reason::UNKNOWN_WITHDRAWAL:
      return MakeAdminError(AdminErrorKind::kUnknownWithdrawal);
    case Reason::WRONG_WITHDRAWAL_STATE:
      return MakeAdminError(AdminErrorKind::kWrongWithdrawalState);
    case Reason::NEEDS_OTHER_APPROVER:
      return MakeAdminError(AdminErrorKind::kNeedsOtherApprover);
    case Reason::UNKNOWN_ADDRESS:
      return MakeAdminError(AdminErrorKind::kUnknownAddress);
    case Reason::WITHDRAWALS_SUSPENDED:
      return MakeAdminError(AdminErrorKind::kWithdrawalsSuspended);
    case Reason::ADDRESS_TAKEN:
      return MakeAdminError(AdminErrorKind::kRefused,
                            "ADDRESS_TAKEN: another account has this deposit address");
    case Reason::UNKNOWN_DEPOSIT:
      return MakeAdminError(AdminErrorKind::kRefused,
                            "UNKNOWN_DEPOSIT: no held or credited deposit has this external id");
    case Reason::HAS_SHORTFALL:
      return MakeAdminError(AdminErrorKind::kRefused,
                            "HAS_SHORTFALL: the customer still owes a reversed deposit");
    case Reason::WITHDRAWAL_STEP:
      return MakeAdminError(AdminErrorKind::kRefused,
                            "WITHDRAWAL_STEP: the amount is no multiple of the network's step");
    case Reason::NOT_RECONCILED:
      return MakeAdminError(AdminErrorKind::kRefused,
                            "NOT_RECONCILED: money waits for `lockstep admin reconcile`");
    case Reason::SYMBOL_MOVES:
      return MakeError(ErrorKind::kOwnerUnknown);
    default:
      break;
  }
  return IsDefiniteReject(reason) ? MakeAdminError(AdminErrorKind::kRefused, Reason::c_str(reason))
                                  : MakeError(ErrorKind::kUnexpectedResponse);
}

}  // namespace lockstep
