#include "bench/gateway/fix_bench.h"

#include <fmt/format.h>
#include <signal.h>
#include <sys/prctl.h>

#include <CLI/CLI.hpp>
#include <algorithm>
#include <array>
#include <cstddef>
#include <cstdint>
#include <cstdio>
#include <filesystem>
#include <functional>
#include <map>
#include <memory>
#include <string>
#include <utility>
#include <vector>

#include "base/clock.h"
#include "base/histogram.h"
#include "base/os/posix_file.h"
#include "base/os/program_folder.h"
#include "base/status.h"
#include "base/strings.h"
#include "base/time_units.h"
#include "bench/common/bench_callback.h"
#include "bench/common/bench_cluster.h"
#include "bench/common/cpu_time.h"
#include "bench/common/open_loop.h"
#include "bench/common/scratch.h"
#include "bench/common/window_load.h"
#include "bench/failover/failover_load.h"
#include "bench/gateway/fix_load.h"
#include "bench/gateway/fix_order_cost.h"
#include "client/credentials.h"
#include "client/sbe_client.h"
#include "testing/launch/local_cluster.h"
#include "testing/launch/local_exchange.h"

namespace lockstep {
namespace {

struct FixBenchArguments {
  std::vector<std::string> parts = {"cpu", "latency", "rate", "failover"};
  std::string directory;
  std::string quickfix;
  std::string dictionary;
  std::vector<std::string> codec_peers;
  int rounds = 5;
  int nodes_per_attempt = 3;
  std::uint64_t orders = 100'000;
  double seconds = 3;
  double warm_up_seconds = 10;
};

// One measure, with a value of each contender from each round.
class FixComparison {
 public:
  static constexpr const char* kOurs = "FIX";

  explicit FixComparison(const char* title) : title_(title) {}

  void Add(const std::string& contender, double value) { values_[contender].push_back(value); }

  void Print() const {
    const std::vector<double>& ours = values_.at(kOurs);
    fmt::print("{}\n  {:<10}{}\n", title_, kOurs, Spread(ours, 0));
    for (const auto& [contender, values] : values_) {
      if (contender != kOurs) {
        std::vector<double> ratios(ours.size());
        std::ranges::transform(ours, values, ratios.begin(), std::divides());
        fmt::print("  {0:<10}{1:<32}FIX / {0}: {2}\n", contender, Spread(values, 0),
                   Spread(ratios, 2));
      }
    }
    std::fflush(stdout);
  }

 private:
  static std::string Spread(std::vector<double> values, int decimals) {
    std::ranges::sort(values);
    const double median = (values[values.size() / 2] + values[(values.size() - 1) / 2]) / 2;
    return fmt::format("{1:.{0}f} ({2:.{0}f} to {3:.{0}f})", decimals, median, values.front(),
                       values.back());
  }

  const char* title_;
  std::map<std::string, std::vector<double>> values_;
};

class FixBench {
 public:
  explicit FixBench(const FixBenchArguments& arguments)
      : arguments_(arguments), scratch_(arguments.directory, "fix") {}

  Status Run() {
    prctl(PR_SET_TIMERSLACK, 1);  // otherwise the kernel may wake this thread up to 50 µs late
    LOCKSTEP_RETURN_IF_ERROR(MakeDirectories(scratch_.path()));
    fmt::print("median (min to max) of {} rounds\n", arguments_.rounds);
    const auto wants = [&](const std::string& part) {
      return std::ranges::count(arguments_.parts, part) > 0;
    };
    LOCKSTEP_RETURN_IF_ERROR(wants("cpu") ? CompareCpu() : Status::Ok());
    LOCKSTEP_RETURN_IF_ERROR(wants("latency") || wants("rate") ? StartServers() : Status::Ok());
    LOCKSTEP_RETURN_IF_ERROR(wants("latency") ? CompareLatency() : Status::Ok());
    LOCKSTEP_RETURN_IF_ERROR(wants("rate") ? CompareRates() : Status::Ok());
    servers_.clear();
    return wants("failover") ? CompareFailover() : Status::Ok();
  }

