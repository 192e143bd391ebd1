#include "bench/cluster/endurance_bench.h"

#include <fmt/format.h>
#include <unistd.h>

#include <CLI/CLI.hpp>
#include <cstddef>
#include <cstdint>
#include <cstdio>
#include <filesystem>
#include <memory>
#include <string>
#include <system_error>

#include "base/clock.h"
#include "base/status.h"
#include "base/time_units.h"
#include "bench/cluster/endurance_load.h"
#include "bench/common/bench_cluster.h"
#include "bench/common/cpu_time.h"
#include "client/command_builder.h"
#include "client/credentials.h"
#include "client/sbe_client.h"
#include "client/wire.h"
#include "lockstep_sbe/BalanceUpdate.h"
#include "testing/launch/local_cluster.h"

namespace lockstep {
namespace {

constexpr int kMembers = 3;
constexpr std::int64_t kMinuteNs = 60 * kNsPerSecond;
constexpr std::int64_t kMarketTimeoutNs = kMinuteNs;

struct EnduranceArguments {
  std::string program;
  std::string directory;
  int minutes = 60;
  std::size_t in_flight = 5'000;
  int keep_seconds = 300;
  bool trades = false;
  bool kills = true;
};

class EnduranceBench {
 public:
  explicit EnduranceBench(const EnduranceArguments& arguments)
      : arguments_(arguments),
        directory_((arguments.directory.empty() ? std::filesystem::temp_directory_path().string()
                                                : arguments.directory) +
                   "/lockstep-endurance-" + std::to_string(getpid())) {}
  ~EnduranceBench() {
    load_.reset();
    cluster_.reset();
    std::error_code ignored;
    std::filesystem::remove_all(directory_, ignored);
  }
  EnduranceBench(const EnduranceBench&) = delete;
  EnduranceBench& operator=(const EnduranceBench&) = delete;

  Status Run() {
    KeysFile keys;
    if (Status started = StartBenchCluster(
            {.program = arguments_.program,
             .directory = directory_,
             .members = kMembers,
             .more_settings =
                 "[history]\nkeep_seconds = " + std::to_string(arguments_.keep_seconds) + "\n"},
            cluster_, keys);
        !started.ok()) {
      return started;
    }
    if (arguments_.trades) {
      LOCKSTEP_RETURN_IF_ERROR(DepositFees(keys.admin));
    }
    load_ = std::make_unique<EnduranceLoad>(cluster_->sbe_addresses(), keys.maker,
                                            arguments_.in_flight, arguments_.trades);
    for (const std::int64_t start_ns = clock_.MonotonicNs(); !load_->has_started();) {
      if (clock_.MonotonicNs() - start_ns > kMarketTimeoutNs) {
        return {StatusCode::kUnavailable, "no order was executed\n" + cluster_->Tail()};
      }
      SleepNs(10 * kNsPerMs);
    }
    std::puts("minute   commands/s   longest wait ms   memory of the nodes, MB   free disk, GB");
    for (int minute = 1; minute <= arguments_.minutes && !load_->has_failed(); ++minute) {
      if (Status status = OneMinute(minute); !status.ok()) {
        return status;
      }
    }
    const std::string fault = load_->Finish();
    if (!fault.empty()) {
      return {StatusCode::kCorruption, fault};
    }
    fmt::print(
        "{} commands, each executed exactly once; {} were repeated and got their first result\n",
        load_->executed(), load_->repeated());
    return Status::Ok();
  }

