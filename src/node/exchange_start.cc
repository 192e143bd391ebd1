// Creates the components of an exchange, starts them in order, and maps HTTP paths to handlers.
#include <time.h>

#include <algorithm>
#include <array>
#include <cstddef>
#include <cstdint>
#include <ctime>
#include <expected>
#include <filesystem>
#include <iterator>
#include <memory>
#include <span>
#include <string>
#include <system_error>
#include <utility>
#include <vector>

#include "auth/feed/listen_key_sync.h"
#include "base/logging.h"
#include "base/os/data_directory.h"
#include "base/status.h"
#include "base/time_units.h"
#include "gateway/fix/session/fix_services.h"
#include "gateway/sbe/sbe_server.h"
#include "net/web/route_table.h"
#include "net/web/web_server.h"
#include "node/config/exchange_config.h"
#include "node/config/host_port.h"
#include "node/config/member_addresses.h"
#include "node/dev/dev_setup.h"
#include "node/dev/exchange_dev.h"
#include "node/exchange_process.h"
#include "node/market_seed_loader.h"
#include "node/metrics/exchange_metrics.h"
#include "node/metrics/gateway_metrics.h"
#include "node/metrics/web_metrics.h"
#include "node/promotion/fence.h"
#include "node/promotion/fence_keeper.h"
#include "node/recovery/history_repair.h"
#include "node/recovery/skip_setting.h"
#include "node/services/member_key.h"
#include "node/services/node_keys.h"
#include "node/services/service_setup.h"
#include "node/standby/standby_node.h"
#include "sequencer/journal/journal_options.h"
#include "sequencer/snapshot_file.h"
#include "sequencer/snapshot_store.h"

