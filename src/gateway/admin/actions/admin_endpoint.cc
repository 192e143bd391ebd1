#include "gateway/admin/actions/admin_endpoint.h"

#include <array>

namespace lockstep {
namespace {

using Id = AdminEndpointId;
using enum HttpMethod;

constexpr std::array kEndpoints = {
    AdminEndpoint{Id::kCreateAsset, kPost, "/admin/v1/asset", "CREATE_ASSET"},
    AdminEndpoint{Id::kCreateSymbol, kPost, "/admin/v1/symbol", "CREATE_SYMBOL"},
    AdminEndpoint{Id::kSymbolStatus, kPut, "/admin/v1/symbol/status", "SET_SYMBOL_STATUS"},
    AdminEndpoint{Id::kSymbolFilters, kPut, "/admin/v1/symbol/filters", "SET_SYMBOL_FILTERS"},
    AdminEndpoint{Id::kSymbolFees, kPut, "/admin/v1/symbol/fees", "SET_SYMBOL_FEES"},
    AdminEndpoint{Id::kContract, kPut, "/admin/v1/contract", "SET_CONTRACT"},
    AdminEndpoint{Id::kDelistContract, kDelete, "/admin/v1/contract", "DELIST_CONTRACT"},
    AdminEndpoint{Id::kCreateAccount, kPost, "/admin/v1/account", "CREATE_ACCOUNT"},
    AdminEndpoint{Id::kAccountStatus, kPut, "/admin/v1/account/status", "SET_ACCOUNT_STATUS"},
    AdminEndpoint{Id::kAccountFees, kPut, "/admin/v1/account/fees", "SET_ACCOUNT_FEES"},
    AdminEndpoint{Id::kTradeGroup, kPut, "/admin/v1/account/group", "SET_TRADE_GROUP"},
    AdminEndpoint{Id::kFeeTier, kPut, "/admin/v1/fees/tier", "SET_FEE_TIER"},
    AdminEndpoint{Id::kFeeTiers, kGet, "/admin/v1/fees", ""},
    AdminEndpoint{Id::kDeposit, kPost, "/admin/v1/deposit", "DEPOSIT"},
    AdminEndpoint{Id::kWithdraw, kPost, "/admin/v1/withdrawal", "WITHDRAW"},
    AdminEndpoint{Id::kTransfer, kPost, "/admin/v1/transfer", "TRANSFER"},
    AdminEndpoint{Id::kTransfersIn, kPost, "/admin/v1/transfers/in", "TRANSFERS_IN"},
    AdminEndpoint{Id::kTransfersEnd, kPost, "/admin/v1/transfers/end", "TRANSFERS_END"},
    AdminEndpoint{Id::kMigrationStep, kPost, "/admin/v1/moves/step", "MOVE_SYMBOL"},
    AdminEndpoint{Id::kMigrationImport, kPost, "/admin/v1/moves/import", "IMPORT_SYMBOL"},
    AdminEndpoint{Id::kAssets, kGet, "/admin/v1/assets", ""},
    AdminEndpoint{Id::kSymbols, kGet, "/admin/v1/symbols", ""},
    AdminEndpoint{Id::kAccount, kGet, "/admin/v1/account", ""},
    AdminEndpoint{Id::kAudit, kGet, "/admin/v1/audit", ""},
    AdminEndpoint{Id::kTransfers, kGet, "/admin/v1/transfers", ""},
    AdminEndpoint{Id::kMigrations, kGet, "/admin/v1/moves", ""},
};

}  // namespace

std::span<const AdminEndpoint> AdminEndpoints() { return kEndpoints; }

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
