#include "node/metrics/exchange_metrics.h"

#include <fmt/format.h>

#include <algorithm>
#include <cstdint>
#include <ranges>
#include <string>

#include "base/clock.h"
#include "base/threads/event_ring.h"
#include "base/time_units.h"
#include "gateway/gateway_counters.h"
#include "history/history_recorder.h"
#include "net/web/metrics.h"
#include "node/metrics/counter_metrics.h"
#include "node/metrics/market_metrics.h"
#include "sequencer/journal/journal_sequencer.h"

namespace lockstep {
namespace {

void AddGatewayMetrics(Metrics& metrics, const GatewayCounters& gateway) {
  const CounterMetrics add(metrics, "lockstep_gateway_");
  add.Gauge("connections", "Open connections", gateway.connections_open);
  add.Gauge("sessions", "Connections that are logged on", gateway.sessions_open);
  add.Counter("connections_accepted", "Connections accepted", gateway.connections_accepted);
  add.Counter("connections_refused", "Connections refused because of a limit",
              gateway.connections_refused);
  add.Counter("logon_failures", "Logons rejected", gateway.logon_failures);
  add.Counter("commands", "Commands handed to the sequencer", gateway.commands_accepted);
  add.Counter("queries", "Queries handed to the engine", gateway.queries_accepted);
  add.Counter("refused_messages", "Messages rejected with SessionReject", gateway.messages_refused);
  add.Counter("back_pressured", "Messages rejected because a ring was full",
              gateway.back_pressured);
  add.Counter("malformed", "Messages that could not be decoded", gateway.malformed);
  add.Counter("slow_consumers", "Sessions closed because they read too slowly",
              gateway.slow_consumers);
  add.Counter("heartbeat_timeouts", "Sessions closed after a heartbeat timeout",
              gateway.heartbeat_timeouts);
  add.Counter("private_events", "Private events sent", gateway.private_events_sent);
  add.Counter("received_bytes", "Bytes received", gateway.bytes_received);
  add.Counter("sent_bytes", "Bytes sent", gateway.bytes_sent);
  add.Counter("disconnect_cancels", "Cancel-on-disconnect requests", gateway.cancels_on_disconnect);
}

void AddLogMetrics(Metrics& metrics, const MetricSources& sources) {
  const auto& [clock, commands, gateway_readers, sequencer, batcher, driver, snapshots, router,
               history, gateway] = sources;
  metrics.AddGauge("lockstep_log_appended_position", "Log position of the newest entry", {},
                   [&sequencer] { return static_cast<double>(sequencer.appended_position()); });
  metrics.AddGauge("lockstep_log_committed_position", "Log position of the newest durable entry",
                   {},
                   [&sequencer] { return static_cast<double>(sequencer.committed_position()); });
  metrics.AddGauge("lockstep_log_applied_position", "Log position of the newest applied entry", {},
                   [&driver] { return static_cast<double>(driver.applied_position()); });
  metrics.AddGauge("lockstep_log_storage_failed", "1: the log accepts no more commands", {},
                   [&sequencer] { return sequencer.storage_failed() ? 1.0 : 0.0; });
  metrics.AddCounter("lockstep_log_entries_total", "Entries appended by this process", {},
                     [&batcher] { return static_cast<double>(batcher.entries_appended()); });
  metrics.AddCounter("lockstep_log_commands_total", "Commands appended by this process", {},
                     [&batcher] { return static_cast<double>(batcher.commands_appended()); });
  metrics.AddCounter("lockstep_log_refused_entries_total", "Times the log rejected an entry", {},
                     [&batcher] { return static_cast<double>(batcher.times_refused()); });
  metrics.AddGauge("lockstep_log_commands_limit",
                   "Max commands per second while history is far behind; 0: no limit", {},
                   [&batcher] { return static_cast<double>(batcher.limit_per_second()); });
  metrics.AddGauge("lockstep_ingress_ring_bytes", "Bytes of commands waiting for the sequencer", {},
                   [&commands] { return static_cast<double>(commands.UsedBytes()); });
}

void AddEngineMetrics(Metrics& metrics, const MetricSources& sources) {
  const auto& driver = sources.driver;
  const auto& snapshots = sources.snapshots;
  const auto& router = sources.router;
  const auto& gateway_readers = sources.gateway_readers;
  metrics.AddCounter("lockstep_engine_commands_total", "Commands applied, including replayed ones",
                     {}, [&driver] { return static_cast<double>(driver.commands_applied()); });
  metrics.AddInfo("lockstep_engine_digest",
                  "Digest of the whole state and its log position, as labels", [&driver] {
                    const auto [position, digest] = driver.applied();
                    return Metrics::Labels{{"digest", fmt::format("{:016x}", digest)},
                                           {"position", fmt::format("{}", position)}};
                  });
  metrics.AddGauge("lockstep_rules", "The rules number that the log follows", {},
                   [&driver] { return static_cast<double>(driver.rules()); });
  AddPoolMetrics(metrics, driver);
  metrics.AddCounter("lockstep_snapshots_total", "Snapshots started", {},
                     [&snapshots] { return static_cast<double>(snapshots.started()); });
  metrics.AddGauge(
      "lockstep_snapshot_pause_last_seconds", "Trading pause at the start of the latest snapshot",
      {}, [&snapshots] { return static_cast<double>(snapshots.pause_ns_last()) / kNsPerSecond; });
  metrics.AddGauge(
      "lockstep_snapshot_pause_max_seconds", "Longest trading pause at the start of a snapshot", {},
      [&snapshots] { return static_cast<double>(snapshots.pause_ns_max()) / kNsPerSecond; });
  metrics.AddGauge("lockstep_event_ring_lag_bytes", "Events published and not yet read",
                   {{"reader", "gateway"}}, [&gateway_readers] {
                     const auto lags =
                         gateway_readers | std::views::transform(&EventRing::Reader::LagBytes);
                     return static_cast<double>(std::ranges::max(lags));
                   });
  metrics.AddGauge("lockstep_event_ring_lag_bytes", "Events published and not yet read",
                   {{"reader", "market_data"}},
                   [&router] { return static_cast<double>(router.GetSummary().lag_bytes); });
  metrics.AddGauge("lockstep_market_data_subscriptions", "Active subscriptions", {},
                   [&router] { return static_cast<double>(router.GetSummary().subscriptions); });
  metrics.AddGauge("lockstep_market_data_symbols", "Symbols known", {},
                   [&router] { return static_cast<double>(router.GetSummary().symbols); });
}

void AddHistoryMetrics(Metrics& metrics, const HistoryRecorder& history) {
  using Summary = HistoryRecorder::Summary;
  const auto gauge = [&](const char* name, const char* help, auto Summary::* field) {
    metrics.AddGauge(std::string("lockstep_history_") + name, help, {}, [&history, field] {
      return static_cast<double>(history.GetSummary().*field);
    });
  };
  const auto counter = [&](const char* name, const char* help, auto Summary::* field) {
    metrics.AddCounter(
        std::string("lockstep_history_") + name + "_total", help, {},
        [&history, field] { return static_cast<double>(history.GetSummary().*field); });
  };
  gauge("seen_position", "Log position of the newest entry taken off the event ring",
        &Summary::seen_position);
  gauge("stored_position", "Log position of the newest entry stored", &Summary::stored_position);
  gauge("durable_position", "Log position of the newest entry known to survive a power loss",
        &Summary::durable_position);
  gauge("backlog_bytes", "Bytes of events in memory, not yet stored", &Summary::backlog_bytes);
  gauge("spool_bytes", "Bytes of events in the spool file, not yet stored", &Summary::spool_bytes);
  gauge("questions", "Queries waiting for their log position", &Summary::pending_queries);
  counter("spooled_bytes", "Bytes that went through the spool file", &Summary::spooled_bytes);
  counter("rows", "Rows written", &Summary::rows);
  counter("write_errors", "Failed write attempts", &Summary::write_errors);
  metrics.AddGauge("lockstep_history_problem", "1: history is failing to store events", {},
                   [&history] { return history.Problem().ok() ? 0.0 : 1.0; });
  metrics.AddGauge(
      "lockstep_history_incomplete", "1: history has a gap, or damaged rows", {},
      [&history] { return history.first_gap() || !history.Damage().ok() ? 1.0 : 0.0; });
  metrics.AddGauge("lockstep_event_ring_lag_bytes", "Events published and not yet read",
                   {{"reader", "history"}},
                   [&history] { return static_cast<double>(history.GetSummary().ring_lag_bytes); });
}

}  // namespace

void AddJournalMetrics(Metrics& metrics, const JournalSequencer& journal) {
  metrics.AddHistogram("lockstep_log_sync_seconds", "Duration of one sync of the log to disk", {},
                       {&journal.sync_latency()});
  metrics.AddHistogram("lockstep_log_commit_seconds", "Time to write and sync one group of entries",
                       {}, {&journal.commit_latency()});
}

void AddExchangeMetrics(Metrics& metrics, const MetricSources& sources) {
  AddGatewayMetrics(metrics, sources.gateway);
  AddLogMetrics(metrics, sources);
  AddEngineMetrics(metrics, sources);
  AddMarketMetrics(metrics, sources.router);
  AddHistoryMetrics(metrics, sources.history);
  const Clock& clock = sources.clock;
  const std::int64_t started_ns = clock.MonotonicNs();
  metrics.AddGauge("lockstep_uptime_seconds", "Time since the process started", {},
                   [&clock, started_ns] {
                     return static_cast<double>(clock.MonotonicNs() - started_ns) / kNsPerSecond;
                   });
  // Unlike the uptime, this reveals every restart, even if the previous run was just as short.
  const double start_time = static_cast<double>(clock.WallNs()) / kNsPerSecond;
  metrics.AddGauge("lockstep_start_time_seconds", "When the process started, in seconds since 1970",
                   {}, [start_time] { return start_time; });
}

}  // namespace lockstep