namespace lockstep {
namespace {

constexpr std::int64_t kDevSetupNs = 60'000 * kNsPerMs;
// How much of the log's tail is republished at startup, so that gateways can resend its events to
// clients: about 60,000 orders. A cluster's log is compressed, so it needs fewer bytes.
constexpr std::int64_t kRepublishInClusterBytes = 1 << 20;
constexpr std::int64_t kRepublishBytes = 16 << 20;
// A node that has not caught up after this time serves the data that it has.
constexpr std::int64_t kMaxCatchUpNs = 60'000 * kNsPerMs;

std::vector<IoThread*> AllButFirst(const std::vector<std::unique_ptr<IoThread>>& loops) {
  std::vector<IoThread*> others;
  for (std::size_t i = 1; i < loops.size(); ++i) {
    others.push_back(loops[i].get());
  }
  return others;
}

void AddDiskMetrics(Metrics& metrics, const std::string& directory) {
  const auto add = [&](const char* name, const char* help,
                       std::uintmax_t std::filesystem::space_info::* part) {
    metrics.AddGauge(name, help, {}, [directory, part] {
      std::error_code error;
      const auto space = std::filesystem::space(directory, error);
      return error ? 0.0 : static_cast<double>(space.*part);
    });
  };
  add("lockstep_data_disk_free_bytes", "Free space on the disk of the data directory",
      &std::filesystem::space_info::available);
  add("lockstep_data_disk_size_bytes", "Size of the disk of the data directory",
      &std::filesystem::space_info::capacity);
}

}  // namespace

Result<std::unique_ptr<ExchangeProcess>> ExchangeProcess::Start(const ExchangeConfig& config) {
  LOCKSTEP_ASSIGN_OR_RETURN(const auto sbe_address,
                            ParseHostPort(config.sbe_address, !config.tls.empty()));
  LOCKSTEP_ASSIGN_OR_RETURN(const auto http_address,
                            ParseHostPort(config.http_address, !config.tls.empty()));
  if (const auto members = ReadMemberAddresses(config.members); !members) {
    return std::unexpected(members.error());
  }
  LOCKSTEP_RETURN_IF_ERROR(NodeFix::Check(config));
  LOCKSTEP_RETURN_IF_ERROR(NodeUdpFeed::Check(config));
  ForbidCoreFiles();
  std::error_code error;
  std::filesystem::create_directories(config.data_directory, error);
  if (error) {
    return Error(StatusCode::kIoError, config.data_directory + ": " + error.message());
  }
  if (!config.members.empty()) {
    LOCKSTEP_RETURN_IF_ERROR(FinishReseed(config.data_directory));
  }
  LOCKSTEP_ASSIGN_OR_RETURN(auto keys,
                            NodeKeys::Open(config, config.dev && BeginsNewMarket(config)));
  static const SystemClock audit_clock;  // the process's own clock does not exist yet
  LOCKSTEP_ASSIGN_OR_RETURN(
      auto audit, AuditLog::Open(data_part::kAuditLog.In(config.data_directory), audit_clock));
  if (const std::string& torn = audit->torn_tail(); !torn.empty()) {
    LogWarning("audit", "{}", torn);
  }
  SbeServerConfig sbe_config;
  sbe_config.address = sbe_address.host;
  sbe_config.port = sbe_address.port;
  sbe_config.node = NodeId(NodeOf(config));
  sbe_config.tls = config.tls;
  sbe_config.cores = config.sbe_cores;
  sbe_config.limits = config.binary_limits;
  sbe_config.limits.adjustments_need_admin_api = !config.second_operator.thresholds.empty();
  JournalOptions journal = config.journal;
  journal.directory = config.data_directory;
  WebServerOptions web_options;
  web_options.address = http_address.host;
  web_options.port = http_address.port;
  web_options.tls = config.tls;
  web_options.trusted_proxies = config.trusted_proxies;
  web_options.allowed_origins = config.allowed_origins;
  web_options.internal_addresses = config.internal_addresses;
  web_options.limits.max_connections_per_address = config.connections_per_address;
  std::unique_ptr<ExchangeProcess> process(
      new ExchangeProcess(config, std::move(keys), std::move(audit), sbe_config, journal));
  Status status = process->OpenHistory();
  if (status.ok()) {
    status = process->Run(web_options);
  }
  if (!status.ok()) {
    return std::unexpected(status);
  }
  return process;
}

Status ExchangeProcess::OpenHistory() {
  HistoryOptions options;
  options.directory = data_part::kHistory.In(config_.data_directory);
  options.keep_seconds = config_.history_keep_seconds;
  options.rules = [this] { return driver_.rules(); };
  auto history = HistoryRecorder::Open(options, history_reader_);
  if (!history && MayDiscardHistory(config_, history.error())) {
    LogWarning("history", "{}", history.error().message());
    const Status discarded = DiscardHistory(config_.data_directory);
    history = discarded.ok() ? HistoryRecorder::Open(options, history_reader_)
                             : std::unexpected(discarded);
  }
  if (!history) {
    return history.error();
  }
  history_ = std::move(*history);
  LOCKSTEP_RETURN_IF_ERROR(AdmitSkipSetting(config_, history_->stored_position(), *audit_));
  LOCKSTEP_RETURN_IF_ERROR(PrepareHistoryReplay(config_, history_->stored_position()));
  LOCKSTEP_ASSIGN_OR_RETURN(auto seed, ReadMarketSeed(*history_));
  streams_.Seed(std::move(seed));
  history_->OnArrival([this](SymbolId symbol) {
    streams_.Continue(symbol, [this, symbol](std::int64_t position, auto done) {
      history_->QueryMarket(
          position, symbol,
          [done = std::move(done)](Result<StoredMarket> market, std::int64_t upto) {
            if (market) {
              done(upto, SeedOf(std::move(*market)));
            }
          });
    });
  });
  return Status::Ok();
}

Status ExchangeProcess::Run(const WebServerOptions& web_options) {
  AddExchangeMetrics(metrics_, {.clock = log_clock_,
                                .commands = commands_,
                                .gateway_readers = sbe_readers_,
                                .sequencer = *sequencer_,
                                .journal = journal_,
                                .batcher = batcher_,
                                .driver = driver_,
                                .snapshots = aeron_ != nullptr ? aeron_->snapshot_counters()
                                                               : engine_thread_.snapshot_counters(),
                                .router = router_,
                                .history = *history_,
                                .gateway = sbe_.counters()});
  metrics_.AddCounter("lockstep_log_fast_path_total",
                      "Commits on a thread of the binary gateway instead of the sequencer thread",
                      {}, [this] { return static_cast<double>(fast_path_.runs()); });
  LOCKSTEP_RETURN_IF_ERROR(udp_feed_.Open(router_, metrics_));
  log_time_watch_.AddMetrics(metrics_);
  AddDiskMetrics(metrics_, config_.data_directory);
  LOCKSTEP_ASSIGN_OR_RETURN(listen_key_sync_,
                            StartListenKeySync(config_, *listen_keys_, log_clock_));
  MakeBinanceGateway();
  MakeAdminGateway();
  MakeClusterNode();
  LOCKSTEP_RETURN_IF_ERROR(StartFenceKeeper());
  AddCustomerMetrics(metrics_, shares_);
  AddBinanceMetrics(metrics_, binance_->counters());
  AddOrderMetrics(metrics_, "http", binance_->latencies());
  AddOrderMetrics(metrics_, "sbe", sbe_.latencies());
  StartFixGateway();
  MakeStreamSessions();
  AddAdminMetrics(metrics_, admin_->counters(), *audit_);
  keys_->AddMetrics(metrics_);
  if (cluster_ != nullptr) {
    cluster_->AddMetrics(metrics_);
  }
  if (membership_ != nullptr) {
    AddClusterMetrics(metrics_, {.cluster = *membership_,
                                 .clock = log_clock_,
                                 .http = binance_->cluster_counters(),
                                 .sbe = sbe_.cluster_counters()});
  }
  LOCKSTEP_ASSIGN_OR_RETURN(auto routes, WebRoutes());
  LOCKSTEP_RETURN_IF_ERROR(peer_port_.Open(config_, log_clock_, first_trading_loop(), routes));
  access_.GuardStatus(routes);
  auto web = WebServer::Start(
      web_options,
      {.clock = log_clock_,
       .trading = first_trading_loop(),
       .stream = *stream_loops_.front(),
       .metrics = metrics_,
       .trouble = [this] { return Health(); },
       .why_not_leading = [this] { return WhyNotLeading(); },
       .refuse = [this](const HttpRequest& request) { return binance_->Refuse(request); },
       .is_operator = [this](const HttpRequest& request) { return access_.IsOperator(request); },
       .more_trading = AllButFirst(trading_loops_),
       .more_streams = AllButFirst(stream_loops_)},
      std::move(routes));
  if (!web) {
    return web.error();
  }
  web_ = std::move(*web);
  AddWebMetrics(metrics_, web_->counters());
  for (const auto* const loops : {&trading_loops_, &stream_loops_}) {
    for (const auto& loop : *loops) {
      loop->Start();
    }
  }
  LOCKSTEP_RETURN_IF_ERROR(partition_.Follow(OwnCluster().nodes.front().rest));
  if (cluster_ != nullptr) {
    cluster_->Start();
  }
  // All event readers must be running before the log is replayed.
  router_.Start();
  history_->Start();
  sbe_.Start();
  LOCKSTEP_RETURN_IF_ERROR(Recover());
  engine_thread_.Start();
  sequencer_thread_.Start();
  if (cluster_ != nullptr) {
    cluster_->SetPhase(NodePhase::kServing);
  }
  if (config_.dev && !IsInCluster()) {
    LOCKSTEP_RETURN_IF_ERROR(ApplyDevSetup());
  }
  AwaitMarket();
  if (!config_.auth.service.empty() &&
      queries_.TryWrite(std::array<std::byte, kAccountsQueryBytes>{})) {
    keys_->AwaitReservations();
  }
  LOCKSTEP_RETURN_IF_ERROR(pools_.Check());
  LogInfo("pools", "{}", pools_.Describe());
  if (!IsInCluster()) {
    // Log the pool sizes before the first client command. Until the log has them, a replay takes
    // them from the settings, which may have changed by then.
    pools_.Step(pools_.wanted(),
                [this](std::span<const std::byte> command) { return commands_.TryWrite(command); });
  }
  shares_.disk().Measure(config_.data_directory);
  LOCKSTEP_RETURN_IF_ERROR(sbe_.Listen());
  LOCKSTEP_RETURN_IF_ERROR(fix_.Listen());
  udp_feed_.Begin();
  // The reference data belongs to the trading loop.
  first_trading_loop().Post(
      [this] { partition_.Begin(OwnCluster(), binance_->shared().reference.symbols()); });
  if (standby_ != nullptr) {
    LOCKSTEP_RETURN_IF_ERROR(standby_->Start());
  }
  events_.SetStarting(false);
  phase_.store(Phase::kServing);
  web_->SetServing(true);
  return Status::Ok();
}

// Waits until the readers have all of the market's events. While old entries are applied without
// events, queries would see an incomplete market. Nor may a client subscribe before the replay's
// events have been processed.
void ExchangeProcess::AwaitMarket() {
  const std::int64_t give_up_ns = clock_.MonotonicNs() + kMaxCatchUpNs;
  const auto is_silent = [&] {
    return driver_.is_silent() && clock_.MonotonicNs() < give_up_ns && !IsStopSignalPending();
  };
  while (is_silent()) {
    const timespec pause = {0, 10 * kNsPerMs};  // the replay needs the cores
    nanosleep(&pause, nullptr);
  }
  if (cluster_ != nullptr) {
    cluster_->AwaitCatchUp(give_up_ns);
  }
  // A busy cluster keeps publishing, so the readers may never all be at the end together.
  const auto lags = [end = events_.published()](const EventRing::Reader* reader) {
    return reader->position() < end;
  };
  while (lags(&router_reader_) || std::ranges::any_of(trading_readers_, lags)) {
    const timespec pause = {0, kNsPerMs};
    nanosleep(&pause, nullptr);
  }
}

void ExchangeProcess::MakeBinanceGateway() {
  BinanceGatewayConfig config;
  config.node = NodeId(NodeOf(config_));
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
      });
}

