#include "node/exchange_process.h"

#include <unistd.h>

#include <cstddef>
#include <cstdlib>
#include <functional>
#include <span>
#include <utility>

#include "base/exit_codes.h"
#include "base/logging.h"
#include "base/os/plain_text.h"
#include "base/threads/thread_kind.h"
#include "node/config/hash_seed.h"
#include "node/config/host_port.h"
#include "node/dev/exchange_dev.h"
#include "protocol/rules.h"
#include "sequencer/skip/fatal_entry.h"

namespace lockstep {
namespace {

// How many memory steps each Watch pre-faults for the event ring and the engine: 1 MB in total, so
// that everything is ready after half a minute.
constexpr int kMemorySteps = 8;
// A step holds at least this many commands.
constexpr std::uint64_t kCommandsPerStep = 1'024;

// A stuck reader will not recover. Restarting is better than publishing wrong data.
void StopOnStall() {
  LogError("sequencer", "a reader of the event ring is blocked: stopping");
  std::_Exit(kExitStalled);
}

std::vector<EventRing::Reader*> AttachReaders(EventRing& events, std::size_t count) {
  std::vector<EventRing::Reader*> readers;
  while (readers.size() < count) {
    readers.push_back(&events.Attach());
  }
  return readers;
}

std::vector<std::unique_ptr<IoThread>> MakeLoops(const char* name, std::size_t count,
                                                 const std::vector<int>& cores = {}) {
  std::vector<std::unique_ptr<IoThread>> loops;
  while (loops.size() < count) {
    loops.push_back(std::make_unique<IoThread>(name));
  }
  for (std::size_t i = 0; i < cores.size(); ++i) {
    loops.at(i)->PollOn(cores[i]);
  }
  return loops;
}

template <class ThreadOptions>
ThreadOptions OnCore(ThreadOptions options, int core) {
  options.core = core;
  return options;
}

void StopAll(const std::vector<std::unique_ptr<IoThread>>& loops) {
  for (const auto& loop : loops) {
    loop->Stop();
  }
}

SbeServerConfig WithShares(SbeServerConfig sbe_config, CustomerShares& shares) {
  sbe_config.shares = &shares;
  return sbe_config;
}

}  // namespace

ExchangeProcess::ExchangeProcess(FileDescriptor directory_lock, std::unique_ptr<NodeRole> role,
                                 std::unique_ptr<NodeKeys> keys, std::unique_ptr<AuditLog> audit,
                                 const SbeServerConfig& sbe_config)
    : directory_lock_(std::move(directory_lock)),
      config_(role->config()),
      options_(role->options()),
      clock_(LogTimeWatch::ReadCourse(config_.data_directory)),
      membership_(role->MakeMembership(leadership_)),
      partition_(config_, clock_),
      events_(config_.event_ring_bytes, config_.event_stall_limit_ns, StopOnStall),
      sbe_readers_(AttachReaders(events_, config_.gateway_loops)),
      router_reader_(events_.Attach()),
      history_reader_(events_.Attach()),
      trading_readers_(AttachReaders(events_, config_.gateway_loops)),
      commands_(config_.ingress_ring_bytes),
      queries_(config_.query_ring_bytes),
      engine_(WithSeed(config_.engine), events_),
      driver_(engine_, events_, clock_,
              {.node = options_.node,
               .boot_id = FatalEntry::BootId(boot_id_),
               .leadership = &leadership_,
               .replayed_up_to = options_.replayed_up_to}),
      pools_(config_.engine, driver_, clock_),
      sequencer_(role->MakeSequencer(
          {.clock = log_clock_,
           .leadership = leadership_,
           .driver = driver_,
           .commands = commands_,
           .ingress_gate = ingress_gate_,
           .snapshot_gate = [this](std::int64_t at) { return history_->MakeDurable(at); }})),
      batcher_({.origin_node = options_.node,
                .boot_id = FatalEntry::BootId(boot_id_),
                .batch_limit_bytes = options_.batch_limit_bytes,
                .tick_interval_ns = config_.tick_interval_ns,
                .lease_ns = config_.aeron.timeouts.heartbeat_timeout_ns -
                            2 * config_.aeron.timeouts.heartbeat_interval_ns,
                .leadership = &leadership_,
                .history =
                    [this] {
                      // Read the processed count first, so that it never exceeds the seen count.
                      const std::uint64_t stored = history_->commands_processed();
                      return HistoryProgress{.seen = history_->commands_seen(), .stored = stored};
                    },
                .events = &events_,
                .open_epoch = std::bind_front(&TimelineKeeper::OpenEpoch, &timeline_.keeper())},
               commands_, *sequencer_, driver_, log_clock_),
      keys_(std::move(keys)),
      audit_(std::move(audit)),
      streams_(log_clock_, router_reader_.waker()),
      router_(router_reader_, &streams_),
      sbe_(udp_feed_.WithResends(WithFastPath(WithShares(sbe_config, shares_))), log_clock_,
           keys_->store(), commands_, queries_, sbe_readers_, &router_, audit_.get(),
           membership_.get(), partition_.view()),
      sequencer_thread_(OnCore(options_.sequencer_thread, config_.aeron.cores.consensus), batcher_,
                        *sequencer_, commands_, clock_),
      engine_thread_(
          OnCore(config_.engine_thread, config_.aeron.cores.engine), *sequencer_, driver_, queries_,
          [this](std::span<const std::byte> query) { HandleQuery(query); }, clock_),
      trading_loops_(MakeLoops("trading", config_.gateway_loops, config_.http_cores)),
      stream_loops_(MakeLoops("streams", config_.gateway_loops)),
      role_(std::move(role)),
      page_(MakeWebPage(config_)),
      sbe_websocket_([this](const std::string& peer) { return sbe_.Connect(peer); },
                     first_trading_loop()) {
  engine_.SetTimelineListener(timeline_.keeper());
  if (!config_.is_standby) {
    keys_->HoldWhile([this] { return timeline_.keeper().MayLackRevocations(); });
  }
  events_.KeepOutOfForks();
  events_.SetStarting(true);
  router_reader_.SetBackground();
  history_reader_.SetBackground();
}

ExchangeProcess::~ExchangeProcess() { Stop(); }

SbeServerConfig ExchangeProcess::WithFastPath(SbeServerConfig sbe_config) {
  if (config_.fast_path) {
    sbe_config.fast_path = [this](const std::function<void()>& poll) {
      return fast_path_.TryRun(poll);
    };
  }
  return sbe_config;
}

Status ExchangeProcess::MakeDevKeys(const AccountNumbers& absent) {
  LOCKSTEP_RETURN_IF_ERROR(keys_->EnsureDevAccounts(absent));
  const std::string key = ReadTextFile(NodeKeys::VisitorKeyPath(config_)).value_or("");
  first_trading_loop().Post([this, key] { page_->SetVisitorKey(key); });
  return Status::Ok();
}

PartitionCluster ExchangeProcess::OwnCluster() const {
  return {.name = config_.coordinator.cluster,
          .nodes = {NodeAt(0, WithPort(config_.http_address, web_->port()),
                           WithPort(config_.sbe_address, sbe_.port()), !config_.tls.empty())}};
}

void ExchangeProcess::HandleQuery(std::span<const std::byte> query) {
  if (shares_.ServeFundsCheck(query, [this](AccountId id) { return engine_.IsFunded(id); })) {
    return;
  }
  if (records_.Serve(query, engine_)) {
    return;
  }
  if (query.size() == kAccountsQueryBytes) {
    keys_->ReserveExisting(engine_.Accounts());
    return;
  }
  if (DevSetup::IsQuery(query)) {
    dev_setup_.Respond(engine_, leadership_.HoldsLease(clock_.MonotonicNs()));
    return;
  }
  // Publish the response even while old entries are being applied without events.
  const bool was_silent = events_.SetSilent(false);
  engine_.Query(query);
  events_.Publish();
  events_.SetSilent(was_silent);
}

std::string ExchangeProcess::ReadyLine() const {
  std::string line = "ready http=" + WithPort(config_.http_address, web_->port()) +
                     " sbe=" + WithPort(config_.sbe_address, sbe_.port()) +
                     " data=" + config_.data_directory +
                     " position=" + std::to_string(driver_.applied_position());
  const std::string keys = config_.KeyDirectory() + "/" + kDevKeysFile;
  if (config_.dev && access(keys.c_str(), F_OK) == 0) {
    line += " keys=" + keys;
  }
  return line + fix_.ready_text();
}

// Keeps page faults off the order's path, and makes a node 10 % faster under full load.
void ExchangeProcess::PrefaultMemory() {
  for (int step = 0; step < kMemorySteps; ++step) {
    if (!events_.PrefaultMemory()) {
      const bool is_far_ahead = engine_memory_steps_ * kCommandsPerStep >
                                driver_.commands_applied() + options_.prefault_commands;
      if (is_far_ahead || !engine_.PrefaultMemory()) {
        return;
      }
      ++engine_memory_steps_;
    }
    YieldCore();  // an order may be waiting for this core
  }
}

void ExchangeProcess::Watch() {
  PrefaultMemory();
  log_time_watch_.Watch();
  shares_.disk().Measure(config_.data_directory);
  if (driver_.rules() >= kRulesOfAuditArchives) {
    audit_->ArchiveAt(AuditLog::kArchiveBytes);
  }
  timeline_.Watch();
  role_->Watch();
  OpenAccounts();
  WatchStorage();
}

void ExchangeProcess::OpenAccounts() {
  const MarketLeader other =
      sequencer_->leader_hint() < 0 ? MarketLeader::kNone : MarketLeader::kAnotherNode;
  const MarketLeader leader =
      leadership_.ingress_epoch() != Leadership::kNoIngressEpoch ? MarketLeader::kThisNode : other;
  keys_->OpenAccounts(driver_.rules(), role_->MayOpenAccounts() ? leader : MarketLeader::kNone,
                      submit_);
}

void ExchangeProcess::WatchStorage() {
  const bool failed = sequencer_->storage_failed();
  if (failed == storage_refused_) {
    return;
  }
  storage_refused_ = failed;
  fix_.SetStorageFailed(failed);
  if (failed) {
    const std::string why = sequencer_->StorageError();
    LogError("storage", "commands are no longer accepted: {}", why);
    sbe_.SetRefusal(GatewayRefusal::kStorageFailed, why);
    binance_->SetRefusal(TradingRefusal::kStorageFailed);
    admin_->SetRefusal(TradingRefusal::kStorageFailed);
  } else {
    LogInfo("storage", "commands are accepted again");
    sbe_.SetRefusal(GatewayRefusal::kNone, "");
    binance_->SetRefusal(TradingRefusal::kNone);
    admin_->SetRefusal(TradingRefusal::kNone);
  }
}

std::optional<std::string> ExchangeProcess::Health() const {
  const NodePhase phase = phase_.load();
  if (phase == NodePhase::kStarting) {
    const std::string why = role_->WaitsFor();
    return why.empty() ? "starting" : "starting: " + why;
  }
  if (phase == NodePhase::kStopping) {
    return "stopping";
  }
  if (sequencer_->storage_failed()) {
    return "storage: " + sequencer_->StorageError();
  }
  return role_->Trouble();
}

bool ExchangeProcess::Stop() {
  if (std::exchange(stopped_, true)) {
    return true;
  }
  const bool was_serving = phase_.exchange(NodePhase::kStopping) == NodePhase::kServing;
  if (web_ != nullptr) {
    web_->SetEnding();
  }
  role_->BeginStop();
  AnnounceDeparture();
  const bool drained = !was_serving || DrainGateways();
  keys_->SetOwnNode(nullptr);
  sequencer_thread_.Stop();
  const auto are_held = [this] { return binance_->cluster_counters().held_now.load() != 0; };
  role_->Stop({.web = web_.get(), .were_served = was_serving, .are_held = are_held});
  engine_thread_.Stop();
  router_.Stop();
  if (history_ != nullptr) {
    history_->Stop();
  }
  sbe_.Stop();
  fix_.Stop();
  if (web_ != nullptr) {
    web_->CloseWebSockets();
  }
  if (event_stream_ != nullptr) {
    event_stream_->Stop();
  }
  keys_->Stop();
  partition_.Stop();
  StopAll(trading_loops_);
  audit_->Stop();
  StopAll(stream_loops_);
  web_.reset();
  peer_port_.Close();
  return drained;
}

}  // namespace lockstep
