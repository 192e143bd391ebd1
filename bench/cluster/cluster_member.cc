#include "bench/cluster/cluster_member.h"

#include <fmt/format.h>
#include <sched.h>
#include <time.h>

#include <CLI/CLI.hpp>
#include <algorithm>
#include <array>
#include <cstddef>
#include <cstdint>
#include <cstdio>
#include <expected>
#include <filesystem>
#include <functional>
#include <memory>
#include <span>
#include <string>
#include <string_view>
#include <system_error>
#include <utility>
#include <vector>

#include "base/clock.h"
#include "base/histogram.h"
#include "base/leadership.h"
#include "base/limits.h"
#include "base/status.h"
#include "base/strong_id.h"
#include "base/threads/event_ring.h"
#include "base/threads/ingress_ring.h"
#include "base/threads/thread_kind.h"
#include "base/time_units.h"
#include "bench/common/bench_callback.h"
#include "client/command_builder.h"
#include "client/wire.h"
#include "engine/matching_engine.h"
#include "gateway/ingress_adapter.h"
#include "lockstep_sbe/ExecutionReport.h"
#include "lockstep_sbe/Reject.h"
#include "node/config/exchange_config.h"
#include "node/dev/exchange_dev.h"
#include "node/recovery/node_heal.h"
#include "protocol/entry.h"
#include "sequencer/aeron/aeron_echo.h"
#include "sequencer/aeron/aeron_sequencer.h"
#include "sequencer/batcher.h"
#include "sequencer/engine_thread.h"
#include "sequencer/sequencer_thread.h"
#include "sequencer/state_machine_driver.h"
#include "testing/launch/local_cluster.h"

namespace lockstep {
namespace {

constexpr std::uint32_t kMemberSymbol = 1;  // BTCUSDT, created by --dev
constexpr std::uint64_t kAccount = 1;       // the --dev maker account
constexpr const char* kOrderName = "load";
constexpr std::uint64_t kMemberWarmUpOrders = 400'000;
constexpr std::int64_t kTimeoutMs = 120'000;
constexpr int kSpinIterations = 30;
constexpr long kMaxPauseNs = 100'000;

NewOrderFields LoadOrder() {
  return {.symbol = kMemberSymbol,
          .side = sbe::Side::BUY,
          .price_ticks = 100'000,  // 1,000.00: far below any market
          .quantity_lots = 1'000,
          .client_order_id = kOrderName};
}

// A node without gateways, router or history. The caller's thread stands in for the gateway and
// reads every event.
class EngineMember {
 public:
  explicit EngineMember(const ExchangeConfig& config)
      : config_(config),
        engine_(config.engine, events_),
        driver_(engine_, events_, clock_,
                {.node = Node(config), .boot_id = boot_id_, .leadership = &leadership_}),
        sequencer_(HealingAeronOptions(config, clock_), leadership_,
                   [this] { driver_.OnIngressClosed(); }),
        batcher_({.origin_node = Node(config),
                  .boot_id = boot_id_,
                  .batch_limit_bytes = config.aeron.mtu - kAeronHeaderBytes,
                  .tick_interval_ns = config.tick_interval_ns,
                  .lease_ns = config.aeron.timeouts.heartbeat_timeout_ns,
                  .leadership = &leadership_},
                 commands_, sequencer_, driver_, clock_),
        sequencer_thread_({.kind = ThreadKind::kUrgent,
                           .core = config.aeron.cores.consensus,
                           .idle_ns = config.aeron.idle_ns},
                          batcher_, sequencer_, commands_, clock_),
        engine_thread_(
            config.engine_thread, sequencer_, driver_, queries_, [](std::span<const std::byte>) {},
            clock_) {
    sequencer_.SetSequencerWaker(commands_.waker());
  }

  Status Run(const MemberLoad& load) {
    // Same thread kind as a gateway: threads that yield to each other need equal scheduling.
    ConfigureThread("gateway", ThreadKind::kLowLatency);
    if (Status status = sequencer_.Recover(driver_); !status.ok()) {
      return status;
    }
    engine_thread_.Start();
    sequencer_thread_.Start();
    while (engine_.PrefaultMemory()) {  // a real node does this soon after startup
    }
    while (leadership_.ingress_epoch() == Leadership::kNoIngressEpoch) {
      PollEvents();
      const timespec pause = {0, 1'000'000};
      nanosleep(&pause, nullptr);
    }
    const auto submitted = SubmitDevCommands(
        [this](std::span<const std::byte> command) { return commands_.TryWrite(command); });
    if (!submitted) {
      return submitted.error();
    }
    while (driver_.commands_applied() < *submitted) {
      Idle();
    }
    Flood(kMemberWarmUpOrders, load.in_flight);
    AtRate(load.rate, load.seconds);
    const std::int64_t start_ns = clock_.MonotonicNs();
    Flood(load.orders, load.in_flight);
    const double seconds = static_cast<double>(clock_.MonotonicNs() - start_ns) / 1e9;
    if (rejects_ > 0) {
      return {StatusCode::kIoError, std::to_string(rejects_) + " orders were rejected"};
    }
    fmt::print("figures p50_ns={} p99_ns={} orders_per_second={:.0f}\n",
               round_trip_ns_.Percentile(50), round_trip_ns_.Percentile(99),
               static_cast<double>(load.orders) / seconds);
    std::fflush(stdout);
    for (;;) {
      Idle();
    }
  }