 private:
  static constexpr std::uint32_t kSymbolId = 1;  // BTCUSDT, created by --dev
  static constexpr std::size_t kInFlight = 1'024;
  static constexpr double kSteadyRate = 1'000;
  static constexpr std::int64_t kRetryNs = 50 * kNsPerMs;

  struct Server {
    std::string name;
    std::unique_ptr<LocalExchange> process;
    std::unique_ptr<FixLoad> load;
  };

  Status CompareCpu() {
    FixComparison cpu("CPU to read and check an order and write its report, ns");
    std::map<std::string, std::string> peers;
    if (!arguments_.quickfix.empty()) {
      peers["QuickFIX"] = arguments_.quickfix;
    }
    for (const std::string& path : arguments_.codec_peers) {
      peers[std::filesystem::path(path).filename()] = path;
    }
    for (int round = 0; round < arguments_.rounds; ++round) {
      for (const auto& [name, path] : peers) {
        LOCKSTEP_ASSIGN_OR_RETURN(
            const auto peer,
            LocalExchange::Launch(path, {"cpu", arguments_.dictionary, SampleFixOrder(),
                                         std::to_string(arguments_.orders)}));
        cpu.Add(name, LeadingNumber<double>(SplitAt(peer->ready_line(), '=').back()));
      }
      LOCKSTEP_ASSIGN_OR_RETURN(const auto ours, MeasureFixOrderCost(arguments_.orders));
      cpu.Add(FixComparison::kOurs, ours);
    }
    cpu.Print();
    return Status::Ok();
  }

  Status StartServers() {
    auto exchange = LocalExchange::Start(BesideProgram("lockstep"), scratch_.path() + "/data",
                                         {"--fix-orders", "127.0.0.1:0"});
    if (!exchange) {
      return exchange.error();
    }
    LOCKSTEP_ASSIGN_OR_RETURN(keys_, ReadKeysFile((*exchange)->keys_path()));
    SleepNs(static_cast<std::int64_t>(arguments_.warm_up_seconds * kNsPerSecond));
    LOCKSTEP_RETURN_IF_ERROR(AddServer(FixComparison::kOurs, std::move(exchange)));
    if (arguments_.quickfix.empty()) {
      return Status::Ok();
    }
    return AddServer("QuickFIX",
                     LocalExchange::Launch(arguments_.quickfix, {"serve", arguments_.dictionary,
                                                                 scratch_.path() + "/store"}));
  }

  Status AddServer(const char* name, Result<std::unique_ptr<LocalExchange>> process) {
    if (!process) {
      return process.error();
    }
    servers_.push_back({name, std::move(*process), std::make_unique<FixLoad>(keys_.maker)});
    LOCKSTEP_RETURN_IF_ERROR(servers_.back().load->LogOn(servers_.back().process->ready_line()));
    return servers_.back().load->RunInWindow(kInFlight, kInFlight);
  }

  // The binary port uses another account, which does not pay for the durable session.
  Result<std::unique_ptr<SbeClient>> ConnectBinary() const {
    return SbeClient::ConnectAs(servers_.front().process->sbe_address(), keys_.taker);
  }

  // QuickFIX does not sync its store, so its round trips are not comparable.
  Status CompareLatency() {
    FixComparison p50("round trip at 1,000 orders/s, p50, µs");
    FixComparison p99("round trip at 1,000 orders/s, p99, µs");
    // The disk's speed drifts, so a round alternates between the ports in short turns.
    constexpr std::uint64_t kTurnOrders = 100;
    for (int round = 0; round < arguments_.rounds; ++round) {
      std::map<std::string, Histogram> trips_ns;
      for (std::uint64_t sent = 0; static_cast<double>(sent) < arguments_.seconds * kSteadyRate;
           sent += kTurnOrders) {
        LOCKSTEP_ASSIGN_OR_RETURN(const auto client, ConnectBinary());
        const auto binary =
            RunOpenLoop(*client, kSymbolId, kSteadyRate, (kTurnOrders + 0.5) / kSteadyRate);
        const auto ours = servers_.front().load->RunAtRate(kTurnOrders, kSteadyRate);
        if (!binary || !ours) {
          return binary ? ours.error() : binary.error();
        }
        LOCKSTEP_RETURN_IF_ERROR(CheckNoRejects(binary->rejects));
        trips_ns["SBE"].Merge(binary->round_trip_ns);
        trips_ns[FixComparison::kOurs].Merge(*ours);
      }
      for (const auto& [name, histogram] : trips_ns) {
        p50.Add(name, static_cast<double>(histogram.Percentile(50)) / kNsPerUs);
        p99.Add(name, static_cast<double>(histogram.Percentile(99)) / kNsPerUs);
      }
    }
    p50.Print();
    p99.Print();
    return Status::Ok();
  }

