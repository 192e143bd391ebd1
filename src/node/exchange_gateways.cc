// Connects an exchange's gateways to its rings and to the paths of its HTTP port, and drains them.
#include <algorithm>
#include <cstddef>
#include <cstdint>
#include <functional>
#include <iterator>
#include <memory>
#include <optional>
#include <utility>
#include <vector>

#include "admin/admin_gateway.h"
#include "admin/demo_funds.h"
#include "admin/revocation_handler.h"
#include "base/status.h"
#include "base/strong_id.h"
#include "base/time_units.h"
#include "gateway/binance/binance_gateway.h"
#include "gateway/fix/session/fix_services.h"
#include "gateway/streams/stream_path.h"
#include "gateway/streams/stream_session.h"
#include "gateway/streams/stream_sessions.h"
#include "history/api/history.h"
#include "history/api/history_page.h"
#include "net/handlers_by_loop.h"
#include "net/io_thread.h"
#include "net/web/route_table.h"
#include "net/web/web_server.h"
#include "net/web_handler.h"
#include "node/dev/visitor_routes.h"
#include "node/exchange_process.h"
#include "node/metrics/gateway_metrics.h"
#include "node/metrics/web_metrics.h"
#include "node/services/member_key.h"
#include "node/services/web_page.h"
#include "sequencer/members/node_status.h"

