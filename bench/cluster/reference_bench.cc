#include "bench/cluster/reference_bench.h"

#include <fmt/format.h>
#include <unistd.h>

#include <CLI/CLI.hpp>
#include <algorithm>
#include <cstddef>
#include <cstdint>
#include <cstdio>
#include <filesystem>
#include <functional>
#include <map>
#include <memory>
#include <string>
#include <system_error>
#include <vector>

#include "base/clock.h"
#include "base/time_units.h"
#include "bench/cluster/cluster_member.h"
#include "bench/cluster/reference_load.h"
#include "bench/cluster/reference_readers.h"
#include "bench/common/bench_callback.h"
#include "bench/common/bench_cluster.h"
#include "bench/common/cpu_time.h"

namespace lockstep {
namespace {

// From deploy/node.toml.
constexpr const char* kShippedCustomers =
    "[customers]\norders_per_10_seconds = 5000\norders_per_day = 5000000\n"
    "messages_per_second = 1000\noverhead_per_second = 500\nsessions = 64\nunread_mib = 96\n"
    "disk_reserve_mib = 1024\n";

// The echo's syncs can delay its heartbeats, and its client does not survive an election.
constexpr const char* kEchoTimeout = "heartbeat_timeout_ms = 1000\n";

struct ReferenceArguments {
  std::string program;
  std::string directory = std::filesystem::temp_directory_path().string();
  int members = 3;
  std::size_t accounts = ReferenceLoad::kAccounts;
  double rate = 5'000;
  double seconds = 20;
  double flood_seconds = 100;  // long enough for history's compaction to begin
  int snapshot_seconds = 600;
  bool is_sequenced = true;
  bool has_readers = true;
  bool has_echo = true;
  bool sets_limits = true;
};

void PrintCpu(const char* where, const std::map<std::string, double>& used, double commands) {
  fmt::print("  CPU us per command {}: all {:.2f}", where, SumOf(used) * 1e6 / commands);
  for (const auto& [thread, seconds] : used) {
    if (seconds >= SumOf(used) / 100) {
      fmt::print(", {} {:.2f}", thread, seconds * 1e6 / commands);
    }
  }
  fmt::print("\n");
}

class ReferenceBench {
 public:
  explicit ReferenceBench(const ReferenceArguments& arguments)
      : arguments_(arguments), load_(arguments.accounts, arguments.is_sequenced) {}
  ~ReferenceBench() {
    cluster_.reset();
    std::error_code ignored;
    std::filesystem::remove_all(directory_, ignored);
  }
  ReferenceBench(const ReferenceBench&) = delete;
  ReferenceBench& operator=(const ReferenceBench&) = delete;

