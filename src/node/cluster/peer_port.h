// A node's second HTTP port, for the requests of the other members and the standby.
//
// The port listens at the member's `host`, like the UDP ports, so one tunnel and one firewall rule
// protect all traffic between members (docs/operate/network.md#wireguard). It has no TLS, and
// serves only /cluster. Requests need the same signatures as on the public port.
//
// Lifetime: the owner stops the loop, then calls Close, then destroys the loop and the handlers.
// Threads: the owner's; the handlers run on the loop.
#pragma once

#include <memory>
#include <vector>

#include "base/clock.h"
#include "base/status.h"
#include "net/io_thread.h"
#include "net/web/metrics.h"
#include "net/web/route_table.h"
#include "net/web/web_server.h"
#include "node/config/exchange_config.h"

namespace lockstep {

class PeerPort {
 public:
  // Does nothing if this node has no `peer_port`. `routes` are the public port's routes, and `loop`
  // is its first trading loop. Returns the errors of ParseHostPort and WebServer::Start.
  [[nodiscard]] Status Open(const ExchangeConfig& config, const Clock& clock, IoThread& loop,
                            std::vector<WebRoute> routes);
  void Close() { web_.reset(); }

 private:
  Metrics no_metrics_;
  std::unique_ptr<WebServer> web_;
};

}  // namespace lockstep
