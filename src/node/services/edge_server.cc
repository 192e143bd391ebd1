#include "node/services/edge_server.h"

#include <chrono>
#include <cstddef>
#include <cstdint>
#include <memory>
#include <optional>
#include <string_view>
#include <thread>
#include <utility>
#include <vector>

#include "auth/feed/sealed_messages.h"
#include "base/clock.h"
#include "base/logging.h"
#include "base/status.h"
#include "base/time_units.h"
#include "client/routing/demo_routes.h"
#include "client/routing/partition_follower.h"
#include "client/routing/partition_state.h"
#include "client/routing/partition_view.h"
#include "gateway/api/request_traces.h"
#include "gateway/streams/stream_path.h"
#include "gateway/streams/stream_sessions.h"
#include "net/address.h"
#include "net/client/connector.h"
#include "net/client/http_client.h"
#include "net/io_thread.h"
#include "net/web/response_head.h"
#include "net/web/route_table.h"
#include "net/web/web_server.h"
#include "net/web_handler.h"
#include "node/config/host_port.h"
#include "node/metrics/web_metrics.h"
#include "node/services/service_setup.h"
#include "node/services/web_page.h"
#include "services/edge/api_relay.h"
#include "services/edge/contract_relay.h"
#include "services/edge/demo_funds_relay.h"
#include "services/edge/edge_handler.h"
#include "services/edge/token_logon.h"
#include "services/edge/upstream_feed.h"
#include "services/relay/cluster_calls.h"

namespace lockstep {
namespace {

constexpr std::uint32_t kStreamRequestsPerSecond = 50;
// At a stop, the time for a WebSocket's client to move to another edge, and for requests in flight.
constexpr std::int64_t kEdgeNoticeNs = kNsPerSecond;
constexpr std::int64_t kEdgeDrainNs = 5 * kNsPerSecond;

// Explains why the edge does not serve a path that a node does.
class NotServed final : public HttpHandler {
 public:
  constexpr explicit NotServed(std::string_view cause) : cause_(cause) {}

  void Handle(const HttpRequest& /*request*/, std::shared_ptr<HttpResponder> responder) override {
    responder->Send(MakeErrorReply(404, -1000, cause_));
  }

 private:
  const std::string_view cause_;
};

constinit NotServed only_on_nodes(
    "An edge does not serve this path, which belongs to one cluster or node. Send the request to a "
    "node.");
constinit NotServed only_on_auth_service(
    "An edge does not serve the key feed. Give the nodes the Auth service's own address.");
constinit NotServed without_auth_service(
    "This edge offers no registration or login, because it was started without --auth.");

}  // namespace

// A trading loop and a stream loop, with their handlers.
struct EdgeServer::Loop {
  Loop(const Clock& clock, UpstreamFeed& feed, RequestTraces& traces,
       const EdgeServerConfig& config)
      : calls(trading, client, clock, state, {}),
        rest(trading, calls, state, config.has_whole_responses),
        traced_rest(traces.InFrontOf(rest)),
        api(trading, connector, clock, state, config.has_whole_responses),
        contracts({.trading = trading, .upstream = connector, .clock = clock, .state = state}),
        sessions(stream, &feed, {.shares_streams = config.shares_market_streams}) {
    sessions.ServeUserStreams(contracts, trading, clock);
  }

