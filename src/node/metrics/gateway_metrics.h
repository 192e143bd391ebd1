// The metrics of the HTTP port's gateways and of the audit log.
#pragma once

#include <vector>

#include "auth/audit/audit_log.h"
#include "base/clock.h"
#include "gateway/cluster_counters.h"
#include "gateway/cluster_membership.h"
#include "gateway/gateway_counters.h"
#include "gateway/order_latencies.h"
#include "net/web/metrics.h"

namespace lockstep {

class CeilingWatch;
class PaymentAges;

class CustomerShares;

// lockstep_customer_…: how often each limit of [customers] has applied.
void AddCustomerMetrics(Metrics& metrics, CustomerShares& shares);
// lockstep_binance_…: the counterparts of the binary gateway's lockstep_gateway_… metrics.
void AddBinanceMetrics(Metrics& metrics, const GatewayCounters& counters);
// lockstep_order_…: order latency from gateway to engine and back. `gateway` is "http", "sbe" or
// "fix", and `latencies` has one element per loop.
void AddOrderMetrics(Metrics& metrics, const char* gateway,
                     const std::vector<const OrderLatencies*>& latencies);
// lockstep_admin_… and lockstep_audit_….
void AddAdminMetrics(Metrics& metrics, const GatewayCounters& counters, const AuditLog& audit);
void AddPaymentMetrics(Metrics& metrics, const PaymentAges& ages);
void AddCeilingMetrics(Metrics& metrics, const CeilingWatch& watch);

// lockstep_cluster_…, not for a standalone exchange: the leader as this node knows it, and how the
// gateways handled requests while this node did not lead. All sources must outlive `metrics`.
struct ClusterMetricsSources {
  const ClusterMembership& cluster;
  const Clock& clock;
  const ClusterCounters& http;
  const ClusterCounters& sbe;
};
void AddClusterMetrics(Metrics& metrics, const ClusterMetricsSources& sources);

}  // namespace lockstep
