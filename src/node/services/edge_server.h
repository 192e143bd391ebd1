// An edge as a separate process: one HTTP port in front of all clusters, docs/operate/clusters.md.
//
// Shape: an edge's only state is a copy of the map, so several edges may run behind one proxy.
// Threads: each trading loop relays its clients' requests on its own connections to the nodes. Each
// stream loop serves its clients' market streams, which one more loop reads from the nodes.
#pragma once

#include <algorithm>
#include <cstddef>
#include <deque>
#include <memory>
#include <optional>
#include <string>
#include <thread>
#include <vector>

#include "base/clock.h"
#include "base/status.h"
#include "client/routing/partition_follower.h"
#include "client/routing/partition_state.h"
#include "client/routing/partition_view.h"
#include "gateway/api/request_traces.h"
#include "net/client/connector.h"
#include "net/handlers_by_loop.h"
#include "net/io_thread.h"
#include "net/web/metrics.h"
#include "net/web/route_table.h"
#include "net/web/web_server.h"
#include "node/config/exchange_config.h"
#include "node/services/page_handler.h"
#include "node/services/service_setup.h"
#include "services/edge/upstream_feed.h"
#include "services/relay/auth_relay.h"

namespace lockstep {

struct EdgeServerConfig {
  std::string coordinators;   // address:port, or several separated by commas
  std::string auth_services;  // in the same format; empty: no registration or login
  HttpPortOptions http = {.address = "127.0.0.1:8000"};
  std::string map_path;  // file for the last map; empty: the map is not saved
  // The number of trading loops, and of stream loops.
  std::size_t gateway_loops =
      std::clamp<std::size_t>(std::thread::hardware_concurrency() / 2, 1, kMaxGatewayLoops);
  bool shares_market_streams = false;  // one address may hold at most half of the market streams
  bool has_whole_responses = false;    // a merged response fails if any cluster does
};

class EdgeServer {
 public:
  // Returns a component's error.
  [[nodiscard]] static Result<std::unique_ptr<EdgeServer>> Start(const EdgeServerConfig& config);
  ~EdgeServer();
  EdgeServer(const EdgeServer&) = delete;
  EdgeServer& operator=(const EdgeServer&) = delete;

  // "ready http=…"
  [[nodiscard]] std::string ReadyLine() const;

 private:
  struct Loop;

  explicit EdgeServer(const EdgeServerConfig& config);
  [[nodiscard]] Status Run();
  void SetState(const std::shared_ptr<const PartitionState>& state);
  void AddClusterRoutes(std::vector<WebRoute>& routes);
  [[nodiscard]] std::size_t RequestsInFlight() const;
  void AddMetrics();
  void Drain();
  // kInvalidArgument: an Auth service's address is invalid.
  [[nodiscard]] Status AddAuthRoutes(std::vector<WebRoute>& routes);
  // Reports that the edge cannot serve because it has no map yet.
  [[nodiscard]] std::optional<std::string> Trouble() const;

  const EdgeServerConfig config_;
  SystemClock clock_;
  Metrics metrics_;
  PartitionView view_{""};  // belongs to no cluster
  RequestTraces traces_{clock_};
  IoThread upstream_{"upstreams"};
  Connector connector_{upstream_};
  UpstreamFeed feed_;
  std::vector<std::unique_ptr<Loop>> loops_;
  std::optional<HttpHandlersByLoop> rest_;
  std::deque<WebSocketHandlersByLoop> websockets_;
  std::optional<AuthRelay> auth_;  // on the first trading loop
  PageHandler page_{BuiltPageFiles(), {}};
  std::unique_ptr<PartitionFollower> follower_;
  std::unique_ptr<WebServer> web_;
};

}  // namespace lockstep
