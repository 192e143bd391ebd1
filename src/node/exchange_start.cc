// The start of an exchange process, step by step.
#include <algorithm>
#include <array>
#include <ctime>
#include <filesystem>
#include <system_error>
#include <utility>

#include "base/logging.h"
#include "base/os/data_directory.h"
#include "base/threads/pending_stop.h"
#include "base/time_units.h"
#include "node/config/host_port.h"
#include "node/config/member_addresses.h"
#include "node/exchange_process.h"
#include "node/market_seed_loader.h"
#include "node/metrics/exchange_metrics.h"
#include "node/recovery/history_repair.h"
#include "node/recovery/skip_setting.h"
#include "node/services/service_setup.h"
#include "sequencer/directory_lock.h"

namespace lockstep {
namespace {

// A node that has not caught up after this time serves the data that it has.
constexpr std::int64_t kMaxCatchUpNs = 60'000 * kNsPerMs;
constexpr std::int64_t kPreviousProcessWaitNs = 3 * kNsPerSecond;

// Wrong data is not a wrong setting: a supervisor may try again.
Status PrepareData(NodeRole& role) {
  const Status status = role.PrepareData();
  return status.ok() ? status : Status(StatusCode::kUnavailable, status.message());
}

struct PortOptions {
  SbeServerConfig sbe;
  WebServerOptions web;
};

Result<PortOptions> CheckPorts(const NodeRole& role) {
  const ExchangeConfig& config = role.config();
  LOCKSTEP_ASSIGN_OR_RETURN(const auto sbe_address,
                            ParseHostPort(config.sbe_address, !config.tls.empty()));
  LOCKSTEP_ASSIGN_OR_RETURN(const auto http_address,
                            ParseHostPort(config.http_address, !config.tls.empty()));
  if (const auto members = ReadMemberAddresses(config.members); !members) {
    return std::unexpected(members.error());
  }
  LOCKSTEP_RETURN_IF_ERROR(NodeFix::Check(config));
  LOCKSTEP_RETURN_IF_ERROR(NodeUdpFeed::Check(config));
  PortOptions ports;
  ports.sbe.address = sbe_address.host;
  ports.sbe.port = sbe_address.port;
  ports.sbe.node = NodeId(role.options().node);
  ports.sbe.tls = config.tls;
  ports.sbe.cores = config.sbe_cores;
  ports.sbe.limits = config.binary_limits;
  ports.sbe.limits.adjustments_need_admin_api = !config.second_operator.thresholds.empty();
  ports.sbe.limits.separates_duties = config.second_operator.separates_duties;
  ports.sbe.limits.allows_max_position_per_cluster =
      config.customers.allows_max_position_per_cluster;
  ports.web.address = http_address.host;
  ports.web.port = http_address.port;
  ports.web.tls = config.tls;
  ports.web.trusted_proxies = config.trusted_proxies;
  ports.web.allowed_origins = config.allowed_origins;
  ports.web.internal_addresses = config.internal_addresses;
  ports.web.limits.max_connections_per_address = config.connections_per_address;
  ports.web.limits.idle_timeout_ns = config.idle_timeout_s * kNsPerSecond;
  return ports;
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

Result<std::unique_ptr<ExchangeProcess>> ExchangeProcess::Start(std::unique_ptr<NodeRole> role) {
  LOCKSTEP_RETURN_IF_ERROR(PrepareData(*role));
  LOCKSTEP_ASSIGN_OR_RETURN(const auto ports, CheckPorts(*role));
  LOCKSTEP_ASSIGN_OR_RETURN(auto process, OpenStores(std::move(role), ports.sbe));
  LOCKSTEP_RETURN_IF_ERROR(process->StartReaders(ports.web));
  LOCKSTEP_RETURN_IF_ERROR(process->Recover());
  LOCKSTEP_RETURN_IF_ERROR(process->CatchUp());
  LOCKSTEP_RETURN_IF_ERROR(process->OpenPorts());
  return process;
}

Result<std::unique_ptr<ExchangeProcess>> ExchangeProcess::OpenStores(
    std::unique_ptr<NodeRole> role, const SbeServerConfig& sbe_config) {
  const ExchangeConfig& config = role->config();
  ForbidCoreFiles();
  std::error_code error;
  std::filesystem::create_directories(config.data_directory, error);
  if (error) {
    return Error(StatusCode::kIoError, config.data_directory + ": " + error.message());
  }
  static const SystemClock system_clock;  // the process's own clock does not exist yet
  // Opening a store repairs its end, which would cut off what a running process is writing there.
  LOCKSTEP_ASSIGN_OR_RETURN(
      auto lock, LockDataDirectory(config.data_directory, system_clock, kPreviousProcessWaitNs));
  LOCKSTEP_ASSIGN_OR_RETURN(auto keys,
                            NodeKeys::Open(config, config.dev && BeginsNewMarket(config)));
  LOCKSTEP_ASSIGN_OR_RETURN(
      auto audit, AuditLog::Open(data_part::kAuditLog.In(config.data_directory), system_clock));
  if (const std::string& torn = audit->torn_tail(); !torn.empty()) {
    LogWarning("audit", "{}", torn);
  }
  std::unique_ptr<ExchangeProcess> process(new ExchangeProcess(
      std::move(lock), std::move(role), std::move(keys), std::move(audit), sbe_config));
  LOCKSTEP_RETURN_IF_ERROR(process->timeline_.Open());
  LOCKSTEP_RETURN_IF_ERROR(process->OpenHistory());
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
  LOCKSTEP_ASSIGN_OR_RETURN(history_, std::move(history));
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

// All event readers must be running before the log is replayed. The HTTP port listens from here on,
// but does not serve clients yet.
Status ExchangeProcess::StartReaders(const WebServerOptions& web_options) {
  AddProcessMetrics();
  LOCKSTEP_RETURN_IF_ERROR(StartGateways(web_options));
  LOCKSTEP_RETURN_IF_ERROR(partition_.Follow(OwnCluster().nodes.front().rest));
  role_->StartServices();
  router_.Start();
  history_->Start();
  sbe_.Start();
  return Status::Ok();
}

void ExchangeProcess::AddProcessMetrics() {
  AddExchangeMetrics(metrics_, {.clock = log_clock_,
                                .commands = commands_,
                                .gateway_readers = sbe_readers_,
                                .sequencer = *sequencer_,
                                .batcher = batcher_,
                                .driver = driver_,
                                .snapshots = role_->snapshot_counters(engine_thread_),
                                .router = router_,
                                .history = *history_,
                                .gateway = sbe_.counters()});
  metrics_.AddCounter("lockstep_log_fast_path_total",
                      "Commits on a thread of the binary gateway instead of the sequencer thread",
                      {}, [this] { return static_cast<double>(fast_path_.runs()); });
  timeline_.AddMetrics(metrics_);
  log_time_watch_.AddMetrics(metrics_);
  AddDiskMetrics(metrics_, config_.data_directory);
}

void ExchangeProcess::AttachRole() {
  role_->Attach({.clock = log_clock_,
                 .leadership = leadership_,
                 .driver = driver_,
                 .ingress_gate = ingress_gate_,
                 .submit = submit_,
                 .pools = pools_,
                 .history = *history_,
                 .timeline = timeline_,
                 .keys = *keys_,
                 .audit = *audit_,
                 .dev_setup = dev_setup_,
                 .listen_keys = *listen_keys_,
                 .listen_key_sync = *listen_key_sync_,
                 .loop = first_trading_loop(),
                 .membership = membership_.get()});
}

Status ExchangeProcess::Recover() {
  LOCKSTEP_RETURN_IF_ERROR(role_->Recover());
  engine_thread_.Start();
  commands_.NotifyReader();  // the first epoch may be open already
  sequencer_thread_.Start();
  return role_->OnEngineStarted();
}

Status ExchangeProcess::CatchUp() {
  AwaitMarket();
  if (!config_.auth.service.empty() &&
      queries_.TryWrite(std::array<std::byte, kAccountsQueryBytes>{})) {
    keys_->AwaitReservations();
  }
  LOCKSTEP_RETURN_IF_ERROR(pools_.Check());
  LogInfo("pools", "{}", pools_.Describe());
  role_->OnCaughtUp();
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
    role_->WhileReplaying();
    const timespec pause = {0, 10 * kNsPerMs};  // the replay needs the cores
    nanosleep(&pause, nullptr);
  }
  role_->AwaitCatchUp(give_up_ns);
  // A busy cluster keeps publishing, so the readers may never all be at the end together.
  const auto lags = [end = events_.published()](const EventRing::Reader* reader) {
    return reader->position() < end;
  };
  while (lags(&router_reader_) || std::ranges::any_of(trading_readers_, lags)) {
    const timespec pause = {0, kNsPerMs};
    nanosleep(&pause, nullptr);
  }
}

Status ExchangeProcess::OpenPorts() {
  shares_.disk().Measure(config_.data_directory);
  LOCKSTEP_RETURN_IF_ERROR(sbe_.Listen());
  LOCKSTEP_RETURN_IF_ERROR(fix_.Listen());
  udp_feed_.Begin();
  // The reference data belongs to the trading loop.
  first_trading_loop().Post(
      [this] { partition_.Begin(OwnCluster(), binance_->shared().reference.symbols()); });
  LOCKSTEP_RETURN_IF_ERROR(role_->OnPortsOpen());
  events_.SetStarting(false);
  phase_.store(NodePhase::kServing);
  web_->SetServing(true);
  role_->OnServing();
  if (options_.watches_before_ready) {
    Watch();
  }
  return Status::Ok();
}

}  // namespace lockstep
