#include "bench/endurance_bench.h"

#include <fmt/format.h>
#include <sys/types.h>
#include <unistd.h>

#include <CLI/CLI.hpp>
#include <cstddef>
#include <cstdint>
#include <cstdio>
#include <filesystem>
#include <fstream>
#include <memory>
#include <string>
#include <system_error>

#include "base/clock.h"
#include "base/status.h"
#include "base/time_units.h"
#include "bench/bench_cluster.h"
#include "bench/endurance_load.h"
#include "client/credentials.h"
#include "testing/launch/local_cluster.h"

namespace lockstep {
namespace {

constexpr int kMembers = 3;
constexpr std::int64_t kMinuteNs = 60 * kNsPerSecond;
constexpr std::int64_t kMarketTimeoutNs = kMinuteNs;

struct EnduranceArguments {
  std::string directory;
  int minutes = 60;
  std::size_t in_flight = 5'000;
  int keep_seconds = 300;
};

// Resident memory in MB; 0 if the process has exited.
std::uint64_t ResidentMb(pid_t process) {
  std::ifstream file("/proc/" + std::to_string(process) + "/statm");
  std::uint64_t all = 0;
  std::uint64_t resident = 0;
  file >> all >> resident;
  return resident * static_cast<std::uint64_t>(sysconf(_SC_PAGESIZE)) / 1'000'000;
}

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
            {.directory = directory_,
             .members = kMembers,
             .more_settings =
                 "[history]\nkeep_seconds = " + std::to_string(arguments_.keep_seconds) + "\n"},
            cluster_, keys);
        !started.ok()) {
      return started;
    }
    load_ = std::make_unique<EnduranceLoad>(cluster_->sbe_addresses(), keys.maker,
                                            arguments_.in_flight);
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
  // Kills the leader at the beginning of the minute.
  Status OneMinute(int minute) {
    const std::int64_t start_ns = clock_.MonotonicNs();
    const std::uint64_t before = load_->executed();
    const auto leader = cluster_->AwaitLeader();
    if (!leader) {
      return leader.error();
    }
    cluster_->Kill(*leader);
    Status back = cluster_->Start(*leader);
    back = back.ok() ? cluster_->AwaitReady(*leader) : back;
    if (!back.ok()) {
      return {back.code(), "the killed node did not return: " + back.message()};
    }
    SleepNs(start_ns + kMinuteNs - clock_.MonotonicNs());
    const double seconds = static_cast<double>(clock_.MonotonicNs() - start_ns) / 1e9;
    std::string memory;
    for (int member = 0; member < cluster_->size(); ++member) {
      memory += fmt::format("{:>8}", ResidentMb(cluster_->pid(member)));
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