 private:
  static std::uint16_t Node(const ExchangeConfig& config) {
    return static_cast<std::uint16_t>(config.member + 1);
  }

  // Idles like the bare echo client: yields with one member, and backs off with growing sleeps with
  // more, because there are then more threads than cores.
  void Idle() {
    if (PollEvents() != 0) {
      idle_iterations_ = 0;
      return;
    }
    ++idle_iterations_;
    if (config_.members.size() == 1 || idle_iterations_ < kSpinIterations) {
      sched_yield();
      return;
    }
    const timespec pause = {0,
                            std::min(kMaxPauseNs, 1'000L << (idle_iterations_ - kSpinIterations))};
    idle_iterations_ = std::min(idle_iterations_, kSpinIterations + 7);
    nanosleep(&pause, nullptr);
  }

  std::size_t PollEvents() {
    return reader_.Poll(
        [this](std::span<const std::byte> message) {
          if (auto report = As<sbe::ExecutionReport>(message)) {
            RecordResponse(report->reply().requestIdLow());
          } else if (auto reject = As<sbe::Reject>(message)) {
            ++rejects_;
            RecordResponse(reject->reply().requestIdLow());
          }
        },
        SIZE_MAX);
  }

  void RecordResponse(std::uint64_t request) {
    if (request != answered_ + 1) {
      return;  // an event from the creation of the market
    }
    if (answered_ - first_intended_ < intended_ns_.size()) {
      round_trip_ns_.Record(clock_.MonotonicNs() - intended_ns_[answered_ - first_intended_]);
    }
    ++answered_;
  }

  void SendOne() {
    const auto command = sent_ % 2 == 0
                             ? builder_.NewOrder(LoadOrder())
                             : builder_.CancelOrder(kMemberSymbol, {.client_order_id = kOrderName});
    std::array<std::byte, limits::kMaxCommandBytes> copy;
    std::ranges::copy(command, copy.begin());
    while (!ingress_.SubmitCommand(std::span(copy).first(command.size()),
                                   {.session = SessionId(1), .account = AccountId(kAccount)},
                                   clock_.WallNs())) {
      Idle();
    }
    ++sent_;
  }

  void WakeSequencer() {
    if (wake_) {
      std::exchange(wake_, nullptr)();
    }
  }

  void AtRate(double rate, double seconds) {
    const auto count = static_cast<std::size_t>(rate * seconds);
    const double gap_ns = static_cast<double>(kNsPerSecond) / rate;
    first_intended_ = answered_;
    intended_ns_.clear();
    intended_ns_.reserve(count);
    const std::int64_t start_ns = clock_.MonotonicNs();
    while (answered_ < first_intended_ + count) {
      const std::int64_t due_ns =
          start_ns + static_cast<std::int64_t>(gap_ns * static_cast<double>(intended_ns_.size()));
      if (intended_ns_.size() < count && clock_.MonotonicNs() >= due_ns) {
        intended_ns_.push_back(due_ns);
        SendOne();
        WakeSequencer();
      } else {
        Idle();
      }
    }
  }

  void Flood(std::uint64_t orders, std::size_t in_flight) {
    const std::uint64_t end = answered_ + orders;
    while (answered_ < end) {
      const std::uint64_t until = std::min(end, answered_ + in_flight);
      while (sent_ < until) {
        SendOne();
      }
      WakeSequencer();
      Idle();
    }
  }

  const ExchangeConfig& config_;
  SystemClock clock_;
  const std::uint64_t boot_id_ = static_cast<std::uint64_t>(clock_.WallNs());
  Leadership leadership_;
  EventRing events_{config_.event_ring_bytes, config_.event_stall_limit_ns, [] {}};
  EventRing::Reader& reader_{events_.Attach()};
  IngressRing commands_{config_.ingress_ring_bytes};
  IngressRing queries_{config_.query_ring_bytes};
  MatchingEngine engine_;
  StateMachineDriver driver_;
  AeronSequencer sequencer_;
  Batcher batcher_;
  SequencerThread sequencer_thread_;
  EngineThread engine_thread_;

  // Wakes the sequencer once all pending commands are written, as a gateway does.
  IngressAdapter ingress_{commands_, queries_, NodeId(Node(config_)),
                          [this](std::function<void()> wake) { wake_ = std::move(wake); }};
  std::function<void()> wake_;
  int idle_iterations_ = 0;
  CommandBuilder builder_;
  std::uint64_t sent_ = 0;
  std::uint64_t answered_ = 0;  // responses arrive in request order
  std::uint64_t rejects_ = 0;
  std::uint64_t first_intended_ = 0;
  std::vector<std::int64_t> intended_ns_;
  Histogram round_trip_ns_;
};

struct MemberArguments {
  std::string config_path;
  bool echo = false;
  bool yields = false;
  MemberLoad load;
};

Status RunMember(const MemberArguments& arguments) {
  ExchangeConfig config;
  if (Status status = ReadConfigFile(arguments.config_path, config); !status.ok()) {
    return status;
  }
  const MemberLoad& load = arguments.load;
  if (!arguments.echo) {
    auto member = std::make_unique<EngineMember>(config);
    return member->Run(load);
  }
  const SystemClock clock;
  std::error_code ignored;
  std::filesystem::create_directories(config.data_directory, ignored);
  CommandBuilder builder;
  const std::size_t bytes = kCommandPrefixBytes + builder.NewOrder(LoadOrder()).size();
  return RunAeronEcho(HealingAeronOptions(config, clock),
                      {.command_bytes = (bytes + 7) & ~std::size_t{7},
                       .rate = load.rate,
                       .seconds = load.seconds,
                       .orders = load.orders,
                       .in_flight = load.in_flight,
                       .yields = arguments.yields});
}

// The number after `key=` in the line.
double ParseFigure(std::string_view line, const std::string& key) {
  const std::size_t at = line.find(key + "=");
  return at == std::string_view::npos ? 0
                                      : std::stod(std::string(line.substr(at + key.size() + 1)));
}

}  // namespace

Result<MemberFigures> MeasureMembers(MemberKind kind, int members, const std::string& directory,
                                     const std::string& cluster_settings, const MemberLoad& load) {
  std::error_code error;
  std::vector<std::string> command = {"bench",
                                      "cluster-member",
                                      fmt::format("--rate={:.0f}", load.rate),
                                      fmt::format("--seconds={:.0f}", load.seconds),
                                      fmt::format("--orders={}", load.orders),
                                      fmt::format("--in-flight={}", load.in_flight)};
  if (kind == MemberKind::kEcho) {
    command.emplace_back("--echo");
    if (members == 1) {
      command.emplace_back("--yields");
    }
  }
  LOCKSTEP_ASSIGN_OR_RETURN(
      auto cluster,
      LocalCluster::Make({.executable = std::filesystem::read_symlink("/proc/self/exe", error),
                          .directory = directory,
                          .members = members,
                          .cluster_settings = cluster_settings,
                          .more_settings = {},
                          .command = command}));
  for (int member = 0; member < members; ++member) {
    if (Status started = cluster->Start(member); !started.ok()) {
      return std::unexpected(started);
    }
  }
  LOCKSTEP_ASSIGN_OR_RETURN(const auto figures, cluster->AwaitLine("figures ", kTimeoutMs));
  return MemberFigures{.p50_us = ParseFigure(figures, "p50_ns") / 1'000,
                       .p99_us = ParseFigure(figures, "p99_ns") / 1'000,
                       .orders_per_second = ParseFigure(figures, "orders_per_second")};
}

void AddClusterMember(CLI::App& bench, int& exit_code) {
  CLI::App& member = *bench.add_subcommand("cluster-member", "");
  member.group("");  // only `bench cluster` starts it, so hide it
  auto arguments = std::make_shared<MemberArguments>();
  member.add_option("--config", arguments->config_path)->required();
  member.add_flag("--echo", arguments->echo);
  member.add_flag("--yields", arguments->yields);
  member.add_option("--rate", arguments->load.rate);
  member.add_option("--seconds", arguments->load.seconds);
  member.add_option("--orders", arguments->load.orders);
  member.add_option("--in-flight", arguments->load.in_flight);
  SetBenchCallback(member, exit_code, [arguments] { return RunMember(*arguments); });
}

}  // namespace lockstep
