// An edge as a separate process: one HTTP port in front of all clusters, docs/clusters.md.
//
// Shape: an edge's only state is a copy of the map, so several edges may run behind one proxy.
// Threads: the trading loop relays requests, the stream loop serves market streams, and a third
// loop holds the WebSockets to the nodes.
#pragma once

#include <cstdint>
#include <memory>
#include <optional>
#include <string>
#include <vector>

#include "base/clock.h"
#include "base/status.h"
#include "edge/api_relay.h"
#include "edge/contract_relay.h"
#include "edge/edge_handler.h"
#include "edge/order_funding.h"
#include "edge/token_logon.h"
#include "edge/upstream_feed.h"
#include "gateway/api/request_traces.h"
#include "gateway/streams/stream_sessions.h"
#include "net/client/connector.h"
#include "net/client/http_client.h"
#include "net/io_thread.h"
#include "net/web/metrics.h"
#include "net/web/route_table.h"
#include "net/web/web_server.h"
#include "node/services/service_setup.h"
#include "pages/page_handler.h"
#include "relay/auth_relay.h"
#include "relay/cluster_calls.h"
#include "routing/partition_follower.h"
#include "routing/partition_view.h"

namespace lockstep {

struct EdgeServerConfig {
  std::string coordinators;   // address:port, or several separated by commas
  std::string auth_services;  // likewise; empty: no registration or login
  HttpPortOptions http = {.address = "127.0.0.1:8000"};
  std::string map_path;  // file for the last map; empty: the map is not saved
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
  explicit EdgeServer(const EdgeServerConfig& config);
  [[nodiscard]] Status Run();
  // kInvalidArgument: an Auth service's address is invalid.
  [[nodiscard]] Status AddAuthRoutes(std::vector<WebRoute>& routes);
  // Reports that the edge cannot serve because it has no map yet.
  [[nodiscard]] std::optional<std::string> Trouble() const;

  const EdgeServerConfig config_;
  SystemClock clock_;
  Metrics metrics_;
  PartitionView view_{""};  // belongs to no cluster
  IoThread trading_{"edge"};
  IoThread stream_{"streams"};
  HttpClient client_{trading_};
  ClusterCalls calls_;
  OrderFunding funding_;
  EdgeHandler rest_;
  RequestTraces traces_{clock_};
  std::unique_ptr<HttpHandler> traced_rest_ = traces_.InFrontOf(rest_);
  IoThread upstream_{"upstreams"};
  Connector connector_{upstream_};
  UpstreamFeed feed_;
  ApiRelay api_;
  ContractRelay contracts_;
  TokenLogon spot_logon_{api_};
  TokenLogon futures_logon_{contracts_};
  std::optional<AuthRelay> auth_;
  StreamSessions sessions_;
  PageHandler page_{BuiltPageFiles(), {}};
  std::unique_ptr<PartitionFollower> follower_;
  std::unique_ptr<WebServer> web_;
};

}  // namespace lockstep
