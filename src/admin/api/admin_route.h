// The method and path of an operator's request: an admin API endpoint, or another server's route.
#pragma once

#include <string_view>

#include "admin/api/admin_endpoint.h"
#include "net/http_request.h"

namespace lockstep {

struct AdminRoute {
  AdminRoute(AdminEndpointId row) : method(EndpointOf(row).method), path(EndpointOf(row).path) {}
  constexpr AdminRoute(HttpMethod the_method, std::string_view the_path)
      : method(the_method), path(the_path) {}

  HttpMethod method;
  std::string_view path;
};

namespace routes {

// Routes of a single node.
inline constexpr AdminRoute kSnapshot{HttpMethod::kPost, "/cluster/v1/snapshot"};
inline constexpr AdminRoute kStepDown{HttpMethod::kPost, "/cluster/v1/step-down"};
inline constexpr AdminRoute kPurge{HttpMethod::kPost, "/cluster/v1/purge"};
inline constexpr AdminRoute kActivateRules{HttpMethod::kPost, "/cluster/v1/rules"};
inline constexpr AdminRoute kRecover{HttpMethod::kPost, "/cluster/v1/recover"};
inline constexpr AdminRoute kBeginBackup{HttpMethod::kPost, "/cluster/v1/backup"};
inline constexpr AdminRoute kBackupState{HttpMethod::kGet, kBeginBackup.path};
inline constexpr AdminRoute kBackupData{HttpMethod::kGet, "/cluster/v1/backup/data"};
inline constexpr AdminRoute kEndBackup{HttpMethod::kPost, "/cluster/v1/backup/end"};
inline constexpr AdminRoute kLog{HttpMethod::kGet, "/cluster/v1/log"};
inline constexpr AdminRoute kReportStore{HttpMethod::kPost, "/cluster/v1/offsite/store"};
inline constexpr AdminRoute kWaiveOffsite{HttpMethod::kPost, "/cluster/v1/offsite/waiver"};
inline constexpr AdminRoute kRevokeKey{HttpMethod::kPost, "/node/v1/revocation"};

// Routes of a Coordinator.
inline constexpr AdminRoute kMap{HttpMethod::kGet, "/coordinator/v1/map"};
inline constexpr AdminRoute kMigrations{HttpMethod::kGet, "/coordinator/v1/moves"};
inline constexpr AdminRoute kBeginMigration{HttpMethod::kPost, "/coordinator/v1/move"};
inline constexpr AdminRoute kAbortMigration{HttpMethod::kDelete, kBeginMigration.path};
inline constexpr AdminRoute kSetCluster{HttpMethod::kPut, "/coordinator/v1/cluster"};
inline constexpr AdminRoute kRemoveCluster{HttpMethod::kDelete, kSetCluster.path};
inline constexpr AdminRoute kSetCustodyCluster{HttpMethod::kPut, "/coordinator/v1/cluster/custody"};
inline constexpr AdminRoute kPlaceSymbol{HttpMethod::kPut, "/coordinator/v1/placement"};
inline constexpr AdminRoute kDisplaceSymbol{HttpMethod::kDelete, kPlaceSymbol.path};
inline constexpr AdminRoute kQueuedActions{HttpMethod::kGet, "/coordinator/v1/actions"};

// Routes of the Auth service.
inline constexpr AdminRoute kCustomer{HttpMethod::kGet, "/auth/v1/customer"};
inline constexpr AdminRoute kResetCustomer{HttpMethod::kPost, "/auth/v1/customer/reset"};
inline constexpr AdminRoute kLiftHold{HttpMethod::kPost, "/auth/v1/customer/lift-hold"};
inline constexpr AdminRoute kGrantToKey{HttpMethod::kPost, "/auth/v1/customer/grant"};
inline constexpr AdminRoute kImportedUsers{HttpMethod::kGet, "/auth/v1/import"};
inline constexpr AdminRoute kImportUsers{HttpMethod::kPost, "/auth/v1/import"};
inline constexpr AdminRoute kLiftImportHolds{HttpMethod::kPost, "/auth/v1/import/lift-holds"};

// Routes of the trading API.
inline constexpr AdminRoute kFundPayment{HttpMethod::kPost, "/fapi/v1/fundPayment"};

}  // namespace routes
}  // namespace lockstep
