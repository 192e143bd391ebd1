// The port of the process for HTTP/1 and WebSockets. Each path leads to the handler of its route
// (route_table.h). The bounds are in web_limits.h. A connection gets its answers one after another.
//
// The server answers these requests itself:
//
//   /healthz  200 "ok", or 503 with the reason
//   /leaderz  200 "leader" on the node that serves orders, 503 with the reason on the others
//   /metrics  the metrics as Prometheus reads them
//   204       OPTIONS of a route
//   400, 413, 431, 505  what cannot be read; closes the connection
//   403       a page whose origin is not allowed (allowed_origins.h)
//   404       a path without a route
//   405       /healthz, /leaderz and /metrics with a method other than GET and HEAD
//   426       the path of a WebSocket without an upgrade
//   503       before SetServing, and past the bound of connections
//
// Lifetime: the owner stops all loops before it destroys the server, and destroys the loops and
// the handlers after it.
// Threads: the first trading loop accepts connections and gives them to all trading loops in turn,
// which speak HTTP. A WebSocket moves to the loop of its route.
#pragma once

#include <cstdint>
#include <functional>
#include <memory>
#include <optional>
#include <string>
#include <vector>

#include "base/clock.h"
#include "base/status.h"
#include "net/io_thread.h"
#include "net/tls/server_certificate.h"
#include "net/web/allowed_origins.h"
#include "net/web/metrics.h"
#include "net/web/route_table.h"
#include "net/web/trusted_proxies.h"
#include "net/web/web_counters.h"
#include "net/web/web_limits.h"
#include "net/web_handler.h"

namespace lockstep {

struct WebServerOptions {
  std::string address = "127.0.0.1";  // numeric, IPv4 or IPv6
  std::uint16_t port = 8080;          // 0: the system chooses
  WebLimits limits = {};
  // Given: the port speaks TLS 1.3 and nothing else. Changed files are read again.
  CertificateFiles tls = {};
  // Requests from these peers belong to the clients that the peers name.
  TrustedProxies trusted_proxies = {};
  AllowedOrigins allowed_origins = {};
};

// All outlive the server. The functions are called on any trading loop.
struct WebServices {
  const Clock& clock;
  IoThread& trading;
  IoThread& stream;
  const Metrics& metrics;
  // Why the process cannot serve. Nothing: it can.
  std::function<std::optional<std::string>()> trouble;
  // Why clients must ask another node. Nothing: this node leads. Null: there is no other node.
  std::function<std::optional<std::string>()> why_not_leading = nullptr;
  // Called before each request, except those for /healthz and /leaderz. Returns the answer to a
  // request that must not be handled. Null: all requests are handled.
  std::function<std::optional<HttpReply>(const HttpRequest&)> refuse = nullptr;
  // Further loops; see WebRoute::on_each_loop.
  std::vector<IoThread*> more_trading = {};
  std::vector<IoThread*> more_streams = {};
};

class WebServer {
 public:
  // Opens the port. Requests are answered once the loops run. Errors: those of Listener::Open.
  static Result<std::unique_ptr<WebServer>> Start(const WebServerOptions& options,
                                                  const WebServices& services,
                                                  std::vector<WebRoute> routes);
  // Closes all connections.
  ~WebServer();
  WebServer(const WebServer&) = delete;
  WebServer& operator=(const WebServer&) = delete;

  // Until this is true, every route answers 503.
  // Threads: any.
  void SetServing(bool serving);
  // The process is about to end: each answer announces that its connection closes, so that clients
  // send no further request on it.
  // Threads: any.
  void SetEnding();
  // Refuses new connections from now on, so that a client knows that nothing was done. Existing
  // connections continue.
  // Threads: any.
  void StopAccepting();

  [[nodiscard]] std::uint16_t port() const;
  [[nodiscard]] const WebCounters& counters() const;  // any thread

 private:
  class Impl;
  explicit WebServer(std::unique_ptr<Impl> impl);

  std::unique_ptr<Impl> impl_;
};

}  // namespace lockstep