  PartitionView view{""};
  const ClusterCalls::State state = [this] { return view.state(); };
  IoThread trading{"edge"};
  IoThread stream{"streams"};
  Connector connector{trading};
  HttpClient client{trading};
  ClusterCalls calls;
  EdgeHandler rest;
  DemoFundsRelay demo_funds{calls, state};
  std::unique_ptr<HttpHandler> traced_rest;
  ApiRelay api;
  ContractRelay contracts;
  TokenLogon spot_logon{api};
  TokenLogon futures_logon{contracts};
  StreamSessions sessions;
};

EdgeServer::EdgeServer(const EdgeServerConfig& config)
    : config_(config), feed_(connector_, [this] { return view_.state(); }, clock_) {
  for (std::size_t i = 0; i < config.gateway_loops; ++i) {
    loops_.push_back(std::make_unique<Loop>(clock_, feed_, traces_, config));
  }
}

Result<std::unique_ptr<EdgeServer>> EdgeServer::Start(const EdgeServerConfig& config) {
  ForbidCoreFiles();
  std::unique_ptr<EdgeServer> server(new EdgeServer(config));
  LOCKSTEP_RETURN_IF_ERROR(server->Run());
  return server;
}

Status EdgeServer::Run() {
  LOCKSTEP_ASSIGN_OR_RETURN(const auto options, ToWebOptions(config_.http));
  LOCKSTEP_ASSIGN_OR_RETURN(auto coordinators, ParseAddressList(config_.coordinators));
  std::vector<WebRoute> routes = RoutesOf(page_);
  LOCKSTEP_RETURN_IF_ERROR(AddAuthRoutes(routes));
  auto follower = PartitionFollower::Start(
      {.coordinators = std::move(coordinators),
       .copy_path = config_.map_path,
       .log_line = [](LogLevel level, const std::string& line) { WriteLog(level, "edge", line); },
       .on_change =
           [this](const std::shared_ptr<const PartitionState>& state) { SetState(state); }},
      clock_);
  if (!follower) {
    return follower.error();
  }
  follower_ = std::move(*follower);
  AddClusterRoutes(routes);
  AddMetrics();
  WebServices services{.clock = clock_,
                       .trading = loops_.front()->trading,
                       .stream = loops_.front()->stream,
                       .metrics = metrics_,
                       .trouble = [this] { return Trouble(); }};
  for (std::size_t i = 1; i < loops_.size(); ++i) {
    services.more_trading.push_back(&loops_[i]->trading);
    services.more_streams.push_back(&loops_[i]->stream);
  }
  LOCKSTEP_ASSIGN_OR_RETURN(web_, WebServer::Start(options, services, std::move(routes)));
  AddWebMetrics(metrics_, web_->counters());
  upstream_.Start();
  for (const auto& loop : loops_) {
    loop->trading.Start();
    loop->stream.Start();
  }
  web_->SetServing(true);
  return Status::Ok();
}

void EdgeServer::SetState(const std::shared_ptr<const PartitionState>& state) {
  // Every request takes the state several times, so each loop has its own lock and reference count.
  for (const auto& loop : loops_) {
    loop->view.Set({std::make_shared<std::shared_ptr<const PartitionState>>(state), state.get()});
  }
  view_.Set(state);
}

void EdgeServer::AddClusterRoutes(std::vector<WebRoute>& routes) {
  std::vector<HttpHandler*> rest;
  rest.reserve(loops_.size());
  for (const auto& loop : loops_) {
    rest.push_back(loop->traced_rest.get());
  }
  HttpHandler& rest_by_loop = rest_.emplace(std::move(rest));
  for (const std::string& path : EdgeHandler::Roots()) {
    routes.push_back({.path = path, .http = &rest_by_loop, .on_each_loop = true});
  }
  for (const char* path : {"/admin", "/cluster", "/events", "/node", "/sbe"}) {
    routes.push_back({.path = path, .http = &only_on_nodes});
  }
  routes.push_back({.path = kDemoFundsPath, .http = &loops_.front()->demo_funds});
  routes.push_back({.path = "/trace", .http = &traces_});
  const auto by_loop = [this](auto member) -> WebSocketHandler* {
    std::vector<WebSocketHandler*> handlers;
    handlers.reserve(loops_.size());
    for (const auto& loop : loops_) {
      handlers.push_back(&(*loop.*member));
    }
    return &websockets_.emplace_back(std::move(handlers));
  };
  routes.push_back(
      {.path = "/ws-api", .websocket = by_loop(&Loop::spot_logon), .on_each_loop = true});
  routes.push_back(
      {.path = "/ws-fapi", .websocket = by_loop(&Loop::futures_logon), .on_each_loop = true});
  for (const char* path : {"/private", "/fstream/private"}) {
    routes.push_back({.path = path, .websocket = by_loop(&Loop::contracts), .on_each_loop = true});
  }
  for (const char* path : kStreamRoots) {
    routes.push_back({.path = path,
                      .websocket = by_loop(&Loop::sessions),
                      .websocket_loop = WebLoopName::kStream,
                      .max_messages_per_second = kStreamRequestsPerSecond});
  }
}

std::size_t EdgeServer::RequestsInFlight() const {
  std::size_t requests = 0;
  for (const auto& loop : loops_) {
    requests += loop->client.in_flight();
  }
  return requests;
}

void EdgeServer::AddMetrics() {
  metrics_.AddGauge("lockstep_edge_requests",
                    "Requests forwarded to a cluster and awaiting a response", {},
                    [this] { return static_cast<double>(RequestsInFlight()); });
  metrics_.AddGauge("lockstep_partition_map_age_seconds", "Time since a Coordinator last responded",
                    {}, [this] { return static_cast<double>(follower_->AgeNs()) * 1e-9; });
}

Status EdgeServer::AddAuthRoutes(std::vector<WebRoute>& routes) {
  HttpHandler* handler = &without_auth_service;
  if (!config_.auth_services.empty()) {
    auto services = ParseAddressList(config_.auth_services);
    if (!services) {
      return {services.error().code(), "--auth: " + services.error().message()};
    }
    handler = &auth_.emplace(loops_.front()->trading, std::move(*services));
  }
  routes.push_back({.path = "/auth", .http = handler});
  routes.push_back({.path = "/.well-known", .http = handler});
  // The service exempts the feed from its rate limits, so the public must not reach it.
  routes.push_back({.path = std::string(kFeedPath), .http = &only_on_auth_service});
  return Status::Ok();
}

std::optional<std::string> EdgeServer::Trouble() const {
  const auto state = view_.state();
  return state == nullptr || state->map().epoch == 0
             ? std::optional<std::string>("no Coordinator has sent a map yet")
             : std::nullopt;
}

void EdgeServer::Drain() {
  web_->StopAccepting();
  web_->SetEnding();
  const std::int64_t start_ns = clock_.MonotonicNs();
  for (std::int64_t waited_ns = 0; waited_ns < kEdgeDrainNs;
       waited_ns = clock_.MonotonicNs() - start_ns) {
    if (RequestsInFlight() == 0 &&
        (web_->counters().websockets_open.load() == 0 || waited_ns >= kEdgeNoticeNs)) {
      break;
    }
    std::this_thread::sleep_for(std::chrono::milliseconds(1));
  }
  web_->CloseWebSockets();
}

EdgeServer::~EdgeServer() {
  if (web_ != nullptr) {
    Drain();
  }
  if (follower_ != nullptr) {
    follower_->Stop();
  }
  upstream_.Stop();
  for (const auto& loop : loops_) {
    loop->trading.Stop();
    loop->stream.Stop();
  }
  web_.reset();
}

std::string EdgeServer::ReadyLine() const {
  return "ready http=" + WithPort(config_.http.address, web_->port());
}

}  // namespace lockstep
