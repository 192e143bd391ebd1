#include "node/services/edge_server.h"

#include <cstdio>
#include <string_view>
#include <utility>
#include <vector>

#include "auth/feed/sealed_messages.h"
#include "net/address.h"
#include "net/web/response_head.h"
#include "net/web_handler.h"
#include "node/config/host_port.h"
#include "node/services/web_page.h"

namespace lockstep {
namespace {

constexpr std::uint32_t kStreamRequestsPerSecond = 50;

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

EdgeServer::EdgeServer(const EdgeServerConfig& config)
    : config_(config),
      calls_(trading_, client_, clock_, [this] { return view_.state(); }, {}),
      funding_(trading_, clock_, [this] { return view_.state(); }),
      rest_(
          calls_, [this] { return view_.state(); }, &funding_),
      feed_(
          connector_, [this] { return view_.state(); }, clock_),
      api_(
          trading_, connector_, clock_, [this] { return view_.state(); }, funding_),
      contracts_({.trading = trading_,
                  .upstream = connector_,
                  .clock = clock_,
                  .state = [this] { return view_.state(); }}),
      sessions_(stream_, &feed_) {
  sessions_.ServeUserStreams(contracts_, trading_, clock_);
}

Result<std::unique_ptr<EdgeServer>> EdgeServer::Start(const EdgeServerConfig& config) {
  ForbidCoreFiles();
  std::unique_ptr<EdgeServer> server(new EdgeServer(config));
  LOCKSTEP_RETURN_IF_ERROR(server->Run());
  return server;
}

Status EdgeServer::Run() {
  const auto options = ToWebOptions(config_.http);
  if (!options) {
    return options.error();
  }
  auto coordinators = ParseAddressList(config_.coordinators);
  if (!coordinators) {
    return coordinators.error();
  }
  std::vector<WebRoute> routes = RoutesOf(page_);
  LOCKSTEP_RETURN_IF_ERROR(AddAuthRoutes(routes));
  auto follower = PartitionFollower::Start(
      {.coordinators = std::move(*coordinators),
       .copy_path = config_.map_path,
       .log_line =
           [](const std::string& line) { std::fprintf(stderr, "edge: %s\n", line.c_str()); },
       .on_change =
           [this](std::shared_ptr<const PartitionState> state) { view_.Set(std::move(state)); }},
      clock_);
  if (!follower) {
    return follower.error();
  }
  follower_ = std::move(*follower);
  for (const std::string& path : EdgeHandler::Roots()) {
    routes.push_back({.path = path, .http = traced_rest_.get()});
  }
  for (const char* path : {"/admin", "/cluster", "/node", "/sbe"}) {
    routes.push_back({.path = path, .http = &only_on_nodes});
  }
  routes.push_back({.path = "/trace", .http = &traces_});
  routes.push_back({.path = "/ws-api", .websocket = &spot_logon_});
  routes.push_back({.path = "/ws-fapi", .websocket = &futures_logon_});
  for (const char* path : {"/private", "/fstream/private"}) {
    routes.push_back({.path = path, .websocket = &contracts_});
  }
  for (const char* path : kStreamRoots) {
    routes.push_back({.path = path,
                      .websocket = &sessions_,
                      .websocket_loop = WebLoopName::kStream,
                      .max_messages_per_second = kStreamRequestsPerSecond});
  }
  metrics_.AddGauge("lockstep_edge_requests",
                    "Requests forwarded to a cluster and awaiting a response", {},
                    [this] { return static_cast<double>(client_.in_flight()); });
  metrics_.AddGauge("lockstep_partition_map_age_seconds", "Time since a Coordinator last responded",
                    {}, [this] { return static_cast<double>(follower_->AgeNs()) * 1e-9; });
  auto web = WebServer::Start(*options,
                              {.clock = clock_,
                               .trading = trading_,
                               .stream = stream_,
                               .metrics = metrics_,
                               .trouble = [this] { return Trouble(); }},
                              std::move(routes));
  if (!web) {
    return web.error();
  }
  web_ = std::move(*web);
  upstream_.Start();
  trading_.Start();
  stream_.Start();
  web_->SetServing(true);
  return Status::Ok();
}

Status EdgeServer::AddAuthRoutes(std::vector<WebRoute>& routes) {
  HttpHandler* handler = &without_auth_service;
  if (!config_.auth_services.empty()) {
    auto services = ParseAddressList(config_.auth_services);
    if (!services) {
      return {services.error().code(), "--auth: " + services.error().message()};
    }
    handler = &auth_.emplace(trading_, std::move(*services));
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

EdgeServer::~EdgeServer() {
  if (follower_ != nullptr) {
    follower_->Stop();
  }
  upstream_.Stop();
  trading_.Stop();
  stream_.Stop();
  web_.reset();
}

std::string EdgeServer::ReadyLine() const {
  return "ready http=" + WithPort(config_.http.address, web_->port());
}

}  // namespace lockstep
