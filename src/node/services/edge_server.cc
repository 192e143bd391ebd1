#include "node/services/edge_server.h"

#include <cstdio>
#include <utility>
#include <vector>

#include "net/address.h"
#include "node/config/host_port.h"
#include "node/services/web_page.h"

namespace lockstep {
namespace {

constexpr std::uint32_t kStreamRequestsPerSecond = 50;

}  // namespace

EdgeServer::EdgeServer(const EdgeServerConfig& config)
    : config_(config),
      calls_(trading_, client_, clock_, [this] { return view_.state(); }, {}),
      funding_(trading_, calls_, clock_, [this] { return view_.state(); }),
      rest_(
          calls_, [this] { return view_.state(); }, &funding_),
      feed_(
          connector_, [this] { return view_.state(); }, clock_),
      api_(trading_, connector_, clock_, [this] { return view_.state(); }),
      contracts_({.trading = trading_,
                  .upstream = connector_,
                  .clock = clock_,
                  .state = [this] { return view_.state(); }}),
      sessions_(stream_, &feed_) {}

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
  std::vector<WebRoute> routes = RoutesOf(page_);
  for (const char* path : {"/api", "/sapi", "/fapi", "/futures", "/dapi"}) {
    routes.push_back({.path = path, .http = traced_rest_.get()});
  }
  routes.push_back({.path = "/trace", .http = &traces_});
  routes.push_back({.path = "/ws-api", .websocket = &api_});
  for (const char* path : {"/ws-fapi", "/private", "/fstream/private"}) {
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