void ExchangeProcess::StartFixGateway() {
  fix_.Start(fix::NodeParts{.clock = log_clock_,
                            .keys = keys_->store(),
                            .commands = commands_,
                            .queries = queries_,
                            .node = NodeId(NodeOf(config_)),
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
                                 .second_operator = config_.second_operator});
  revocations_ = std::make_unique<RevocationHandler>(
      RevocationHandler::Dependencies{.clock = log_clock_,
                                      .keys = keys_->store(),
                                      .audit = *audit_,
                                      .loop = first_trading_loop(),
                                      .revoked = keys_->revoked()});
  visitor_routes_ = std::make_unique<VisitorRoutes>(
      config_, DemoFunds::Dependencies{.clock = log_clock_,
                                       .keys = keys_->store(),
                                       .shared = binance_->shared(),
                                       .trading = first_trading_loop(),
                                       .partition = partition_.view()});
}

void ExchangeProcess::MakeClusterNode() {
  if (!IsInCluster()) {
    return;
  }
  if (config_.is_standby) {
    standby_ = std::make_unique<StandbyNode>(StandbyNode::Parts{.config = config_,
                                                                .leadership = leadership_,
                                                                .driver = driver_,
                                                                .sequencer = *standby_log_,
                                                                .history = *history_});
    standby_->AddMetrics(metrics_);
    return;
  }
  cluster_ = std::make_unique<ClusterNode>(
      ClusterNode::Parts{.pool_sizes = pools_.wanted(),
                         .config = config_,
                         .clock = log_clock_,
                         .leadership = leadership_,
                         .driver = driver_,
                         .sequencer = *aeron_,
                         .history = *history_,
                         .submit = [this](std::span<const std::byte> command) {
                           return commands_.TryWrite(command);
                         }});
  cluster_handler_ =
      std::make_unique<ClusterHandler>(ClusterHandler::Dependencies{.clock = log_clock_,
                                                                    .keys = keys_->store(),
                                                                    .audit = *audit_,
                                                                    .trading = first_trading_loop(),
                                                                    .control = *cluster_});
}

