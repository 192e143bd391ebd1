#include "bench/failover/failover_bench.h"

#include <fmt/format.h>
#include <signal.h>
#include <unistd.h>

#include <CLI/CLI.hpp>
#include <algorithm>
#include <cstddef>
#include <cstdint>
#include <cstdio>
#include <expected>
#include <filesystem>
#include <functional>
#include <memory>
#include <optional>
#include <string>
#include <system_error>
#include <vector>

#include "base/clock.h"
#include "base/status.h"
#include "base/time_units.h"
#include "bench/common/bench_callback.h"
#include "bench/common/bench_cluster.h"
#include "bench/failover/failover_load.h"
#include "bench/failover/failover_report.h"
#include "bench/failover/stall_probe.h"
#include "client/credentials.h"
#include "testing/launch/local_cluster.h"

namespace lockstep {
namespace {

constexpr int kMembers = 3;
constexpr std::int64_t kStallNs = 20 * kNsPerMs;
constexpr std::int64_t kTimeoutNs = 60'000 * kNsPerMs;

struct FailoverArguments {
  std::string program;
  std::string directory;
  int runs = 10;
  double rate = 1'000;
  int settle_ms = 2'000;
  bool freezes = false;
  bool file_sync = false;
  bool json = false;
};

class FailoverBench {
 public:
  explicit FailoverBench(const FailoverArguments& arguments) : arguments_(arguments) {}
  ~FailoverBench() {
    depth_.reset();
    load_.reset();
    cluster_.reset();
    if (!diverged_) {
      std::error_code ignored;
      std::filesystem::remove_all(directory_, ignored);
    }
  }
  FailoverBench(const FailoverBench&) = delete;
  FailoverBench& operator=(const FailoverBench&) = delete;

  Status Run() {
    if (Status status = Prepare(); !status.ok()) {
      return status;
    }
    for (int run = 0; run < arguments_.runs; ++run) {
      LOCKSTEP_ASSIGN_OR_RETURN(auto done, KillLeaderOnce());
      if (!arguments_.json) {
        std::fputs(RunLine(run, done).c_str(), stdout);
        std::fflush(stdout);
      }
      runs_.push_back(done);
      if (Status same = CheckNoDivergence(); !same.ok()) {
        return same;
      }
    }
    const FailoverSetting setting = {.rate = arguments_.rate,
                                     .answered = load_->answered(),
                                     .rejected = load_->rejected(),
                                     .unknown = load_->unknown()};
    std::fputs((arguments_.json ? ReportJson(setting, runs_) : ReportText(setting, runs_)).c_str(),
               stdout);
    return Status::Ok();
  }

 private:
  Status Prepare() {
    directory_ = arguments_.directory.empty() ? std::filesystem::temp_directory_path().string()
                                              : arguments_.directory;
    directory_ += "/lockstep-failover-" + std::to_string(getpid());
    if (Status started = StartBenchCluster(
            {.program = arguments_.program,
             .directory = directory_,
             .members = kMembers,
             .cluster_settings = arguments_.file_sync ? kShippedClusterSettings : ""},
            cluster_, keys_);
        !started.ok()) {
      return started;
    }
    load_ = std::make_unique<FailoverLoad>(cluster_->sbe_addresses(), keys_.maker, arguments_.rate);
    // The first leader creates the market; before that, subscriptions fail.
    return Await([&] { return load_->answered() > 0; }) ? Status::Ok()
                                                        : TimedOut("no order was executed");
  }

  static bool Await(const std::function<bool()>& condition) {
    const SystemClock clock;
    const std::int64_t deadline_ns = clock.MonotonicNs() + kTimeoutNs;
    while (!condition()) {
      if (clock.MonotonicNs() > deadline_ns) {
        return false;
      }
      SleepNs(kNsPerMs);
    }
    return true;
  }

  [[nodiscard]] Status TimedOut(const std::string& what) const {
    return {StatusCode::kUnavailable, what + "\n" + cluster_->Tail()};
  }

  // A diverged node heals itself, but its data directory holds the evidence, so keep it.
  Status CheckNoDivergence() {
    for (const NodeLine& line : cluster_->Lines(checked_lines_)) {
      ++checked_lines_;
      if (line.text.contains("ALARM: ")) {
        diverged_ = true;
        return {StatusCode::kCorruption, "node " + std::to_string(line.member) + ": " + line.text +
                                             "\nThe nodes' folders are kept in " + directory_};
      }
    }
    return Status::Ok();
  }