 private:
  // The funds of --dev pay the fees of 100 million trades, which is less than an hour. These
  // deposits pay for a thousand times as many.
  Status DepositFees(const Credentials& admin) {
    constexpr std::int64_t kUnit = 100'000'000;
    constexpr std::uint32_t kUsdt = 1;
    constexpr std::uint32_t kBtc = 2;
    LOCKSTEP_RETURN_IF_ERROR(Deposit(admin, kUsdt, 1'000'000'000 * kUnit));
    return Deposit(admin, kBtc, 1'000'000 * kUnit);
  }

  // Retries until the first leader has created the maker's account. The asset also numbers the
  // deposit, so that a retry cannot credit it twice.
  Status Deposit(const Credentials& admin, std::uint32_t asset, std::int64_t amount) {
    constexpr std::uint64_t kMaker = 1;
    constexpr std::uint64_t kDepositSource = 2;
    CommandBuilder commands;
    for (const std::int64_t start_ns = clock_.MonotonicNs();
         clock_.MonotonicNs() - start_ns < kMarketTimeoutNs; SleepNs(10 * kNsPerMs)) {
      LOCKSTEP_ASSIGN_OR_RETURN(const auto leader, cluster_->AwaitLeader());
      auto client = SbeClient::ConnectAs(cluster_->sbe_address(leader), admin);
      if (!client ||
          !(*client)->Send(commands.Deposit(kMaker, asset, amount, kDepositSource, asset)).ok()) {
        continue;
      }
      const auto response = (*client)->Receive(kMarketTimeoutNs / kNsPerMs);
      if (response && As<sbe::BalanceUpdate>(*response)) {
        return Status::Ok();
      }
    }
    return {StatusCode::kUnavailable, "the deposit was not credited\n" + cluster_->Tail()};
  }

  Status KillLeader() {
    LOCKSTEP_ASSIGN_OR_RETURN(const auto leader, cluster_->AwaitLeader());
    cluster_->Kill(leader);
    Status back = cluster_->Start(leader);
    back = back.ok() ? cluster_->AwaitReady(leader) : back;
    return back.ok() ? back
                     : Status(back.code(), "the killed node did not return: " + back.message());
  }

  Status OneMinute(int minute) {
    const std::int64_t start_ns = clock_.MonotonicNs();
    const std::uint64_t before = load_->executed();
    if (arguments_.kills) {
      LOCKSTEP_RETURN_IF_ERROR(KillLeader());
    }
    SleepNs(start_ns + kMinuteNs - clock_.MonotonicNs());
    const double seconds = static_cast<double>(clock_.MonotonicNs() - start_ns) / 1e9;
    std::string memory;
    for (int member = 0; member < cluster_->size(); ++member) {
      if (!cluster_->IsRunning(member)) {
        return {StatusCode::kUnavailable,
                "node " + std::to_string(member) + " has exited\n" + cluster_->Tail()};
      }
      memory += fmt::format("{:>8}", ResidentBytes(cluster_->pid(member)) / 1'000'000);
    }
    fmt::print("{:>6} {:>12.0f} {:>17} {} {:>16.1f}\n", minute,
               static_cast<double>(load_->executed() - before) / seconds,
               load_->TakeLongestSilenceNs() / kNsPerMs, memory,
               static_cast<double>(std::filesystem::space(directory_).available) / 1e9);
    std::fflush(stdout);
    return Status::Ok();
  }

  const EnduranceArguments& arguments_;
  const std::string directory_;
  SystemClock clock_;
  std::unique_ptr<LocalCluster> cluster_;
  std::unique_ptr<EnduranceLoad> load_;
};

}  // namespace

void AddEnduranceBench(CLI::App& bench, int& exit_code) {
  CLI::App& endurance = *bench.add_subcommand(
      "endurance", "A cluster at full speed for an hour, with its leader killed every minute");
  auto arguments = std::make_shared<EnduranceArguments>();
  endurance.add_option("--minutes", arguments->minutes, "Duration")->capture_default_str();
  endurance.add_option("--in-flight", arguments->in_flight, "Number of commands in flight")
      ->check(CLI::Range(1, 8'000))
      ->capture_default_str();
  endurance
      .add_option("--keep-seconds", arguments->keep_seconds,
                  "How long history keeps an order, 300 or more; 0: forever")
      ->capture_default_str();
  endurance.add_flag(
      "--trades", arguments->trades,
      "Every order trades; by default an order rests, and the next command cancels it");
  endurance.add_flag(
      "--kills,!--no-kills", arguments->kills,
      "Kill the leader every minute; only --no-kills shows whether memory stays level");
  AddProgramOption(endurance, arguments->program);
  endurance.add_option("--dir", arguments->directory,
                       "Directory for the nodes' data; default: the system's temporary directory");
  endurance.callback([arguments, &exit_code] {
    EnduranceBench run(*arguments);
    if (Status status = run.Run(); !status.ok()) {
      std::fprintf(stderr, "bench endurance: %s\n", status.message().c_str());
      exit_code = 1;
    }
  });
}

}  // namespace lockstep