namespace lockstep {
namespace {

// Longer than any request in flight can take with a working disk.
constexpr std::int64_t kDrainNs = 10'000 * kNsPerMs;

std::vector<IoThread*> AllButFirst(const std::vector<std::unique_ptr<IoThread>>& loops) {
  std::vector<IoThread*> others;
  for (std::size_t i = 1; i < loops.size(); ++i) {
    others.push_back(loops[i].get());
  }
  return others;
}

}  // namespace

Status ExchangeProcess::StartGateways(const WebServerOptions& web_options) {
  LOCKSTEP_RETURN_IF_ERROR(udp_feed_.Open(router_, metrics_));
  LOCKSTEP_ASSIGN_OR_RETURN(listen_key_sync_,
                            StartListenKeySync(config_, *listen_keys_, log_clock_));
  MakeBinanceGateway();
  MakeAdminGateway();
  AttachRole();
  std::vector<WebRoute> routes;
  LOCKSTEP_RETURN_IF_ERROR(role_->AddServices(metrics_, routes));
  const auto leads = [this] {
    return phase_ != NodePhase::kStopping && leadership_.HoldsLease(clock_.MonotonicNs()) &&
           !timeline_.keeper().loss();
  };
  keys_->SetOwnNode(records_.Open(config_,
                                  {.clock = clock_,
                                   .loop = first_trading_loop(),
                                   .commands = commands_,
                                   .queries = queries_,
                                   .metrics = metrics_,
                                   .leads = leads},
                                  routes));
  StartFixGateway();
  MakeStreamSessions();
  AddGatewayMetrics();
  LOCKSTEP_RETURN_IF_ERROR(AddWebRoutes(routes));
  return StartWebServer(web_options, std::move(routes));
}

void ExchangeProcess::MakeBinanceGateway() {
  BinanceGatewayConfig config;
  config.node = NodeId(options_.node);
  config.rate_limits = config_.rate_limits;
  config.rejects_unfilled_fok = config_.rejects_unfilled_fok;
  config.data_directory = config_.data_directory;
  std::vector<BinanceGateway::Loop> more_loops;
  for (std::size_t i = 1; i < trading_loops_.size(); ++i) {
    more_loops.push_back({.reader = *trading_readers_[i], .trading = *trading_loops_[i]});
  }
  binance_ = std::make_unique<BinanceGateway>(
      config,
      BinanceGateway::Dependencies{
          .clock = log_clock_,
          .keys = keys_->store(),
          .commands = commands_,
          .queries = queries_,
          .reader = *trading_readers_.front(),
          .feed = streams_,
          .history = *history_,
          .trading = first_trading_loop(),
          .cluster = membership_.get(),
          .engine_position = [this] { return driver_.applied_position(); },
          .partition = partition_.view(),
          .more_loops = std::move(more_loops),
          .listen_keys = listen_keys_,
          .shares = &shares_,
          .is_operator = [this](const HttpRequest& request) { return access_.IsOperator(request); },
          .is_witnessed = std::bind_front(&TimelineKeeper::IsWitnessed, &timeline_.keeper()),
      });
}

void ExchangeProcess::MakeAdminGateway() {
  admin_ = std::make_unique<AdminGateway>(
      AdminGateway::Dependencies{.clock = log_clock_,
                                 .keys = keys_->store(),
                                 .audit = *audit_,
                                 .shared = binance_->shared(),
                                 .trading = first_trading_loop(),
                                 .history =
                                     [this](SymbolId symbol, ExportCursor after,
                                            std::function<void(Result<HistoryPage>)> done) {
                                       history_->QueryRows(driver_.applied_position(), symbol,
                                                           std::move(after), std::move(done));
                                     },
                                 .partition = partition_.view(),
                                 .read_history =
                                     [this](std::function<void(const HistoryView&)> query) {
                                       history_->Ask(driver_.applied_position(), std::move(query));
                                     },
                                 .timeline = &timeline_.keeper(),
                                 .second_operator = config_.second_operator,
                                 .customers = config_.customers});
  revocations_ = std::make_unique<RevocationHandler>(
      RevocationHandler::Dependencies{.clock = log_clock_,
                                      .keys = keys_->store(),
                                      .audit = *audit_,
                                      .loop = first_trading_loop(),
                                      .revoked = keys_->revoked()});
  event_stream_ =
      std::make_unique<EventHandler>(EventHandler::Dependencies{.config = config_,
                                                                .clock = log_clock_,
                                                                .keys = keys_->store(),
                                                                .audit = *audit_,
                                                                .loop = first_trading_loop(),
                                                                .driver = driver_,
                                                                .sequencer = *sequencer_,
                                                                .timeline = timeline_.keeper()});
  visitor_routes_ = std::make_unique<VisitorRoutes>(
      config_, DemoFunds::Dependencies{.clock = log_clock_,
                                       .keys = keys_->store(),
                                       .shared = binance_->shared(),
                                       .trading = first_trading_loop(),
                                       .partition = partition_.view()});
}

void ExchangeProcess::StartFixGateway() {
  fix_.Start(fix::NodeParts{.clock = log_clock_,
                            .keys = keys_->store(),
                            .commands = commands_,
                            .queries = queries_,
                            .node = NodeId(options_.node),
                            .accepts_passwords = config_.fix.accepts_passwords,
                            .history = history_.get(),
                            .session_history = history_.get(),
                            .market_data = &router_,
                            .cluster = membership_.get(),
                            .partition = partition_.view(),
                            .engine_position = [this] { return driver_.applied_position(); },
                            .shares = &shares_},
             WithFastPath({}).fast_path, metrics_);
}

void ExchangeProcess::MakeStreamSessions() {
  StreamLimits limits{.shares_streams = config_.customers.shares_market_streams};
  limits.max_total_streams /= stream_loops_.size();
  std::vector<WebSocketHandler*> handlers;
  for (const auto& loop : stream_loops_) {
    auto& sessions =
        *stream_sessions_.emplace_back(std::make_unique<StreamSessions>(*loop, &streams_, limits));
    if (partition_.view() != nullptr) {
      sessions.FollowMap(*partition_.view());
    }
    if (membership_ != nullptr) {
      sessions.FollowLeader(*membership_, clock_);
    }
    sessions.ServeUserStreams(binance_->listeners(), first_trading_loop(), log_clock_);
    handlers.push_back(&sessions);
  }
  stream_handler_ = std::make_unique<WebSocketHandlersByLoop>(std::move(handlers));
}

void ExchangeProcess::AddGatewayMetrics() {
  AddCustomerMetrics(metrics_, shares_);
  AddBinanceMetrics(metrics_, binance_->counters());
  AddOrderMetrics(metrics_, "http", binance_->latencies());
  AddOrderMetrics(metrics_, "sbe", sbe_.latencies());
  AddAdminMetrics(metrics_, admin_->counters(), *audit_);
  AddPaymentMetrics(metrics_, admin_->ages());
  AddCeilingMetrics(metrics_, admin_->ceilings());
  keys_->AddMetrics(metrics_);
  if (membership_ != nullptr) {
    AddClusterMetrics(metrics_, {.cluster = *membership_,
                                 .clock = log_clock_,
                                 .http = binance_->cluster_counters(),
                                 .sbe = sbe_.cluster_counters()});
  }
}

Status ExchangeProcess::AddWebRoutes(std::vector<WebRoute>& routes) {
  // Binance allows five frames a second, too few for clients that subscribe symbol by symbol.
  constexpr std::uint32_t kStreamRequestsPerSecond = 50;
  LOCKSTEP_ASSIGN_OR_RETURN(
      auto coordinator,
      partition_.MakeCoordinator({.keys = keys_->store(),
                                  .audit = *audit_,
                                  .loop = first_trading_loop(),
                                  .metrics = metrics_,
                                  .operator_key = [this] { return keys_->OperatorKey(); }}));
  std::ranges::move(coordinator, std::back_inserter(routes));
  std::ranges::move(RoutesOf(*page_), std::back_inserter(routes));
  visitor_routes_->AddTo(routes);
  traced_rest_ = traces_.InFrontOf(binance_->rest());
  for (const char* path : {"/api", "/sapi", "/fapi", "/futures", "/dapi"}) {
    routes.push_back({.path = path, .http = traced_rest_.get(), .on_each_loop = true});
  }
  routes.push_back({.path = "/trace", .http = &traces_});
  routes.push_back({.path = "/admin", .http = &admin_->handler(), .is_reserved = true});
  routes.push_back({.path = "/events", .http = event_stream_.get()});
  // Served during startup too.
  routes.push_back(
      {.path = "/node", .http = revocations_.get(), .always_serves = true, .is_reserved = true});
  if (HttpHandler* const auth = keys_->MakeHandler(first_trading_loop()); auth != nullptr) {
    routes.push_back({.path = "/auth", .http = auth});
    routes.push_back({.path = "/.well-known", .http = auth});
  }
  for (const char* path : {"/ws-api", "/ws-fapi"}) {
    routes.push_back({.path = path, .websocket = &binance_->websocket_api(), .on_each_loop = true});
  }
  for (const char* path : {"/private", "/fstream/private"}) {
    routes.push_back({.path = path,
                      .websocket = &binance_->listeners(),
                      .max_messages_per_second = kStreamRequestsPerSecond,
                      .on_each_loop = true});
  }
  routes.push_back({.path = "/sbe",
                    .websocket = &sbe_websocket_,
                    .max_messages_per_second = GatewayLimits().max_messages_per_second,
                    .is_binary = true});
  for (const char* path : kStreamRoots) {
    routes.push_back({.path = path,
                      .websocket = stream_handler_.get(),
                      .websocket_loop = WebLoopName::kStream,
                      .max_messages_per_second = kStreamRequestsPerSecond});
  }
  return Status::Ok();
}

Status ExchangeProcess::StartWebServer(const WebServerOptions& web_options,
                                       std::vector<WebRoute> routes) {
  LOCKSTEP_RETURN_IF_ERROR(peer_port_.Open(config_, log_clock_, first_trading_loop(), routes));
  access_.GuardStatus(routes);
  auto web = WebServer::Start(
      web_options,
      {.clock = log_clock_,
       .trading = first_trading_loop(),
       .stream = *stream_loops_.front(),
       .metrics = metrics_,
       .trouble = [this] { return Health(); },
       .notice = [this] { return timeline_.Notice(); },
       .why_not_leading = [this] { return WhyNotLeading(); },
       .refuse = [this](const HttpRequest& request) { return binance_->Refuse(request); },
       .is_operator = [this](const HttpRequest& request) { return access_.IsOperator(request); },
       .more_trading = AllButFirst(trading_loops_),
       .more_streams = AllButFirst(stream_loops_)},
      std::move(routes));
  LOCKSTEP_ASSIGN_OR_RETURN(web_, std::move(web));
  AddWebMetrics(metrics_, web_->counters());
  for (const auto* const loops : {&trading_loops_, &stream_loops_}) {
    for (const auto& loop : *loops) {
      loop->Start();
    }
  }
  return Status::Ok();
}

std::optional<std::string> ExchangeProcess::WhyNotLeading() const {
  return membership_ == nullptr ? std::nullopt : membership_->WhyNotLeading(clock_.MonotonicNs());
}

void ExchangeProcess::AnnounceDeparture() {
  if (membership_ != nullptr && membership_->AcceptsCommands()) {
    sbe_.AnnounceLeader(Leadership::kNoLeader);
    for (const auto& sessions : stream_sessions_) {
      sessions->AnnounceLeader(Leadership::kNoLeader);
    }
  }
}

bool ExchangeProcess::DrainGateways() {
  fix_.BeginDrain();
  const bool actions_drained = admin_->Drain(kDrainNs);
  const bool orders_drained = binance_->Drain(kDrainNs);
  const bool drained = sbe_.Drain(kDrainNs) && orders_drained && actions_drained;
  return fix_.AwaitDrain(kDrainNs) && drained;
}

}  // namespace lockstep
