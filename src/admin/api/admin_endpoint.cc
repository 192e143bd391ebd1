#include "admin/api/admin_endpoint.h"

#include <algorithm>
#include <array>
#include <cstdint>
#include <span>
#include <string_view>

#include "auth/key_store.h"
#include "net/http_request.h"

namespace lockstep {
namespace {

using Id = AdminEndpointId;
using enum HttpMethod;
using enum MovesValue;
using Scope = AdminScope;

constexpr std::uint32_t kReaders = kPermissionSupport | kPermissionRisk | kPermissionFinance;

constexpr std::array kEndpoints = {
    AdminEndpoint{Id::kCreateAsset, kPost, "/admin/v1/asset", "CREATE_ASSET", kNever, 0,
                  Scope::kEverywhere},
    AdminEndpoint{Id::kRenameAsset, kPut, "/admin/v1/asset/name", "RENAME_ASSET", kUncounted, 0,
                  Scope::kEverywhere},
    AdminEndpoint{Id::kCreateSymbol, kPost, "/admin/v1/symbol", "CREATE_SYMBOL", kNever},
    AdminEndpoint{Id::kSymbolStatus, kPut, "/admin/v1/symbol/status", "SET_SYMBOL_STATUS", kNever,
                  kPermissionRisk | kPermissionHalt, Scope::kEverywhere},
    AdminEndpoint{Id::kSymbolFilters, kPut, "/admin/v1/symbol/filters", "SET_SYMBOL_FILTERS",
                  kUncounted},
    AdminEndpoint{Id::kSymbolFees, kPut, "/admin/v1/symbol/fees", "SET_SYMBOL_FEES", kUncounted},
    AdminEndpoint{Id::kSymbolDelisting, kPut, "/admin/v1/symbol/delisting", "SET_SYMBOL_DELISTING",
                  kNever},
    AdminEndpoint{Id::kContract, kPut, "/admin/v1/contract", "SET_CONTRACT", kUncounted},
    AdminEndpoint{Id::kDelistContract, kDelete, "/admin/v1/contract", "DELIST_CONTRACT",
                  kUncounted},
    AdminEndpoint{Id::kCreateAccount, kPost, "/admin/v1/account", "CREATE_ACCOUNT", kNever},
    AdminEndpoint{Id::kAccountStatus, kPut, "/admin/v1/account/status", "SET_ACCOUNT_STATUS",
                  kUncounted, kPermissionRisk | kPermissionRelay, Scope::kEverywhere},
    AdminEndpoint{Id::kAccountFees, kPut, "/admin/v1/account/fees", "SET_ACCOUNT_FEES", kUncounted},
    AdminEndpoint{Id::kTradeGroup, kPut, "/admin/v1/account/group", "SET_TRADE_GROUP", kNever},
    AdminEndpoint{Id::kFeeTier, kPut, "/admin/v1/fees/tier", "SET_FEE_TIER", kUncounted},
    AdminEndpoint{Id::kFeeTiers, kGet, "/admin/v1/fees", "", kNever, kReaders},
    AdminEndpoint{Id::kTerms, kGet, "/admin/v1/terms", "", kNever, kReaders | kPermissionRelay},
    AdminEndpoint{Id::kCopyTerms, kPost, "/admin/v1/terms", "COPY_TERMS", kUncounted,
                  kPermissionRelay},
    AdminEndpoint{Id::kDeposit, kPost, "/admin/v1/deposit", "DEPOSIT", kCounted, 0,
                  Scope::kCluster},
    AdminEndpoint{Id::kWithdraw, kPost, "/admin/v1/withdrawal", "WITHDRAW", kCounted, 0,
                  Scope::kCluster},
    AdminEndpoint{Id::kTransfer, kPost, "/admin/v1/transfer", "TRANSFER", kNever},
    AdminEndpoint{Id::kShortfalls, kPost, "/admin/v1/transfers/shortfalls", "SHORTFALLS",
                  kUncounted, kPermissionRelay},
    AdminEndpoint{Id::kTransfersOut, kPost, "/admin/v1/transfers/out", "TRANSFERS_OUT", kUncounted,
                  kPermissionRelay},
    AdminEndpoint{Id::kTransfersIn, kPost, "/admin/v1/transfers/in", "TRANSFERS_IN", kUncounted,
                  kPermissionRelay},
    AdminEndpoint{Id::kTransfersEnd, kPost, "/admin/v1/transfers/end", "TRANSFERS_END", kUncounted,
                  kPermissionRelay},
    AdminEndpoint{Id::kMigrationStep, kPost, "/admin/v1/moves/step", "MOVE_SYMBOL", kUncounted,
                  kPermissionRelay},
    AdminEndpoint{Id::kMigrationImport, kPost, "/admin/v1/moves/import", "IMPORT_SYMBOL",
                  kUncounted, kPermissionRelay},
    AdminEndpoint{Id::kAssets, kGet, "/admin/v1/assets", "", kNever, kReaders | kPermissionRelay,
                  Scope::kCluster},
    AdminEndpoint{Id::kSymbols, kGet, "/admin/v1/symbols", "", kNever, kReaders | kPermissionRelay,
                  Scope::kCluster},
    AdminEndpoint{Id::kPreviewAsset, kGet, "/admin/v1/preview/asset", "", kNever, kReaders,
                  Scope::kCluster},
    AdminEndpoint{Id::kPreviewSymbol, kGet, "/admin/v1/preview/symbol", "", kNever, kReaders,
                  Scope::kCluster},
    AdminEndpoint{Id::kAccount, kGet, "/admin/v1/account", "", kNever, kReaders, Scope::kCluster},
    AdminEndpoint{Id::kAccountList, kGet, "/admin/v1/accounts", "", kNever,
                  kReaders | kPermissionRelay, Scope::kCluster},
    AdminEndpoint{Id::kAudit, kGet, "/admin/v1/audit", "", kNever, kReaders},
    AdminEndpoint{Id::kTransfers, kGet, "/admin/v1/transfers", "", kNever,
                  kReaders | kPermissionRelay},
    AdminEndpoint{Id::kMigrations, kGet, "/admin/v1/moves", "", kNever, kPermissionRelay},
    AdminEndpoint{Id::kCustodyTerms, kGet, "/admin/v1/custody/terms", "", kNever,
                  kReaders | kPermissionCustody, Scope::kCustody},
    AdminEndpoint{Id::kSetCustodyTerms, kPut, "/admin/v1/custody/terms", "SET_CUSTODY_TERMS",
                  kUncounted, 0, Scope::kCustody},
    AdminEndpoint{Id::kAddDepositAddress, kPost, "/admin/v1/custody/deposit-address",
                  "ADD_DEPOSIT_ADDRESS", kUncounted, kPermissionCustody, Scope::kCustody},
    AdminEndpoint{Id::kCreditDeposit, kPost, "/admin/v1/custody/deposit", "CREDIT_DEPOSIT",
                  kCounted, kPermissionCustody, Scope::kCustody},
    AdminEndpoint{Id::kRetireDepositAddress, kDelete, "/admin/v1/custody/deposit-address",
                  "RETIRE_DEPOSIT_ADDRESS", kNever, kPermissionCustody, Scope::kCustody},
    AdminEndpoint{Id::kReverseDeposit, kPost, "/admin/v1/custody/deposit/reverse",
                  "REVERSE_DEPOSIT", kCounted, kPermissionCustody, Scope::kCustody},
    AdminEndpoint{Id::kApproveDeposit, kPost, "/admin/v1/custody/deposit/approve",
                  "APPROVE_DEPOSIT", kNever, kPermissionFinance, Scope::kCustody},
    AdminEndpoint{Id::kUncreditedFunds, kGet, "/admin/v1/custody/deposits", "", kNever,
                  kReaders | kPermissionCustody | kPermissionRelay, Scope::kCustody},
    AdminEndpoint{Id::kWithdrawals, kGet, "/admin/v1/custody/withdrawals", "", kNever,
                  kReaders | kPermissionCustody, Scope::kCustody},
    AdminEndpoint{Id::kApproveWithdrawal, kPost, "/admin/v1/custody/withdrawal/approve",
                  "APPROVE_WITHDRAWAL", kNever, kPermissionFinance, Scope::kCustody},
    AdminEndpoint{Id::kRejectWithdrawal, kPost, "/admin/v1/custody/withdrawal/reject",
                  "REJECT_WITHDRAWAL", kNever, kPermissionFinance, Scope::kCustody},
    AdminEndpoint{Id::kClaimWithdrawal, kPost, "/admin/v1/custody/withdrawal/claim",
                  "CLAIM_WITHDRAWAL", kUncounted, kPermissionCustody, Scope::kCustody},
    AdminEndpoint{Id::kConfirmWithdrawal, kPost, "/admin/v1/custody/withdrawal/confirm",
                  "CONFIRM_WITHDRAWAL", kUncounted, kPermissionCustody, Scope::kCustody},
    AdminEndpoint{Id::kReleaseWithdrawal, kPost, "/admin/v1/custody/withdrawal/release",
                  "RELEASE_WITHDRAWAL", kUncounted, kPermissionCustody, Scope::kCustody},
    AdminEndpoint{Id::kAllowAddress, kPost, "/admin/v1/custody/withdrawal-address", "ALLOW_ADDRESS",
                  kNever, kPermissionFinance, Scope::kCustody},
    AdminEndpoint{Id::kDisallowAddress, kDelete, "/admin/v1/custody/withdrawal-address",
                  "DISALLOW_ADDRESS", kNever, kPermissionFinance, Scope::kCustody},
    AdminEndpoint{Id::kHouseFunds, kGet, "/admin/v1/funds", "", kNever, kReaders, Scope::kCluster},
    AdminEndpoint{Id::kCollectFunds, kPost, "/admin/v1/funds/collection", "COLLECT_FUNDS", kCounted,
                  kPermissionFinance, Scope::kCluster},
    AdminEndpoint{Id::kAccountOverview, kGet, "/admin/v1/account/overview", "", kNever, kReaders,
                  Scope::kCluster},
    AdminEndpoint{Id::kCancelOrders, kDelete, "/admin/v1/account/orders", "CANCEL_ORDERS", kNever,
                  kPermissionRisk | kPermissionHalt, Scope::kEverywhere},
    AdminEndpoint{Id::kClosePositions, kDelete, "/admin/v1/account/positions", "CLOSE_POSITIONS",
                  kUncounted, kPermissionRisk, Scope::kEverywhere},
    AdminEndpoint{Id::kLedger, kGet, "/admin/v1/ledger", "", kNever, kReaders, Scope::kCluster},
    AdminEndpoint{Id::kTrialBalance, kGet, "/admin/v1/trial-balance", "", kNever, kReaders,
                  Scope::kCluster},
    AdminEndpoint{Id::kRiskReport, kGet, "/admin/v1/risk", "", kNever, kReaders, Scope::kCluster},
    AdminEndpoint{Id::kTimeline, kGet, "/admin/v1/timeline", "", kNever,
                  kReaders | kPermissionRelay, Scope::kCluster},
    AdminEndpoint{Id::kTimelineStep, kPost, "/admin/v1/timeline", "TIMELINE_STEP", kUncounted,
                  kPermissionRelay, Scope::kCluster},
    AdminEndpoint{Id::kOperator, kGet, "/admin/v1/operator", "", kNever,
                  kReaders | kPermissionRelay},
    AdminEndpoint{Id::kImportState, kGet, "/admin/v1/import", "", kNever, kReaders,
                  Scope::kCluster},
    AdminEndpoint{Id::kApproveImport, kPost, "/admin/v1/import/approval", "APPROVE_IMPORT",
                  kUncounted, 0, Scope::kCustody},
    AdminEndpoint{Id::kImportBalances, kPost, "/admin/v1/import/balances", "IMPORT_BALANCES",
                  kNever, 0, Scope::kCustody},
    AdminEndpoint{Id::kImportAddresses, kPost, "/admin/v1/import/addresses", "IMPORT_ADDRESSES",
                  kUncounted, 0, Scope::kCustody},
    AdminEndpoint{Id::kImportCutoffs, kPost, "/admin/v1/import/cutoffs", "IMPORT_CUTOFFS",
                  kUncounted, 0, Scope::kCustody},
};

}  // namespace

std::span<const AdminEndpoint> AdminEndpoints() { return kEndpoints; }

const AdminEndpoint& EndpointOf(AdminEndpointId id) {
  return *std::ranges::find(kEndpoints, id, &AdminEndpoint::id);
}

AdminEndpointId TwinOf(AdminEndpointId id) {
  switch (id) {
    case Id::kWithdraw:
      return Id::kDeposit;
    case Id::kRejectWithdrawal:
      return Id::kApproveWithdrawal;
    case Id::kReleaseWithdrawal:
      return Id::kClaimWithdrawal;
    case Id::kDisallowAddress:
      return Id::kAllowAddress;
    case Id::kReverseDeposit:
      return Id::kCreditDeposit;
    case Id::kRetireDepositAddress:
      return Id::kAddDepositAddress;
    case Id::kClosePositions:
      return Id::kCancelOrders;
    default:
      return id;
  }
}

AdminEndpointMatch FindAdminEndpoint(HttpMethod method, std::string_view path) {
  AdminEndpointMatch match;
  for (const AdminEndpoint& endpoint : kEndpoints) {
    if (endpoint.path == path) {
      match.path_known = true;
      if (endpoint.method == method) {
        match.endpoint = &endpoint;
      }
    }
  }
  return match;
}

}  // namespace lockstep
