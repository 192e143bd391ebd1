// The process's HTTP/1 and WebSocket server. It dispatches each path to its route's handler
// (route_table.h), within the limits in web_limits.h. Each connection gets its responses in order.
//
// The server generates these responses itself:
//
//   /healthz  200 "ok", or 503 with the reason
//   /leaderz  200 "leader" on the node that serves orders, 503 with the reason on the others
//   /metrics  the metrics in Prometheus format
//   204       OPTIONS on a route, and OPTIONS *
//   400, 413, 414, 431, 505  a request that cannot be parsed; closes the connection
//   403       a page whose origin is not allowed (allowed_origins.h); /metrics without access
//   404       a path without a route
//   405       /healthz, /leaderz and /metrics with a method other than GET and HEAD
//   421       a URL whose scheme this port does not serve
//   426       a WebSocket path without an upgrade
//   501       an unsupported method or transfer coding; closes the connection
//   503       before SetServing, or over the connection limit
//
// Lifetime: the owner stops all loops, then destroys the server, then the loops and handlers.
// Threads: the first trading loop accepts connections and distributes them round-robin to all
// trading loops, which handle HTTP. A WebSocket moves to its route's loop.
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
#include "net/web/internal_addresses.h"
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
  // If set, the port accepts only TLS. Changed files are reloaded.
  CertificateFiles tls = {};
  // Requests from these peers are attributed to the client in X-Forwarded-For.
  TrustedProxies trusted_proxies = {};
  AllowedOrigins allowed_origins = {};
  // Only these addresses, and operators, may read /metrics.
  InternalAddresses internal_addresses = {};
};

// The referenced objects outlive the server. The functions may be called on any trading loop.
struct WebServices {
  const Clock& clock;
  IoThread& trading;
  IoThread& stream;
  const Metrics& metrics;
  // Returns why the process cannot serve, or nullopt if it can.
  std::function<std::optional<std::string>()> trouble;
  // Lines that /healthz adds to "ok": problems that need an operator but do not stop the service.
  std::function<std::string()> notice{};
  // Returns why clients must use another node, or nullopt on the leader. Null on a standalone node.
  std::function<std::optional<std::string>()> why_not_leading = nullptr;
  // An optional filter for all requests except /healthz and /leaderz. Returns a response that
  // rejects the request, or nullopt to let it through.
  std::function<std::optional<HttpReply>(const HttpRequest&)> refuse = nullptr;
  // Whether the request carries an operator's credentials. Null: this process knows no operators.
  std::function<bool(const HttpRequest&)> is_operator = nullptr;
  // Additional loops; see WebRoute::on_each_loop.
  std::vector<IoThread*> more_trading = {};
  std::vector<IoThread*> more_streams = {};
};

class WebServer {
 public:
  // Opens the port. Requests are served once the loops run. Returns the errors of Listener::Open.
  static Result<std::unique_ptr<WebServer>> Start(const WebServerOptions& options,
                                                  const WebServices& services,
                                                  std::vector<WebRoute> routes);
  // Closes all connections.
  ~WebServer();
  WebServer(const WebServer&) = delete;
  WebServer& operator=(const WebServer&) = delete;

  // Until this is true, routes respond with 503.
  // Threads: any.
  void SetServing(bool serving);
  // Call when the process is about to exit. Every response then carries "Connection: close", so
  // that clients stop reusing their connections, and every WebSocket gets its ShutdownNotice.
  // Threads: any.
  void SetEnding();
  // Closes all WebSockets with 1012, and waits for their peers, at most for WebLimits::linger_ns.
  // Threads: any but the loops, which must still run.
  void CloseWebSockets();
  // Refuses new connections from now on, so that a client knows that its request had no effect.
  // Existing connections stay open.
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
