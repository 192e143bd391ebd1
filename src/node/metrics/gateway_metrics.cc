#include "node/metrics/gateway_metrics.h"

#include <atomic>
#include <cstddef>
#include <cstdint>
#include <vector>

#include "admin/ceiling_watch.h"
#include "admin/payment_ages.h"
#include "auth/audit/audit_log.h"
#include "base/latency_histogram.h"
#include "base/time_units.h"
#include "gateway/cluster_counters.h"
#include "gateway/cluster_membership.h"
#include "gateway/gateway_counters.h"
#include "gateway/order_latencies.h"
#include "gateway/shares/customer_share.h"
#include "net/web/metrics.h"
#include "node/metrics/counter_metrics.h"

namespace lockstep {
namespace {

void AddDiverted(Metrics& metrics, const char* gateway, const ClusterCounters& counters) {
  const CounterMetrics add(metrics, "lockstep_cluster_");
  add.Counter("held", "Requests that waited for a leader", counters.held, {{"gateway", gateway}});
  add.Gauge("held", "Requests currently waiting for a leader, or for commands in flight",
            counters.held_now, {{"gateway", gateway}});
  add.Counter("served_late", "Requests that waited and were then served here", counters.served_late,
              {{"gateway", gateway}});
  add.Counter("never_happened",
              "Commands in flight at a loss of leadership that were certainly not executed",
              counters.never_happened, {{"gateway", gateway}});
  const auto responses = [&](const char* outcome, const std::atomic<std::uint64_t>& value) {
    add.Counter("answers", "Responses of a node that may not serve, by outcome", value,
                {{"gateway", gateway}, {"outcome", outcome}});
  };
  responses("redirect", counters.redirected);
  responses("no_leader", counters.no_leader);
  responses("unknown", counters.unknown);
}

}  // namespace

void AddClusterMetrics(Metrics& metrics, const ClusterMetricsSources& sources) {
  const ClusterMembership& cluster = sources.cluster;
  metrics.AddGauge("lockstep_cluster_takes_commands", "1: this node accepts commands", {},
                   [&cluster] { return cluster.AcceptsCommands() ? 1.0 : 0.0; });
  metrics.AddGauge("lockstep_cluster_holds_lease", "1: this node may serve signed queries", {},
                   [&cluster, &clock = sources.clock] {
                     return cluster.MayServeQueries(clock.MonotonicNs()) ? 1.0 : 0.0;
                   });
  metrics.AddGauge("lockstep_cluster_leader", "Member id of the leader; -1: unknown", {},
                   [&cluster] { return static_cast<double>(cluster.leadership().leader()); });
  metrics.AddGauge("lockstep_cluster_term", "Newest leadership term seen in the log", {},
                   [&cluster] { return static_cast<double>(cluster.term()); });
  AddDiverted(metrics, "http", sources.http);
  AddDiverted(metrics, "sbe", sources.sbe);
}

void AddCustomerMetrics(Metrics& metrics, CustomerShares& shares) {
  const CounterMetrics add(metrics, "lockstep_customer_");
  for (std::size_t i = 0; i < kShareLimitNames.size(); ++i) {
    add.Counter("limited", "Messages and sessions that a customer's limit has delayed or refused",
                shares.hits(static_cast<ShareLimit>(i)), {{"limit", kShareLimitNames[i]}});
  }
}

void AddBinanceMetrics(Metrics& metrics, const GatewayCounters& counters) {
  const CounterMetrics add(metrics, "lockstep_binance_");
  add.Gauge("user_streams", "Private streams that are open", counters.sessions_open);
  add.Counter("commands", "Commands handed to the sequencer", counters.commands_accepted);
  add.Counter("queries", "Queries handed to the engine", counters.queries_accepted);
  add.Counter("back_pressured", "Requests rejected because a ring was full",
              counters.back_pressured);
  add.Counter("private_events", "Private events sent", counters.private_events_sent);
  add.Counter("bans", "Addresses banned because they continued after 429",
              counters.addresses_banned);
}

void AddOrderMetrics(Metrics& metrics, const char* gateway,
                     const std::vector<const OrderLatencies*>& latencies) {
  const auto of_all_loops = [&](LatencyHistogram OrderLatencies::* part) {
    std::vector<const LatencyHistogram*> histograms;
    histograms.reserve(latencies.size());
    for (const OrderLatencies* const of_loop : latencies) {
      histograms.push_back(&(of_loop->*part));
    }
    return histograms;
  };
  metrics.AddHistogram("lockstep_order_seconds",
                       "Orders, cancels and amends, from the gateway's socket to the response",
                       {{"gateway", gateway}}, of_all_loops(&OrderLatencies::total));
  const auto stage = [&](const char* name, LatencyHistogram OrderLatencies::* part) {
    metrics.AddHistogram(
        "lockstep_order_stage_seconds",
        "Order latency by stage: until sequenced, then until durable and matched, then until sent",
        {{"gateway", gateway}, {"stage", name}}, of_all_loops(part));
  };
  stage("sequenced", &OrderLatencies::to_sequenced);
  stage("matched", &OrderLatencies::to_matched);
  stage("sent", &OrderLatencies::to_sent);
}

void AddPaymentMetrics(Metrics& metrics, const PaymentAges& ages) {
  metrics.AddGauge("lockstep_oldest_transfer_seconds",
                   "Age of the oldest open transfer to another cluster; 0 on a follower", {},
                   [&ages] { return static_cast<double>(ages.transfer_age_ns()) / kNsPerSecond; });
  metrics.AddGauge("lockstep_oldest_claim_seconds",
                   "How long this leader has seen the oldest claim of a withdrawal", {},
                   [&ages] { return static_cast<double>(ages.claim_age_ns()) / kNsPerSecond; });
  metrics.AddGauge(
      "lockstep_deposit_shortfalls",
      "Unpaid shortfalls of reversed deposits, up to one page of them; 0 on a follower", {},
      [&ages] { return static_cast<double>(ages.shortfalls()); });
}

void AddCeilingMetrics(Metrics& metrics, const CeilingWatch& watch) {
  metrics.AddGauges(
      "lockstep_asset_ceiling_ratio",
      "Share of an asset's ceiling that this leader's cluster holds, if 0.001 or more", [&watch] {
        Metrics::Series series;
        for (const auto& [asset, ratio] : watch.ratios()) {
          series.emplace_back(Metrics::Labels{{"asset", asset}}, ratio);
        }
        return series;
      });
}

void AddAdminMetrics(Metrics& metrics, const GatewayCounters& counters, const AuditLog& audit) {
  const CounterMetrics add(metrics, "lockstep_admin_");
  add.Counter("commands", "Admin commands handed to the sequencer", counters.commands_accepted);
  add.Counter("queries", "Admin queries handed to the engine", counters.queries_accepted);
  add.Counter("refused", "Requests rejected without any effect", counters.messages_refused);
  add.Counter("back_pressured", "Commands that found a ring full", counters.back_pressured);
  metrics.AddCounter("lockstep_audit_lines_total", "Lines in the audit log", {},
                     [&audit] { return static_cast<double>(audit.GetSummary().lines); });
  metrics.AddCounter("lockstep_audit_failed_lines_total",
                     "Lines that could not be written; their commands were not executed", {},
                     [&audit] { return static_cast<double>(audit.GetSummary().failed); });
  metrics.AddGauge("lockstep_audit_owed_lines", "Outcomes waiting to be written to disk", {},
                   [&audit] { return static_cast<double>(audit.GetSummary().owed); });
  metrics.AddGauge("lockstep_audit_problem", "1: the audit log cannot be written now", {},
                   [&audit] { return audit.Problem().ok() ? 0.0 : 1.0; });
}

}  // namespace lockstep