  Status CompareRates() {
    FixComparison rate("orders a second, one session");
    FixComparison resend("resent reports a second");
    const std::uint64_t orders = arguments_.orders / 2 * 2;  // each order with its cancel
    const auto per_second = [&](std::int64_t start_ns) {
      return static_cast<double>(orders) * kNsPerSecond /
             static_cast<double>(clock_.MonotonicNs() - start_ns);
    };
    for (int round = 0; round < arguments_.rounds; ++round) {
      AwaitIdleExchange();
      LOCKSTEP_ASSIGN_OR_RETURN(const auto client, ConnectBinary());
      const auto binary = RunWindow(std::array{client.get()}, kSymbolId, orders, kInFlight);
      LOCKSTEP_RETURN_IF_ERROR(binary ? CheckNoRejects(binary->rejected) : binary.error());
      rate.Add("SBE", binary->PerSecond());
      for (const Server& server : servers_) {
        std::int64_t start_ns = AwaitIdleExchange();
        LOCKSTEP_RETURN_IF_ERROR(server.load->RunInWindow(orders, kInFlight));
        rate.Add(server.name, per_second(start_ns));
        start_ns = AwaitIdleExchange();
        LOCKSTEP_RETURN_IF_ERROR(server.load->Resend());
        resend.Add(server.name, per_second(start_ns));
      }
    }
    rate.Print();
    resend.Print();
    return Status::Ok();
  }

  // Both clients see the same kills.
  Status CompareFailover() {
    FixComparison outage("leader killed, to the first report, ms");
    std::unique_ptr<LocalCluster> cluster;
    LOCKSTEP_RETURN_IF_ERROR(
        StartBenchCluster({.directory = scratch_.path() + "/cluster",
                           .more_settings = "[fix]\norders = \"127.0.0.1:0\"\n"},
                          cluster, keys_));
    FailoverLoad binary(cluster->sbe_addresses(), keys_.taker, kSteadyRate);
    LOCKSTEP_RETURN_IF_ERROR(Retry([&] { return binary.answered() > 0; }));
    FixLoad ours(keys_.maker);
    int member = 0;
    const auto log_on = [&] {
      for (int tried = 0; tried < arguments_.nodes_per_attempt; ++tried) {
        member = (member + 1) % cluster->size();
        if (ours.LogOn(LastReadyLine(*cluster, member)).ok()) {
          return true;
        }
      }
      return false;
    };
    LOCKSTEP_RETURN_IF_ERROR(Retry(log_on));
    for (int round = 0; round < arguments_.rounds; ++round) {
      SleepNs(2 * kNsPerSecond);
      // A busy machine may have elected another leader meanwhile.
      while (!ours.Receive().ok()) {
        LOCKSTEP_RETURN_IF_ERROR(Retry(log_on));
      }
      const int leader = member;
      const std::int64_t killed_ns = clock_.MonotonicNs();
      kill(cluster->pid(leader), SIGKILL);
      binary.Arm();
      LOCKSTEP_RETURN_IF_ERROR(Retry([&] { return !ours.Receive().ok(); }, kNsPerMs));
      LOCKSTEP_RETURN_IF_ERROR(Retry(log_on));
      LOCKSTEP_RETURN_IF_ERROR(ours.RunInWindow(1, 1));
      outage.Add(FixComparison::kOurs,
                 static_cast<double>(clock_.MonotonicNs() - killed_ns) / kNsPerMs);
      LOCKSTEP_RETURN_IF_ERROR(Retry([&] { return binary.first_response_ns() != 0; }));
      outage.Add("SBE", static_cast<double>(binary.first_response_ns() - killed_ns) / kNsPerMs);
      cluster->Kill(leader);
      LOCKSTEP_RETURN_IF_ERROR(cluster->StartAll());
    }
    outage.Print();
    return Status::Ok();
  }

