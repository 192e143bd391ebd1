// The table of admin endpoints. described_endpoint.h has their parameters and descriptions.
#pragma once

#include <cstdint>
#include <span>
#include <string_view>

#include "net/web_handler.h"

namespace lockstep {

// The values are part of request ids, so add new endpoints at the end.
enum class AdminEndpointId : std::uint8_t {
  kCreateAsset,
  kCreateSymbol,
  kSymbolStatus,
  kSymbolFilters,
  kSymbolFees,
  kCreateAccount,
  kAccountStatus,
  kDeposit,
  kWithdraw,
  kAssets,
  kSymbols,
  kAccount,
  kAudit,
  kTransfer,
  kTransfersIn,
  kTransfersEnd,
  kTransfers,
  kMigrationStep,
  kMigrationImport,
  kMigrations,
  kFeeTier,
  kFeeTiers,
  kAccountFees,
  kTradeGroup,
  kContract,
  kDelistContract,
  kCustodyTerms,
  kSetCustodyTerms,
  kAddDepositAddress,
  kCreditDeposit,
  kRetireDepositAddress,
  kReverseDeposit,
  kApproveDeposit,
  kUncreditedFunds,
  kWithdrawals,
  kApproveWithdrawal,
  kRejectWithdrawal,
  kClaimWithdrawal,
  kConfirmWithdrawal,
  kReleaseWithdrawal,
  kAllowAddress,
  kDisallowAddress,
  kHouseFunds,
  kCollectFunds,
  kAccountOverview,
  kCancelOrders,
  kClosePositions,
  kLedger,
  kTrialBalance,
  kRiskReport,
  kOperator,
  kAccountList,
  kTimeline,
  kTimelineStep,
  kRenameAsset,
  kSymbolDelisting,
  kImportState,
  kApproveImport,
  kImportBalances,
  kImportAddresses,
  kImportCutoffs,
  kPreviewAsset,
  kPreviewSymbol,
  kTerms,
  kCopyTerms,
  kTransfersOut,
  kShortfalls,
};

// Where a Coordinator sends a request.
enum class AdminScope : std::uint8_t {
  kLocal,       // to the cluster of its symbol, if it names one
  kCluster,     // to the cluster in its `cluster` parameter
  kCustody,     // to the custody cluster
  kEverywhere,  // to all clusters, unless it names a symbol
};

// Whether a request can move value to somebody, and how the two-operator rule then applies:
// docs/operate/admin.md, "Two operators".
enum class MovesValue : std::uint8_t {
  kNever,
  kCounted,    // it names an amount, which counts toward the operator's threshold of the day
  kUncounted,  // no amount bounds its effect, so it needs two operators or a program
};

struct AdminEndpoint {
  constexpr AdminEndpoint(AdminEndpointId the_id, HttpMethod the_method, std::string_view the_path,
                          std::string_view the_action, MovesValue moves,
                          std::uint32_t the_roles = 0, AdminScope the_scope = AdminScope::kLocal)
      : id(the_id),
        method(the_method),
        path(the_path),
        action(the_action),
        moves_value(moves),
        roles(the_roles),
        scope(the_scope) {}

  AdminEndpointId id;
  HttpMethod method;
  std::string_view path;    // "/admin/v1/symbol"
  std::string_view action;  // the name in the audit log; empty: read-only
  MovesValue moves_value;
  std::uint32_t roles;  // the permissions besides ADMIN of which any one suffices
  AdminScope scope;
};

[[nodiscard]] std::span<const AdminEndpoint> AdminEndpoints();
[[nodiscard]] const AdminEndpoint& EndpointOf(AdminEndpointId id);

// Twins are two endpoints that take the same parameters for different actions, such as kDeposit and
// kWithdraw. Returns the first twin for both of them, and `id` itself for any other endpoint.
[[nodiscard]] AdminEndpointId TwinOf(AdminEndpointId id);

struct AdminEndpointMatch {
  const AdminEndpoint* endpoint = nullptr;  // null: not found
  bool path_known = false;                  // the path exists, with another method
};
[[nodiscard]] AdminEndpointMatch FindAdminEndpoint(HttpMethod method, std::string_view path);

}  // namespace lockstep
