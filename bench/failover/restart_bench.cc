#include "bench/failover/restart_bench.h"

#include <fmt/format.h>
#include <sys/prctl.h>
#include <unistd.h>

#include <CLI/CLI.hpp>
#include <cstdint>
#include <cstdio>
#include <filesystem>
#include <memory>
#include <string>
#include <system_error>

#include "base/clock.h"
#include "base/os/program_folder.h"
#include "base/time_units.h"
#include "bench/common/bench_callback.h"
#include "bench/common/open_loop.h"
#include "client/credentials.h"
#include "client/sbe_client.h"
#include "testing/launch/local_exchange.h"

namespace lockstep {
namespace {

constexpr std::uint32_t kRestartSymbol = 1;  // BTCUSDT, created by --dev

struct RestartBenchArguments {
  std::string program = BesideProgram("lockstep");
  std::string directory;
  double rate = 15'000;
  double seconds = 60;
  int kills = 3;
};

Status Load(const LocalExchange& exchange, double rate, double seconds) {
  LOCKSTEP_ASSIGN_OR_RETURN(const auto keys, ReadKeysFile(exchange.keys_path()));
  LOCKSTEP_ASSIGN_OR_RETURN(auto client, SbeClient::ConnectAs(exchange.sbe_address(), keys.maker));
  const auto figures = RunOpenLoop(*client, kRestartSymbol, rate, seconds);
  return figures ? Status::Ok() : figures.error();
}

Status MeasureRestart(const RestartBenchArguments& arguments, const std::string& data) {
  const SystemClock clock;
  auto exchange = LocalExchange::Start(arguments.program, data);
  if (!exchange) {
    return exchange.error();
  }
  std::printf("%12s%12s%12s\n", "seconds", "commands", "restart s");
  for (int kill = 1; kill <= arguments.kills; ++kill) {
    if (Status loaded = Load(**exchange, arguments.rate, arguments.seconds); !loaded.ok()) {
      return loaded;
    }
    (*exchange)->Kill();
    const std::int64_t killed_ns = clock.MonotonicNs();
    exchange = LocalExchange::Start(arguments.program, data);
    if (!exchange) {
      return exchange.error();
    }
    const std::string row =
        fmt::format("{:>12.0f}{:>12.0f}{:>12.2f}\n", kill * arguments.seconds,
                    kill * arguments.seconds * arguments.rate,
                    static_cast<double>(clock.MonotonicNs() - killed_ns) / kNsPerSecond);
    std::fputs(row.c_str(), stdout);
    std::fflush(stdout);
  }
  return Status::Ok();
}

}  // namespace

void AddRestartBench(CLI::App& bench, int& exit_code) {
  CLI::App& restart = *bench.add_subcommand(
      "restart", "Time from kill -9 of an exchange under load until it serves again");
  auto arguments = std::make_shared<RestartBenchArguments>();
  restart.add_option("--rate", arguments->rate, "Commands a second")->capture_default_str();
  restart.add_option("--seconds", arguments->seconds, "Duration of the load before each kill")
      ->capture_default_str();
  restart.add_option("--kills", arguments->kills, "Number of kills of the same exchange")
      ->capture_default_str();
  restart.add_option("--program", arguments->program,
                     "Another build of Lockstep to measure; default: this one");
  restart.add_option(
      "--dir", arguments->directory,
      "Directory for the exchange's data; default: the system's temporary directory");
  SetBenchCallback(restart, exit_code, [arguments] {
    // Otherwise the kernel may wake this thread up to 50 µs late.
    prctl(PR_SET_TIMERSLACK, 1);
    const std::string parent = arguments->directory.empty()
                                   ? std::filesystem::temp_directory_path().string()
                                   : arguments->directory;
    const std::string data = parent + "/lockstep-restart-" + std::to_string(getpid());
    Status status = MeasureRestart(*arguments, data);
    std::error_code ignored;
    std::filesystem::remove_all(data, ignored);
    return status;
  });
}

}  // namespace lockstep