  static std::string LastReadyLine(const LocalCluster& cluster, int member) {
    std::string last;
    for (const NodeLine& line : cluster.Lines()) {
      if (line.member == member && line.text.starts_with("ready")) {
        last = line.text;
      }
    }
    return last;
  }

  static Status CheckNoRejects(std::uint64_t rejects) {
    return rejects == 0 ? Status::Ok()
                        : Status(StatusCode::kIoError, "the binary port rejected orders");
  }

  Status Retry(const std::function<bool()>& attempt, std::int64_t pause_ns = kRetryNs) const {
    for (const std::int64_t start_ns = clock_.MonotonicNs(); !attempt(); SleepNs(pause_ns)) {
      if (clock_.MonotonicNs() - start_ns > kNsPerMinute) {
        return {StatusCode::kUnavailable, "no node responded within a minute"};
      }
    }
    return Status::Ok();
  }

  // Waits up to five seconds for history to store the previous run. Returns the time afterwards.
  std::int64_t AwaitIdleExchange() const {
    // History idles for 250 ms before it stores its last batch.
    constexpr std::int64_t kQuietNs = 350 * kNsPerMs;
    const auto used_seconds = [&] {
      return SumOf(CpuSecondsByThread(servers_.front().process->pid()));
    };
    for (int look = 0; look < 15; ++look) {
      const double before = used_seconds();
      SleepNs(kQuietNs);
      if (used_seconds() - before < 0.015) {
        break;
      }
    }
    return clock_.MonotonicNs();
  }

  const FixBenchArguments& arguments_;
  SystemClock clock_;
  Scratch scratch_;
  KeysFile keys_;
  std::vector<Server> servers_;  // the exchange is the first
};

}  // namespace

void AddFixBench(CLI::App& bench, int& exit_code) {
  CLI::App& command = *bench.add_subcommand(
      "fix", "A durable FIX session, beside the binary port and a QuickFIX acceptor");
  auto arguments = std::make_shared<FixBenchArguments>();
  command.option_defaults()->always_capture_default();
  command.add_option("--parts", arguments->parts, "What to measure; rate includes the resend")
      ->delimiter(',')
      ->check(CLI::IsMember(arguments->parts));
  command.add_option("--dir", arguments->directory,
                     "Directory for the servers' data; default: the system's temporary directory");
  command
      .add_option("--dictionary", arguments->dictionary,
                  "The dictionary that QuickFIX validates with")
      ->check(CLI::ExistingFile);
  command
      .add_option("--quickfix", arguments->quickfix,
                  "The program built from bench/peers/quickfix_acceptor.cpp")
      ->check(CLI::ExistingFile)
      ->needs("--dictionary");
  command
      .add_option("--codec-peer", arguments->codec_peers,
                  "Another program with that acceptor's cpu mode")
      ->check(CLI::ExistingFile);
  command.add_option("--rounds", arguments->rounds, "Repetitions of each measurement")
      ->check(CLI::PositiveNumber);
  command.add_option("--orders", arguments->orders, "Orders in a round of cpu and rate")
      ->check(CLI::Range(2, 100'000'000));
  command.add_option("--seconds", arguments->seconds, "Time for each port in a round of latency")
      ->check(CLI::PositiveNumber);
  command
      .add_option("--warm-up", arguments->warm_up_seconds,
                  "Seconds for the new exchange to prepare its memory and log")
      ->check(CLI::NonNegativeNumber);
  command
      .add_option("--nodes-per-attempt", arguments->nodes_per_attempt,
                  "Nodes that the FIX client tries every 50 ms in a failover")
      ->check(CLI::Range(1, 3));
  SetBenchCallback(command, exit_code, [arguments] { return FixBench(*arguments).Run(); });
}

}  // namespace lockstep