Status ExchangeProcess::StartFenceKeeper() {
  if (!IsInCluster()) {
    return Status::Ok();
  }
  LOCKSTEP_ASSIGN_OR_RETURN(fence_, FenceKeeper::Start(config_, driver_, ingress_gate_));
  fence_->AddMetrics(metrics_);
  return Status::Ok();
}

Result<std::vector<WebRoute>> ExchangeProcess::WebRoutes() {
  // Binance allows five frames a second, too few for clients that subscribe symbol by symbol.
  constexpr std::uint32_t kStreamRequestsPerSecond = 50;
  auto coordinator =
      partition_.MakeCoordinator({.keys = keys_->store(),
                                  .audit = *audit_,
                                  .loop = first_trading_loop(),
                                  .operator_key = [this] { return keys_->OperatorKey(); }});
  if (!coordinator) {
    return std::unexpected(coordinator.error());
  }
  std::vector<WebRoute> routes = std::move(*coordinator);
  std::ranges::move(RoutesOf(*page_), std::back_inserter(routes));
  visitor_routes_->AddTo(routes);
  traced_rest_ = traces_.InFrontOf(binance_->rest());
  for (const char* path : {"/api", "/sapi", "/fapi", "/futures", "/dapi"}) {
    routes.push_back({.path = path, .http = traced_rest_.get(), .on_each_loop = true});
  }
  routes.push_back({.path = "/trace", .http = &traces_});
  routes.push_back({.path = "/admin", .http = &admin_->handler(), .is_reserved = true});
  // Served during startup too.
  routes.push_back(
      {.path = "/node", .http = revocations_.get(), .always_serves = true, .is_reserved = true});
  if (HttpHandler* const auth = keys_->MakeHandler(first_trading_loop()); auth != nullptr) {
    routes.push_back({.path = "/auth", .http = auth});
    routes.push_back({.path = "/.well-known", .http = auth});
  }
  if (cluster_handler_ != nullptr) {
    // Served during startup too, so that the other nodes can see this one.
    routes.push_back({.path = "/cluster", .http = cluster_handler_.get(), .always_serves = true});
    routes.push_back(
        {.path = kListenKeySyncPath, .http = listen_key_sync_.get(), .always_serves = true});
  } else if (standby_ != nullptr) {
    routes.push_back({.path = "/cluster", .http = standby_.get()});
  } else {
    routes.push_back({.path = "/cluster", .http = &standalone_status_});
  }
  if (fence_ != nullptr) {
    routes.push_back({.path = kFencePath, .http = fence_.get(), .always_serves = true});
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
  return routes;
}

Status ExchangeProcess::Recover() {
  const std::int64_t stored = history_->stored_position();
  // In a cluster, the log arrives after this function returns. Only the part that history holds is
  // known to be old.
  const std::int64_t held = IsInCluster() ? stored : 0;
  if (IsInCluster()) {
    driver_.SetReplayedUpTo(held);
  }
  driver_.SetSilentUpTo(stored - (IsInCluster() ? kRepublishInClusterBytes : kRepublishBytes));
  LOCKSTEP_RETURN_IF_ERROR(sequencer_->Recover(driver_));
  // The log after the snapshot may be empty.
  const SnapshotStore snapshots(data_part::kSnapshots.In(config_.data_directory), nullptr);
  if (const auto newest =
          SnapshotFileReader::Open(snapshots.PathOf(sequencer_->snapshot_position()))) {
    log_clock_.Observe(newest->metadata().written_ns);
  }
  if (aeron_ == nullptr) {
    driver_.EndSilence();  // history may belong to a longer log
  }
  if (journal_ != nullptr) {
    listen_keys_->NoteRules(journal_->recovery().stored_rules, log_clock_.WallNs());
  }
  if (sequencer_->applied_position() >= held) {
    history_->Recovered(sequencer_->applied_position());
  }
  return Status::Ok();
}

Status ExchangeProcess::ApplyDevSetup() {
  const std::int64_t deadline_ns = clock_.MonotonicNs() + kDevSetupNs;
  const timespec pause = {0, kNsPerMs};
  while (!dev_setup_.is_settled()) {
    LOCKSTEP_RETURN_IF_ERROR(dev_setup_.Step());
    if (clock_.MonotonicNs() > deadline_ns) {
      return {StatusCode::kUnavailable, "the engine did not list its accounts in time"};
    }
    nanosleep(&pause, nullptr);
  }
  const std::uint64_t before = driver_.commands_applied();
  const auto submitted = SubmitDevCommands(
      [this](std::span<const std::byte> command) { return commands_.TryWrite(command); },
      config_.dev_symbols, keys_->dev_accounts());
  if (!submitted) {
    return submitted.error();
  }
  while (driver_.commands_applied() < before + *submitted) {
    if (sequencer_->storage_failed()) {
      return {StatusCode::kIoError, sequencer_->StorageError()};
    }
    if (clock_.MonotonicNs() > deadline_ns) {
      return {StatusCode::kUnavailable, "the first commands were not applied in time"};
    }
    nanosleep(&pause, nullptr);
  }
  return Status::Ok();
}

}  // namespace lockstep
