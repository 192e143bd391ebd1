// The one table of the operators' endpoints; docs/openapi-admin.yaml describes the same.
#pragma once

#include <cstdint>
#include <span>
#include <string_view>

#include "net/web_handler.h"

namespace lockstep {

// The numbers are part of request ids, so a new endpoint is added at the end.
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
  kMoveStep,
  kMoveImport,
  kMoves,
  kFeeTier,
  kFeeTiers,
  kAccountFees,
  kTradeGroup,
  kContract,
  kDelistContract,
};

struct AdminEndpoint {
  AdminEndpointId id;
  HttpMethod method;
  std::string_view path;    // "/admin/v1/symbol"
  std::string_view action;  // its name in the audit log; empty: it only reads
};

[[nodiscard]] std::span<const AdminEndpoint> AdminEndpoints();

struct AdminEndpointMatch {
  const AdminEndpoint* endpoint = nullptr;  // null: not found
  bool path_known = false;                  // the path exists, with another method
};
[[nodiscard]] AdminEndpointMatch FindAdminEndpoint(HttpMethod method, std::string_view path);

}  // namespace lockstep