  Status Run() {
    if (const Status status = MeasureExchange(); !status.ok()) {
      return {status.code(), status.message() + "\n" + (cluster_ ? cluster_->Tail() : "")};
    }
    cluster_.reset();
    if (arguments_.has_echo) {
      LOCKSTEP_ASSIGN_OR_RETURN(
          const auto echo,
          MeasureMembers(
              MemberKind::kEcho, arguments_.members, directory_ + "/echo",
              std::string(kShippedClusterSettings) + kEchoTimeout,
              {.rate = arguments_.rate / ReferenceLoad::kBurstCommands, .orders = 500'000}));
      fmt::print("bare echo: {:.0f} messages/s; steady round trip in us: p50 {:.0f}, p99 {:.0f}\n",
                 echo.orders_per_second, echo.p50_us, echo.p99_us);
    }
    return Status::Ok();
  }

 private:
  Status MeasureExchange() {
    LOCKSTEP_RETURN_IF_ERROR(load_.CreateKeys(directory_ + "/keys"));
    std::string settings =
        fmt::format("[snapshot]\ninterval_seconds = {}\n", arguments_.snapshot_seconds);
    if (arguments_.sets_limits) {
      settings += fmt::format("[limits]\n{}{}", ReferenceLoad::kLimits, kShippedCustomers);
    }
    KeysFile keys;
    LOCKSTEP_RETURN_IF_ERROR(StartBenchCluster({.program = arguments_.program,
                                                .directory = directory_,
                                                .members = arguments_.members,
                                                .cluster_settings = kShippedClusterSettings,
                                                .more_settings = settings},
                                               cluster_, keys));
    LOCKSTEP_RETURN_IF_ERROR(AwaitOnAllNodes(*cluster_, "lockstep_rules", 1));
    LOCKSTEP_ASSIGN_OR_RETURN(const int leader, cluster_->AwaitLeader());
    LOCKSTEP_RETURN_IF_ERROR(load_.OpenMarket(cluster_->sbe_address(leader), keys.admin));
    LOCKSTEP_RETURN_IF_ERROR(
        Measure("warm-up", 1, [this](std::int64_t) { return load_.FillBooks(); }));
    LOCKSTEP_RETURN_IF_ERROR(Measure("steady", arguments_.seconds, [this](std::int64_t end_ns) {
      return load_.RunAt(arguments_.rate, std::max(0.0, -SecondsSince(end_ns)));
    }));
    return Measure("flood", arguments_.flood_seconds,
                   [this](std::int64_t end_ns) { return load_.Flood(end_ns); });
  }

  // A phase lasts until every node's history has stored it, and includes any elections.
  Status Measure(const char* phase, double seconds,
                 const std::function<Status(std::int64_t end_ns)>& run) {
    constexpr int kMaxInterruptions = 20;
    if (seconds == 0) {
      return Status::Ok();
    }
    Status status = Connect();
    ReferenceReaders readers(ReadAddresses(), ReferenceLoad::SymbolNames());
    const int leader = cluster_->Leader().value_or(0);
    const auto cpu_before = CpuSeconds();
    const auto leader_before = CpuSecondsByThread(cluster_->pid(leader));
    const std::size_t first_line = cluster_->LineCount();
    const std::int64_t start_ns = clock_.MonotonicNs();
    const std::int64_t end_ns = start_ns + static_cast<std::int64_t>(seconds * 1e9);
    for (int interruptions = 0;; ++interruptions) {
      status = status.ok() ? run(end_ns) : status;
      if (status.ok() || interruptions == kMaxInterruptions) {
        break;
      }
      fmt::print(stderr, "interrupted: {}\n", status.message());
      SleepNs(100 * kNsPerMs);
      status = Connect();
    }
    LOCKSTEP_RETURN_IF_ERROR(status);
    LOCKSTEP_ASSIGN_OR_RETURN(const double end, CommittedPosition(*cluster_));
    LOCKSTEP_RETURN_IF_ERROR(AwaitOnAllNodes(*cluster_, "lockstep_history_stored_position", end));

    const ReferenceLoad::Tally tally = load_.TakeTally();
    const auto commands = static_cast<double>(tally.accepted);
    fmt::print(
        "{}: {:.0f} commands/s until stored; {} accepted, {} rejected, {} leader change(s)\n",
        phase, commands / SecondsSince(start_ns), tally.accepted, tally.rejected,
        CountLeaderChanges(*cluster_, first_line));
    fmt::print("  round trip of ten commands in us: p50 {}, p99 {}, max {}\n",
               tally.round_trip_ns.Percentile(50) / kNsPerUs,
               tally.round_trip_ns.Percentile(99) / kNsPerUs, tally.round_trip_ns.Max() / kNsPerUs);
    PrintCpu("and node", UsedBetween(cpu_before, CpuSeconds()), commands * cluster_->size());
    PrintCpu("on the first leader",
             UsedBetween(leader_before, CpuSecondsByThread(cluster_->pid(leader))), commands);
    if (const ReferenceReaders::Tally read = readers.Stop(); arguments_.has_readers) {
      fmt::print(
          "  readers: {} queries, in us: p50 {}, p99 {}; {} stream messages; {} failure(s)\n",
          read.query_ns.count(), read.query_ns.Percentile(50) / kNsPerUs,
          read.query_ns.Percentile(99) / kNsPerUs, read.stream_messages, read.failures);
    }
    std::fflush(stdout);
    return Status::Ok();
  }

  [[nodiscard]] std::vector<std::string> ReadAddresses() const {
    std::vector<std::string> addresses;
    for (int member = 0; arguments_.has_readers && member < cluster_->size(); ++member) {
      addresses.push_back(cluster_->http_address(member));
    }
    return addresses;
  }

  Status Connect() {
    LOCKSTEP_ASSIGN_OR_RETURN(const int leader, cluster_->AwaitLeader());
    return load_.Connect(cluster_->sbe_address(leader));
  }

  // By thread, over all nodes. RocksDB's threads count as history's.
  [[nodiscard]] std::map<std::string, double> CpuSeconds() const {
    std::map<std::string, double> all;
    for (int member = 0; member < cluster_->size(); ++member) {
      for (const auto& [thread, seconds] : CpuSecondsByThread(cluster_->pid(member))) {
        all[thread.starts_with("rocksdb") ? "history" : thread] += seconds;
      }
    }
    return all;
  }

  [[nodiscard]] double SecondsSince(std::int64_t start_ns) const {
    return static_cast<double>(clock_.MonotonicNs() - start_ns) / 1e9;
  }

  const ReferenceArguments& arguments_;
  const std::string directory_ =
      fmt::format("{}/lockstep-reference-{}", arguments_.directory, getpid());
  SystemClock clock_;
  std::unique_ptr<LocalCluster> cluster_;
  ReferenceLoad load_;
};

}  // namespace

void AddReferenceBench(CLI::App& bench, int& exit_code) {
  CLI::App& command = *bench.add_subcommand(
      "reference", "A cluster with the shipped settings, under many accounts that mostly cancel");
  auto arguments = std::make_shared<ReferenceArguments>();
  command.option_defaults()->always_capture_default();
  AddProgramOption(command, arguments->program);
  command.add_option("--members", arguments->members, "Number of nodes")
      ->check(CLI::IsMember({1, 3, 5}));
  command.add_option("--accounts", arguments->accounts, "Number of accounts")
      ->check(CLI::Range(std::size_t{1}, ReferenceLoad::kAccounts));
  command.add_option("--rate", arguments->rate, "Commands per second of the steady load")
      ->check(CLI::PositiveNumber);
  command.add_option("--seconds", arguments->seconds, "Duration of the steady load; 0 skips it")
      ->check(CLI::Range(0.0, 1e6));
  command
      .add_option("--flood-seconds", arguments->flood_seconds, "Duration of the flood; 0 skips it")
      ->check(CLI::Range(0.0, 1e6));
  command
      .add_option("--snapshot-seconds", arguments->snapshot_seconds,
                  "Longest time between snapshots")
      ->check(CLI::PositiveNumber);
  command.add_flag("--sequenced,!--no-sequenced", arguments->is_sequenced,
                   "Number the requests, as the SDK does. Otherwise they fill the request table");
  command.add_flag("--readers,!--no-readers", arguments->has_readers,
                   "Query trades and subscribe to market data on every node");
  command.add_flag("--echo,!--no-echo", arguments->has_echo, "Also measure a bare Aeron Cluster");
  command.add_flag("--limits,!--no-limits", arguments->sets_limits,
                   "Set the limits of customers and connections, which release 0.3 lacks");
  command.add_option("--dir", arguments->directory, "Directory for the nodes' data");
  SetBenchCallback(command, exit_code, [arguments] { return ReferenceBench(*arguments).Run(); });
}

}  // namespace lockstep
