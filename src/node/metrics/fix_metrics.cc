#include "node/metrics/fix_metrics.h"

#include <cstddef>
#include <string>

#include "gateway/fix/session/fix_counters.h"
#include "node/metrics/counter_metrics.h"
#include "node/metrics/gateway_metrics.h"

namespace lockstep {

void AddFixMetrics(Metrics& metrics, const fix::Server& server, bool has_order_port) {
  const fix::Counters& counters = server.counters();
  const CounterMetrics add(metrics, "lockstep_fix_");
  add.Gauge("connections", "Open connections of both ports", counters.connections_open);
  add.Gauge("sessions", "Connections that are logged on", counters.sessions_open);
  add.Counter("connections_accepted", "Connections accepted", counters.connections_accepted);
  add.Counter("connections_refused", "Connections refused because of a limit",
              counters.connections_refused);
  add.Counter("tls_handshakes_failed", "TLS handshakes that failed",
              server.port_counters().tls_handshakes_failed);
  for (std::size_t i = 0; i < fix::kLogonFailureNames.size(); ++i) {
    add.Counter("logon_failures", "Logons refused, by reason", counters.logons_refused[i],
                {{"reason", std::string(fix::kLogonFailureNames[i])}});
  }
  add.Counter("messages_received", "Messages received after the Logon", counters.messages_received);
  add.Counter("refused_messages", "Messages that the gateway rejected", counters.messages_refused);
  add.Counter("malformed", "Inputs that were garbled or too large", counters.malformed);
  add.Counter("slow_consumers", "Sessions closed because they read too slowly",
              counters.slow_consumers);
  add.Counter("heartbeat_timeouts", "Sessions closed after a heartbeat timeout",
              counters.heartbeat_timeouts);
  add.Counter("received_bytes", "Bytes received", counters.bytes_received);
  add.Counter("sent_bytes", "Bytes sent", counters.bytes_sent);
  if (!has_order_port) {
    return;
  }
  add.Gauge("order_port_listening", "1: the order port accepts connections",
            counters.order_port_listening);
  add.Counter("commands", "Commands handed to the sequencer", counters.commands_accepted);
  add.Counter("back_pressured", "Attempts to write a command that found the ring full",
              counters.back_pressured);
  add.Counter("unknown_outcomes",
              "Commands of Binance's dialect whose outcome a loss of leadership left unknown",
              server.cluster_counters().unknown);
  add.Counter("private_events", "Reports sent", counters.private_events_sent);
  add.Counter("resends", "ResendRequests served", counters.resends);
  add.Counter("resent_messages", "Messages resent from history", counters.messages_resent);
  add.Counter("resends_failed", "Resends for which history could not supply a message",
              counters.resends_failed);
  AddOrderMetrics(metrics, "fix", server.latencies());
}

}  // namespace lockstep
