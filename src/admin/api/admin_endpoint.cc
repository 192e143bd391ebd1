#include "admin/api/admin_endpoint.h"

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
using Scope = AdminScope;

constexpr std::uint32_t kReaders = kPermissionSupport | kPermissionRisk | kPermissionFinance;

constexpr std::array kEndpoints = {
    AdminEndpoint{Id::kCreateAsset, kPost, "/admin/v1/asset", "CREATE_ASSET", 0,
                  Scope::kEverywhere},
    AdminEndpoint{Id::kRenameAsset, kPut, "/admin/v1/asset/name", "RENAME_ASSET", 0,
                  Scope::kEverywhere},
    AdminEndpoint{Id::kCreateSymbol, kPost, "/admin/v1/symbol", "CREATE_SYMBOL"},
    AdminEndpoint{Id::kSymbolStatus, kPut, "/admin/v1/symbol/status", "SET_SYMBOL_STATUS",
                  kPermissionRisk | kPermissionHalt, Scope::kEverywhere},
    AdminEndpoint{Id::kSymbolFilters, kPut, "/admin/v1/symbol/filters", "SET_SYMBOL_FILTERS"},
    AdminEndpoint{Id::kSymbolFees, kPut, "/admin/v1/symbol/fees", "SET_SYMBOL_FEES"},
    AdminEndpoint{Id::kSymbolDelisting, kPut, "/admin/v1/symbol/delisting", "SET_SYMBOL_DELISTING"},
    AdminEndpoint{Id::kContract, kPut, "/admin/v1/contract", "SET_CONTRACT"},
    AdminEndpoint{Id::kDelistContract, kDelete, "/admin/v1/contract", "DELIST_CONTRACT"},
    AdminEndpoint{Id::kCreateAccount, kPost, "/admin/v1/account", "CREATE_ACCOUNT"},
    AdminEndpoint{Id::kAccountStatus, kPut, "/admin/v1/account/status", "SET_ACCOUNT_STATUS",
                  kPermissionRisk, Scope::kEverywhere},
    AdminEndpoint{Id::kAccountFees, kPut, "/admin/v1/account/fees", "SET_ACCOUNT_FEES"},
    AdminEndpoint{Id::kTradeGroup, kPut, "/admin/v1/account/group", "SET_TRADE_GROUP"},
    AdminEndpoint{Id::kFeeTier, kPut, "/admin/v1/fees/tier", "SET_FEE_TIER"},
    AdminEndpoint{Id::kFeeTiers, kGet, "/admin/v1/fees", "", kReaders},
    AdminEndpoint{Id::kTerms, kGet, "/admin/v1/terms", "", kReaders},
    AdminEndpoint{Id::kCopyTerms, kPost, "/admin/v1/terms", "COPY_TERMS"},
    AdminEndpoint{Id::kDeposit, kPost, "/admin/v1/deposit", "DEPOSIT", 0, Scope::kCluster},
    AdminEndpoint{Id::kWithdraw, kPost, "/admin/v1/withdrawal", "WITHDRAW", 0, Scope::kCluster},
    AdminEndpoint{Id::kTransfer, kPost, "/admin/v1/transfer", "TRANSFER"},
    AdminEndpoint{Id::kShortfalls, kPost, "/admin/v1/transfers/shortfalls", "SHORTFALLS"},
    AdminEndpoint{Id::kTransfersOut, kPost, "/admin/v1/transfers/out", "TRANSFERS_OUT"},
    AdminEndpoint{Id::kTransfersIn, kPost, "/admin/v1/transfers/in", "TRANSFERS_IN"},
    AdminEndpoint{Id::kTransfersEnd, kPost, "/admin/v1/transfers/end", "TRANSFERS_END"},
    AdminEndpoint{Id::kMigrationStep, kPost, "/admin/v1/moves/step", "MOVE_SYMBOL"},
    AdminEndpoint{Id::kMigrationImport, kPost, "/admin/v1/moves/import", "IMPORT_SYMBOL"},
    AdminEndpoint{Id::kAssets, kGet, "/admin/v1/assets", "", kReaders, Scope::kCluster},
    AdminEndpoint{Id::kSymbols, kGet, "/admin/v1/symbols", "", kReaders, Scope::kCluster},
    AdminEndpoint{Id::kPreviewAsset, kGet, "/admin/v1/preview/asset", "", kReaders,
                  Scope::kCluster},
    AdminEndpoint{Id::kPreviewSymbol, kGet, "/admin/v1/preview/symbol", "", kReaders,
                  Scope::kCluster},
    AdminEndpoint{Id::kAccount, kGet, "/admin/v1/account", "", kReaders, Scope::kCluster},
    AdminEndpoint{Id::kAccountList, kGet, "/admin/v1/accounts", "", kReaders, Scope::kCluster},
    AdminEndpoint{Id::kAudit, kGet, "/admin/v1/audit", "", kReaders},
    AdminEndpoint{Id::kTransfers, kGet, "/admin/v1/transfers", "", kReaders},
    AdminEndpoint{Id::kMigrations, kGet, "/admin/v1/moves", ""},
    AdminEndpoint{Id::kCustodyTerms, kGet, "/admin/v1/custody/terms", "",
                  kReaders | kPermissionCustody, Scope::kCustody},
    AdminEndpoint{Id::kSetCustodyTerms, kPut, "/admin/v1/custody/terms", "SET_CUSTODY_TERMS", 0,
                  Scope::kCustody},
    AdminEndpoint{Id::kAddDepositAddress, kPost, "/admin/v1/custody/deposit-address",
                  "ADD_DEPOSIT_ADDRESS", kPermissionCustody, Scope::kCustody},
    AdminEndpoint{Id::kCreditDeposit, kPost, "/admin/v1/custody/deposit", "CREDIT_DEPOSIT",
                  kPermissionCustody, Scope::kCustody},
    AdminEndpoint{Id::kRetireDepositAddress, kDelete, "/admin/v1/custody/deposit-address",
                  "RETIRE_DEPOSIT_ADDRESS", kPermissionCustody, Scope::kCustody},
    AdminEndpoint{Id::kReverseDeposit, kPost, "/admin/v1/custody/deposit/reverse",
                  "REVERSE_DEPOSIT", kPermissionCustody, Scope::kCustody},
    AdminEndpoint{Id::kApproveDeposit, kPost, "/admin/v1/custody/deposit/approve",
                  "APPROVE_DEPOSIT", kPermissionFinance, Scope::kCustody},
    AdminEndpoint{Id::kUncreditedFunds, kGet, "/admin/v1/custody/deposits", "",
                  kReaders | kPermissionCustody, Scope::kCustody},
    AdminEndpoint{Id::kWithdrawals, kGet, "/admin/v1/custody/withdrawals", "",
                  kReaders | kPermissionCustody, Scope::kCustody},
    AdminEndpoint{Id::kApproveWithdrawal, kPost, "/admin/v1/custody/withdrawal/approve",
                  "APPROVE_WITHDRAWAL", kPermissionFinance, Scope::kCustody},
    AdminEndpoint{Id::kRejectWithdrawal, kPost, "/admin/v1/custody/withdrawal/reject",
                  "REJECT_WITHDRAWAL", kPermissionFinance, Scope::kCustody},
    AdminEndpoint{Id::kClaimWithdrawal, kPost, "/admin/v1/custody/withdrawal/claim",
                  "CLAIM_WITHDRAWAL", kPermissionCustody, Scope::kCustody},
    AdminEndpoint{Id::kConfirmWithdrawal, kPost, "/admin/v1/custody/withdrawal/confirm",
                  "CONFIRM_WITHDRAWAL", kPermissionCustody, Scope::kCustody},
    AdminEndpoint{Id::kReleaseWithdrawal, kPost, "/admin/v1/custody/withdrawal/release",
                  "RELEASE_WITHDRAWAL", kPermissionCustody, Scope::kCustody},
    AdminEndpoint{Id::kAllowAddress, kPost, "/admin/v1/custody/withdrawal-address", "ALLOW_ADDRESS",
                  kPermissionFinance, Scope::kCustody},
    AdminEndpoint{Id::kDisallowAddress, kDelete, "/admin/v1/custody/withdrawal-address",
                  "DISALLOW_ADDRESS", kPermissionFinance, Scope::kCustody},
    AdminEndpoint{Id::kHouseFunds, kGet, "/admin/v1/funds", "", kReaders, Scope::kCluster},
    AdminEndpoint{Id::kCollectFunds, kPost, "/admin/v1/funds/collection", "COLLECT_FUNDS",
                  kPermissionFinance, Scope::kCluster},
    AdminEndpoint{Id::kAccountOverview, kGet, "/admin/v1/account/overview", "", kReaders,
                  Scope::kCluster},
    AdminEndpoint{Id::kCancelOrders, kDelete, "/admin/v1/account/orders", "CANCEL_ORDERS",
                  kPermissionRisk | kPermissionHalt, Scope::kEverywhere},
    AdminEndpoint{Id::kClosePositions, kDelete, "/admin/v1/account/positions", "CLOSE_POSITIONS",
                  kPermissionRisk, Scope::kEverywhere},
    AdminEndpoint{Id::kLedger, kGet, "/admin/v1/ledger", "", kReaders, Scope::kCluster},
    AdminEndpoint{Id::kTrialBalance, kGet, "/admin/v1/trial-balance", "", kReaders,
                  Scope::kCluster},
    AdminEndpoint{Id::kRiskReport, kGet, "/admin/v1/risk", "", kReaders, Scope::kCluster},
    AdminEndpoint{Id::kTimeline, kGet, "/admin/v1/timeline", "", kReaders, Scope::kCluster},
    AdminEndpoint{Id::kTimelineStep, kPost, "/admin/v1/timeline", "TIMELINE_STEP", 0,
                  Scope::kCluster},
    AdminEndpoint{Id::kOperator, kGet, "/admin/v1/operator", "", kReaders},
    AdminEndpoint{Id::kImportState, kGet, "/admin/v1/import", "", kReaders, Scope::kCluster},
    AdminEndpoint{Id::kApproveImport, kPost, "/admin/v1/import/approval", "APPROVE_IMPORT", 0,
                  Scope::kCustody},
    AdminEndpoint{Id::kImportBalances, kPost, "/admin/v1/import/balances", "IMPORT_BALANCES", 0,
                  Scope::kCustody},
    AdminEndpoint{Id::kImportAddresses, kPost, "/admin/v1/import/addresses", "IMPORT_ADDRESSES", 0,
                  Scope::kCustody},
    AdminEndpoint{Id::kImportCutoffs, kPost, "/admin/v1/import/cutoffs", "IMPORT_CUTOFFS", 0,
                  Scope::kCustody},
};

}  // namespace

std::span<const AdminEndpoint> AdminEndpoints() { return kEndpoints; }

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
