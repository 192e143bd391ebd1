// The metrics of the HTTP port's gateways and of the audit log.
#pragma once

#include <vector>

#include "audit/audit_log.h"
#include "base/clock.h"
#include "gateway/cluster_counters.h"
#include "gateway/cluster_membership.h"
#include "gateway/gateway_counters.h"
#include "gateway/order_latencies.h"
#include "net/web/metrics.h"

namespace lockstep {

// lockstep_binance_…: the same as lockstep_gateway_…, which belong to the binary gateway.
void AddBinanceMetrics(Metrics& metrics, const GatewayCounters& counters);
// lockstep_order_…: how long orders took from gateway to engine and back. `gateway`: "http" or
// "sbe"; `latencies`: of each of its loops.
void AddOrderMetrics(Metrics& metrics, const char* gateway,
                     const std::vector<const OrderLatencies*>& latencies);
// lockstep_admin_… and lockstep_audit_….
void AddAdminMetrics(Metrics& metrics, const GatewayCounters& counters, const AuditLog& audit);

// lockstep_cluster_…: the leader as this node knows it, and how its gateways handled requests while
// this node did not lead. All sources must outlive `metrics`. Without a cluster there are no such
// metrics.
struct ClusterMetricsSources {
  const ClusterMembership& cluster;
  const Clock& clock;
  const ClusterCounters& http;
  const ClusterCounters& sbe;
};
void AddClusterMetrics(Metrics& metrics, const ClusterMetricsSources& sources);

}  // namespace lockstep
