#include "node/metrics/web_metrics.h"

#include <utility>

#include "net/tls/peer_certificates.h"
#include "node/metrics/counter_metrics.h"

namespace lockstep {

void AddWebMetrics(Metrics& metrics, const WebCounters& web) {
  const CounterMetrics add(metrics, "lockstep_web_");
  add.Gauge("connections", "Open connections, including WebSockets", web.connections_open);
  add.Gauge("websockets", "Open WebSockets", web.websockets_open);
  add.Counter("connections_accepted", "Connections accepted", web.connections_accepted);
  add.Counter("connections_over_bound",
              "Connections above the limit, accepted only for health checks",
              web.connections_over_bound);
  add.Counter("accept_pauses", "Times the process ran out of file descriptors", web.accept_pauses);
  add.Counter("requests", "HTTP requests", web.requests);
  for (const auto& [name, count] : {std::pair("2xx", &web.responses_2xx),
                                    {"3xx", &web.responses_3xx},
                                    {"4xx", &web.responses_4xx},
                                    {"5xx", &web.responses_5xx}}) {
    add.Counter("answers", "HTTP responses by status class", *count, {{"class", name}});
  }
  add.Counter("malformed", "Inputs that were not valid HTTP or WebSocket frames", web.malformed);
  add.Counter("timeouts", "Connections closed because they were slow or idle", web.timeouts);
  add.Counter("held_over_bound",
              "Connections closed because incomplete requests used too much memory",
              web.held_over_bound);
  add.Counter("messages_received", "WebSocket messages received", web.messages_received);
  add.Counter("messages_sent", "WebSocket messages sent", web.messages_sent);
  add.Counter("messages_throttled", "WebSockets closed for exceeding the message rate limit",
              web.messages_throttled);
  add.Counter("slow_consumers", "WebSockets closed because they read too slowly",
              web.slow_consumers);
  add.Counter("pong_timeouts", "WebSockets closed after a pong timeout", web.pong_timeouts);
  add.Counter("received_bytes", "Bytes received", web.bytes_received);
  add.Counter("sent_bytes", "Bytes sent", web.bytes_sent);
  add.Counter("tls_handshakes", "TLS handshakes started", web.tls_handshakes);
  add.Counter("tls_handshakes_failed", "TLS handshakes that failed", web.tls_handshakes_failed);
  add.Counter("tls_certificates_refused", "Changed certificate files that could not be loaded",
              web.tls_certificates_refused);
  add.Gauge("tls_certificate_expires_seconds",
            "Earliest expiry in the port's certificate chain, in seconds since 1970; 0: the port "
            "does not use TLS",
            web.tls_certificate_expires_s);
  metrics.AddGauges(
      "lockstep_web_tls_peer_certificate_expires_seconds",
      "Earliest expiry in the chain of a server that this process calls, in seconds since 1970",
      [] {
        Metrics::Series series;
        for (const auto& [peer, expires_s] : PeerCertificateExpiries()) {
          series.emplace_back(Metrics::Labels{{"peer", peer}}, static_cast<double>(expires_s));
        }
        return series;
      });
}

}  // namespace lockstep