  // Runs the load undisturbed for a while, then kills the leader. Restarts the node before it
  // returns.
  Result<FailoverRun> KillLeaderOnce() {
    SleepNs(arguments_.settle_ms * kNsPerMs);
    const auto leader = cluster_->AwaitLeader();
    if (!leader) {
      return std::unexpected(leader.error());
    }
    const int observed = (*leader + 1 + static_cast<int>(runs_.size() % 2)) % kMembers;
    LOCKSTEP_ASSIGN_OR_RETURN(depth_,
                              DepthListener::Start(cluster_->sbe_address(observed), keys_.taker));
    const std::uint64_t before = load_->answered();
    if (!Await([&] {
          return load_->answered() > before + static_cast<std::uint64_t>(arguments_.rate / 2) &&
                 depth_->messages() > 0;
        })) {
      return std::unexpected(TimedOut("no order was acknowledged"));
    }
    if (cluster_->Leader() != leader.value()) {
      return KillLeaderOnce();  // a busy machine may elect another leader without a failure
    }
    const std::size_t first_line = cluster_->LineCount();
    const std::int64_t killed_ns = clock_.MonotonicNs();
    depth_->Arm();
    // A killed process that is blocked on disk I/O lingers until the write completes, but no longer
    // responds. So do not wait for it to exit.
    kill(cluster_->pid(*leader), arguments_.freezes ? SIGSTOP : SIGKILL);
    load_->Arm();
    if (!Await([&] { return load_->first_response_ns() != 0; })) {
      return std::unexpected(TimedOut("no node responded after the kill"));
    }
    // The gap in the observer's market data may end a little later.
    SleepNs(200 * kNsPerMs);
    const std::int64_t answered_ns = load_->first_response_ns();
    FailoverRun run = ParsePhases(cluster_->Lines(first_line), *leader, killed_ns);
    run.killed = *leader;
    run.observed = observed;
    run.answered_ns = answered_ns - killed_ns;
    run.market_data_gap_ns = depth_->longest_silence_ns();
    run.market_data_in_sequence = !depth_->has_gap();
    for (const auto& stall : probe_.Between(killed_ns, answered_ns)) {
      run.longest_stall_ns = std::max(run.longest_stall_ns, stall.to_ns - stall.from_ns);
    }
    depth_.reset();
    if (Status status = RestartNode(*leader); !status.ok()) {
      return std::unexpected(status);
    }
    return run;
  }

  // Restarts the killed node and waits until it follows a leader.
  Status RestartNode(int member) {
    cluster_->Kill(member);
    const std::size_t first_line = cluster_->LineCount();
    if (Status status = cluster_->Start(member); !status.ok()) {
      return status;
    }
    const bool back = Await([&] {
      return std::ranges::any_of(cluster_->Lines(first_line), [member](const NodeLine& line) {
        return line.member == member && line.text.contains(" leads at position ");
      });
    });
    // The node opens its ports once it has caught up.
    return back ? cluster_->AwaitReady(member) : TimedOut("the killed node did not return");
  }

  const FailoverArguments& arguments_;
  SystemClock clock_;
  StallProbe probe_{kStallNs};
  std::string directory_;
  std::unique_ptr<LocalCluster> cluster_;
  KeysFile keys_;
  std::unique_ptr<FailoverLoad> load_;
  std::unique_ptr<DepthListener> depth_;
  std::vector<FailoverRun> runs_;
  std::size_t checked_lines_ = 0;
  bool diverged_ = false;
};

}  // namespace

void AddFailoverBench(CLI::App& bench, int& exit_code) {
  CLI::App& failover = *bench.add_subcommand(
      "failover", "Outage of orders and market data when a cluster's leader is killed");
  auto arguments = std::make_shared<FailoverArguments>();
  failover.add_option("--runs", arguments->runs, "Number of kills")->capture_default_str();
  failover.add_option("--rate", arguments->rate, "Orders per second")->capture_default_str();
  failover
      .add_option("--settle-ms", arguments->settle_ms, "Time from a node's return to the next kill")
      ->capture_default_str();
  failover.add_option("--dir", arguments->directory,
                      "Directory for the nodes' data; default: the system's temporary directory");
  failover.add_flag(
      "--freeze", arguments->freezes,
      "Freeze the leader instead, so that it falls silent as if its network were cut");
  failover.add_flag("--file-sync", arguments->file_sync,
                    "Sync the log and send small datagrams, as deploy/ does on Ethernet");
  AddProgramOption(failover, arguments->program);
  failover.add_flag("--json", arguments->json, "Print one JSON object instead of tables");
  SetBenchCallback(failover, exit_code, [arguments] { return FailoverBench(*arguments).Run(); });
}

}  // namespace lockstep
