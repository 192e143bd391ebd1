#include "node/exchange_process.h"

#include <time.h>
#include <unistd.h>

#include <cstddef>
#include <cstdlib>
#include <ctime>
#include <functional>
#include <random>
#include <span>
#include <utility>

#include "base/clock.h"
#include "base/exit_codes.h"
#include "base/limits.h"
#include "base/logging.h"
#include "base/os/plain_text.h"
#include "base/threads/thread_kind.h"
#include "base/time_units.h"
#include "node/config/host_port.h"
#include "node/config/member_addresses.h"
#include "node/dev/exchange_dev.h"
#include "node/promotion/fence_keeper.h"
#include "node/recovery/node_heal.h"
#include "node/standby/standby_node.h"
#include "node/standby/standby_sequencer.h"
#include "protocol/rules.h"
#include "sequencer/journal/journal_options.h"
#include "sequencer/skip/fatal_entry.h"

namespace lockstep {
namespace {

// Longer than any request in flight can take with a working disk.
constexpr std::int64_t kDrainNs = 10'000 * kNsPerMs;
// Longer than any request is held for the next leader.
constexpr std::int64_t kHandOverNs = 1'000 * kNsPerMs;
// How long the sequencer thread sleeps when work can only come from its ring.
constexpr std::int64_t kIdleNs = 20 * kNsPerMs;
// How many memory steps each Watch pre-faults for the event ring and the engine: 1 MB in total, so
// that everything is ready after half a minute.
constexpr int kMemorySteps = 8;
// A standalone exchange pre-faults the engine's memory only for the next commands, so that an idle
// one stays small. A step holds at least kCommandsPerStep.
constexpr std::uint64_t kCommandsAhead = 16'384;
constexpr std::uint64_t kCommandsPerStep = 1'024;

// A stuck reader will not recover. Restarting is better than publishing wrong data.
void StopOnStall() {
  LogError("sequencer", "a reader of the event ring is blocked: stopping");
  std::_Exit(kExitStalled);
}

EngineLimits WithSeed(EngineLimits limits) {
  std::random_device random;
  limits.hash_seed = std::uint64_t{random()} << 32U | random();
  return limits;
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

EngineThreadOptions EngineThreadOptionsOf(const ExchangeConfig& config) {
  EngineThreadOptions options = config.engine_thread;
  options.core = config.aeron.cores.engine;
  if (config.is_standby) {
    options.snapshot_log_bytes = AeronOptionsOf(config, SystemClock()).snapshot_log_bytes;
  }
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

ExchangeProcess::ExchangeProcess(const ExchangeConfig& config, std::unique_ptr<NodeKeys> keys,
                                 std::unique_ptr<AuditLog> audit, const SbeServerConfig& sbe_config,
                                 const JournalOptions& journal)
    : config_(config),
      clock_(LogTimeWatch::ReadCourse(config.data_directory)),
      membership_(IsInCluster()
                      ? std::make_unique<ClusterMembership>(
                            leadership_,
                            ReadMemberAddresses(config.members).value_or(ClusterAddresses()),
                            config.member)
                      : nullptr),
      partition_(config, clock_),
      events_(config.event_ring_bytes, config.event_stall_limit_ns, StopOnStall),
      sbe_readers_(AttachReaders(events_, config.gateway_loops)),
      router_reader_(events_.Attach()),
      history_reader_(events_.Attach()),
      trading_readers_(AttachReaders(events_, config.gateway_loops)),
      commands_(config.ingress_ring_bytes),
      queries_(config.query_ring_bytes),
      engine_(WithSeed(config.engine), events_),
      driver_(engine_, events_, clock_,
              {.node = NodeOf(config_),
               .boot_id = FatalEntry::BootId(boot_id_),
               .leadership = &leadership_,
               .replayed_up_to = IsInCluster() ? 0 : -1}),
      pools_(config.engine, driver_, clock_),
      sequencer_(MakeSequencer(journal)),
      batcher_({.origin_node = NodeOf(config_),
                .boot_id = FatalEntry::BootId(boot_id_),
                .batch_limit_bytes =
                    IsInCluster() ? config_.aeron.mtu - kAeronHeaderBytes : limits::kMaxBatchBytes,
                .tick_interval_ns = IsInCluster() ? config_.tick_interval_ns : 0,
                .lease_ns = config_.aeron.timeouts.heartbeat_timeout_ns -
                            2 * config_.aeron.timeouts.heartbeat_interval_ns,
                .leadership = &leadership_,
                .history =
                    [this] {
                      // Read the processed count first, so that it never exceeds the seen count.
                      const std::uint64_t stored = history_->commands_processed();
                      return HistoryProgress{.seen = history_->commands_seen(), .stored = stored};
                    },
                .events = &events_},
               commands_, *sequencer_, driver_, log_clock_),
      keys_(std::move(keys)),
      audit_(std::move(audit)),
      streams_(log_clock_, router_reader_.waker()),
      router_(router_reader_, &streams_),
      sbe_(udp_feed_.WithResends(WithFastPath(WithShares(sbe_config, shares_))), log_clock_,
           keys_->store(), commands_, queries_, sbe_readers_, &router_, audit_.get(),
           membership_.get(), partition_.view()),
      sequencer_thread_({.kind = aeron_ != nullptr ? ThreadKind::kUrgent : ThreadKind::kLowLatency,
                         .core = config_.aeron.cores.consensus,
                         .idle_ns = aeron_ != nullptr ? config_.aeron.idle_ns : kIdleNs},
                        batcher_, *sequencer_, commands_, clock_),
      engine_thread_(
          EngineThreadOptionsOf(config), *sequencer_, driver_, queries_,
          [this](std::span<const std::byte> query) { HandleQuery(query); }, clock_),
      trading_loops_(MakeLoops("trading", config.gateway_loops, config.http_cores)),
      stream_loops_(MakeLoops("streams", config.gateway_loops)),
      standalone_status_(log_clock_, driver_),
      page_(MakeWebPage(config_)),
      sbe_websocket_([this](const std::string& peer) { return sbe_.Connect(peer); },
                     first_trading_loop()) {
  events_.KeepOutOfForks();
  events_.SetStarting(true);
  router_reader_.SetBackground();
  history_reader_.SetBackground();
}

ExchangeProcess::~ExchangeProcess() { Stop(); }

// Node ids in commands and replies start at 1; 0 means none.
std::uint16_t ExchangeProcess::NodeOf(const ExchangeConfig& config) {
  if (config.is_standby) {
    return static_cast<std::uint16_t>(config.members.size() + 1);
  }
  return config.members.empty() ? 1 : static_cast<std::uint16_t>(config.member + 1);
}

std::unique_ptr<Sequencer> ExchangeProcess::MakeSequencer(const JournalOptions& journal) {
  const auto gate = [this](std::int64_t position) { return history_->MakeDurable(position); };
  if (config_.is_standby) {
    auto standby = std::make_unique<StandbySequencer>(config_.data_directory, leadership_, gate);
    standby_log_ = standby.get();
    return standby;
  }
  if (IsInCluster()) {
    AeronOptions options = HealingAeronOptions(config_, log_clock_);
    options.snapshot_gate = gate;
    options.await_admission = [this](std::int64_t recorded) {
      return cluster_->AwaitAdmission(recorded);
    };
    options.may_take_part = [this](std::int64_t recorded) {
      return cluster_->MayTakePart(recorded).may_join;
    };
    auto aeron = std::make_unique<AeronSequencer>(
        std::move(options), leadership_, [this] { driver_.OnIngressClosed(); }, &ingress_gate_);
    aeron->SetSequencerWaker(commands_.waker());
    aeron_ = aeron.get();
    return aeron;
  }
  JournalOptions options = journal;
  options.clock = &log_clock_;
  options.snapshot_gate = gate;
  auto alone = std::make_unique<JournalSequencer>(std::move(options));
  journal_ = alone.get();
  Leadership::MakeSole(leadership_, NodeOf(config_));
  return alone;
}

SbeServerConfig ExchangeProcess::WithFastPath(SbeServerConfig sbe_config) {
  if (!IsInCluster() && config_.fast_path) {
    sbe_config.fast_path = [this](const std::function<void()>& poll) {
      return fast_path_.TryRun(poll);
    };
  }
  return sbe_config;
}

// A leader submits the market once in each ingress epoch, because an election may have lost the
// commands. They are the same each time.
void ExchangeProcess::SetUpMarketOnce() {
  if (const Status status = dev_setup_.Step(); !status.ok()) {
    LogWarning("dev", "no keys are created: {}", status.message());
  }
  const auto epoch = leadership_.ingress_epoch();
  if (!config_.dev || epoch == Leadership::kNoIngressEpoch || epoch == market_epoch_ ||
      !dev_setup_.is_settled()) {
    return;
  }
  if (SubmitDevCommands(
          [this](std::span<const std::byte> command) { return commands_.TryWrite(command); },
          config_.dev_symbols, keys_->dev_accounts())) {
    market_epoch_ = epoch;
  }
}

Status ExchangeProcess::MakeDevKeys(const AccountNumbers& absent) {
  LOCKSTEP_RETURN_IF_ERROR(keys_->EnsureDevAccounts(absent));
  const std::string key = ReadTextFile(NodeKeys::VisitorKeyPath(config_)).value_or("");
  first_trading_loop().Post([this, key] { page_->SetVisitorKey(key); });
  return Status::Ok();
}

PartitionCluster ExchangeProcess::OwnCluster() const {
  const std::string http = WithPort(config_.http_address, web_->port());
  const bool is_secure = !config_.tls.empty();
  return {
      .name = config_.coordinator.cluster,
      .nodes = {{.node = 0,
                 .rest = (is_secure ? "https://" : "http://") + http,
                 .web_socket = (is_secure ? "wss://" : "ws://") + http,
                 .sbe = (is_secure ? "tls://" : "") + WithPort(config_.sbe_address, sbe_.port())}}};
}

void ExchangeProcess::HandleQuery(std::span<const std::byte> query) {
  if (shares_.ServeFundsCheck(query, [this](AccountId id) { return engine_.IsFunded(id); })) {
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
      const bool is_far_ahead = !IsInCluster() && engine_memory_steps_ * kCommandsPerStep >
                                                      driver_.commands_applied() + kCommandsAhead;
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
  if (standby_ != nullptr) {
    standby_->Watch();
  }
  if (cluster_ != nullptr) {
    cluster_->Watch();
    SetUpMarketOnce();
  }
  if (leadership_.ingress_epoch() != Leadership::kNoIngressEpoch) {
    pools_.Step(cluster_ != nullptr ? cluster_->PoolSizesOfAll() : pools_.wanted(),
                [this](std::span<const std::byte> command) { return commands_.TryWrite(command); });
  }
  const MarketLeader other =
      sequencer_->leader_hint() < 0 ? MarketLeader::kNone : MarketLeader::kAnotherNode;
  const MarketLeader leader =
      leadership_.ingress_epoch() != Leadership::kNoIngressEpoch ? MarketLeader::kThisNode : other;
  // A cluster that joins others runs on rules 0 until all its members are up. It must not fill its
  // pool with the accounts of all users meanwhile.
  const bool is_joining = cluster_ != nullptr && !config_.coordinator.service.empty() &&
                          cluster_->first_rules() >= kRulesOfRegisteredAccounts;
  keys_->OpenAccounts(
      driver_.rules(), is_joining ? MarketLeader::kNone : leader,
      [this](std::span<const std::byte> command) { return commands_.TryWrite(command); });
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

std::optional<std::string> ExchangeProcess::WhyNotLeading() const {
  return membership_ == nullptr ? std::nullopt : membership_->WhyNotLeading(clock_.MonotonicNs());
}

std::optional<std::string> ExchangeProcess::Health() const {
  switch (phase_.load()) {
    case Phase::kStarting: {
      const std::string why = cluster_ != nullptr ? cluster_->WaitsFor() : std::string();
      return why.empty() ? "starting" : "starting: " + why;
    }
    case Phase::kStopping:
      return "stopping";
    case Phase::kServing:
      break;
  }
  if (sequencer_->storage_failed()) {
    return "storage: " + sequencer_->StorageError();
  }
  if (auto why = fence_ != nullptr ? fence_->Trouble() : std::nullopt) {
    return why;
  }
  if (standby_ != nullptr) {
    return standby_->Trouble();
  }
  return cluster_ != nullptr ? cluster_->Trouble() : std::nullopt;
}

// Redirects the requests held here to the next leader, so that none is lost when the process exits.
// This node has left the cluster, so it polls for the next leader like any client.
void ExchangeProcess::HandOver() {
  const std::int64_t give_up_ns = clock_.MonotonicNs() + kHandOverNs;
  const auto& held = binance_->cluster_counters().held_now;
  for (;;) {
    if (const std::optional<NodeStatus> successor = cluster_->OtherLeader()) {
      leadership_.SetLeader(successor->member, successor->term);
    }
    const bool is_known = leadership_.leader() != Leadership::kNoLeader;
    if ((is_known && held.load() == 0) || clock_.MonotonicNs() > give_up_ns) {
      return;
    }
    const timespec pause = {0, kNsPerMs};
    nanosleep(&pause, nullptr);
  }
}

bool ExchangeProcess::Stop() {
  if (std::exchange(stopped_, true)) {
    return true;
  }
  const bool was_serving = phase_.exchange(Phase::kStopping) == Phase::kServing;
  bool drained = true;
  if (web_ != nullptr) {
    web_->SetEnding();
  }
  if (cluster_ != nullptr) {
    cluster_->BeginStop();
  }
  if (standby_ != nullptr) {
    standby_->BeginStop();
  }
  if (membership_ != nullptr && membership_->AcceptsCommands()) {
    sbe_.AnnounceLeader(Leadership::kNoLeader);
    for (const auto& sessions : stream_sessions_) {
      sessions->AnnounceLeader(Leadership::kNoLeader);
    }
  }
  if (was_serving) {
    fix_.BeginDrain();
    const bool actions_drained = admin_->Drain(kDrainNs);
    const bool orders_drained = binance_->Drain(kDrainNs);
    drained = sbe_.Drain(kDrainNs) && orders_drained && actions_drained;
    drained = fix_.AwaitDrain(kDrainNs) && drained;
  }
  sequencer_thread_.Stop();
  if (aeron_ != nullptr) {
    aeron_->Leave();
    if (was_serving && config_.members.size() > 1) {
      HandOver();
    }
    if (web_ != nullptr) {
      web_->StopAccepting();
    }
    aeron_->Stop();
  }
  if (cluster_ != nullptr) {
    cluster_->Stop();
  }
  engine_thread_.Stop();
  router_.Stop();
  if (history_ != nullptr) {
    history_->Stop();
  }
  sbe_.Stop();
  fix_.Stop();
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
