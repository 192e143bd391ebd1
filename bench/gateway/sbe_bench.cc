#include "bench/gateway/sbe_bench.h"

#include <fmt/format.h>
#include <sys/prctl.h>
#include <unistd.h>

#include <CLI/CLI.hpp>
#include <algorithm>
#include <array>
#include <cmath>
#include <cstddef>
#include <cstdint>
#include <cstdio>
#include <expected>
#include <filesystem>
#include <fstream>
#include <map>
#include <memory>
#include <optional>
#include <string>
#include <utility>
#include <vector>

#include "base/histogram.h"
#include "base/os/posix_file.h"
#include "base/os/program_folder.h"
#include "base/os/sync_probe.h"
#include "base/status.h"
#include "bench/common/bench_callback.h"
#include "bench/common/bench_socket.h"
#include "bench/common/open_loop.h"
#include "bench/common/process_metrics.h"
#include "bench/common/window_load.h"
#include "bench/gateway/echo_server.h"
#include "client/credentials.h"
#include "client/sbe_client.h"
#include "testing/launch/local_exchange.h"

namespace lockstep {
namespace {

constexpr std::uint32_t kSbeSymbol = 1;  // BTCUSDT, created by --dev
constexpr int kSyncs = 1'000;
constexpr std::uint64_t kSbeWarmUpOrders = 10'000;  // these fault in memory
constexpr std::size_t kWindow = 1'024;              // orders in flight
// A new exchange touches its memory and prepares its next log segment in this time.
constexpr double kWarmUpSeconds = 10;
constexpr double kEchoWarmUpSeconds = 0.2;

struct SbeBenchArguments {
  std::string sbe_address;
  std::string keys_path;
  std::string directory;
  std::vector<double> rates = {1'000, 5'000, 20'000};
  double seconds = 5;
  std::optional<double> warm_up_seconds;
  std::string sync = "always";
  bool peak_rate = false;
  bool json = false;
};

struct RateFigures {
  double rate;
  OpenLoopFigures figures;
  // Only for an exchange that the benchmark has started:
  std::optional<Histogram> echo_ns;
  double snapshots = 0;  // started during the run
  double fast_path_commits = 0;
};

// The exchange under test: a new one in a temporary directory, or one that is already running.
class Target {
 public:
  Status Open(const SbeBenchArguments& arguments) {
    directory_ = arguments.directory.empty() ? std::filesystem::temp_directory_path().string()
                                             : arguments.directory;
    directory_ += "/lockstep-bench-" + std::to_string(getpid());
    sbe_address_ = arguments.sbe_address;
    keys_path_ = arguments.keys_path;
    is_own_ = sbe_address_.empty();
    sync_ = arguments.sync;
    return MakeDirectories(directory_);
  }
  // Starts an empty exchange with these additional settings, unless a running one was given.
  Status Start(const std::string& settings = {}) {
    if (!is_own_) {
      return Status::Ok();
    }
    const std::string path = directory_ + "/exchange.toml";
    std::ofstream(path) << "[journal]\nsync = \"" << sync_ << "\"\n" << settings;
    LOCKSTEP_ASSIGN_OR_RETURN(
        exchange_,
        LocalExchange::Start(BesideProgram("lockstep"), directory_ + "/data", {"--config", path}));
    sbe_address_ = exchange_->sbe_address();
    keys_path_ = exchange_->keys_path();
    return Status::Ok();
  }
  void Stop() {
    exchange_.reset();
    std::error_code ignored;
    std::filesystem::remove_all(directory_ + "/data", ignored);
  }
  Target() = default;
  ~Target() {
    exchange_.reset();
    std::error_code ignored;
    std::filesystem::remove_all(directory_, ignored);
  }
  Target(const Target&) = delete;
  Target& operator=(const Target&) = delete;

  [[nodiscard]] const std::string& directory() const { return directory_; }
  [[nodiscard]] bool is_own() const { return is_own_; }

  // Empty for an exchange that was already running.
  [[nodiscard]] Result<std::map<std::string, double>> ReadMetrics() const {
    return is_own_ ? FetchMetrics(exchange_->http_address()) : std::map<std::string, double>();
  }

  Result<std::unique_ptr<SbeClient>> Connect(
      Credentials KeysFile::* account = &KeysFile::maker) const {
    LOCKSTEP_ASSIGN_OR_RETURN(const auto keys, ReadKeysFile(keys_path_));
    return SbeClient::ConnectAs(sbe_address_, keys.*account);
  }

 private:
  std::string directory_;
  std::string sbe_address_;
  std::string keys_path_;
  std::string sync_;
  bool is_own_ = false;
  std::unique_ptr<LocalExchange> exchange_;
};

constexpr std::array<double, 4> kPercentiles = {50, 90, 99, 99.9};

double Microseconds(std::int64_t ns) { return static_cast<double>(ns) / 1'000; }

std::string Row(const std::string& name, const Histogram& histogram) {
  std::string row = fmt::format("{:<34}", name);
  for (const double percent : kPercentiles) {
    row += fmt::format("{:>10.1f}", Microseconds(histogram.Percentile(percent)));
  }
  return row + fmt::format("{:>11.1f}\n", Microseconds(histogram.Max()));
}

std::string JsonOf(const Histogram& histogram) {
  return fmt::format(
      R"({{"p50":{:.1f},"p90":{:.1f},"p99":{:.1f},"p999":{:.1f},"max":{:.1f},"count":{}}})",
      Microseconds(histogram.Percentile(50)), Microseconds(histogram.Percentile(90)),
      Microseconds(histogram.Percentile(99)), Microseconds(histogram.Percentile(99.9)),
      Microseconds(histogram.Max()), histogram.count());
}

double Ratio(const Histogram& of, double percent, const Histogram& to, double to_percent) {
  return static_cast<double>(of.Percentile(percent)) /
         static_cast<double>(std::max<std::int64_t>(to.Percentile(to_percent), 1));
}

void PrintTable(const Histogram& fdatasync_ns, const std::vector<RateFigures>& all) {
  std::string text = fmt::format("{:<34}{:>10}{:>10}{:>10}{:>10}{:>11}\n", "microseconds", "p50",
                                 "p90", "p99", "p99.9", "max");
  text += Row("bare pwrite + fdatasync", fdatasync_ns);
  for (const auto& [rate, figures, echo_ns, snapshots, fast_path_commits] : all) {
    const Histogram& trip_ns = figures.round_trip_ns;
    if (echo_ns) {
      text += Row(fmt::format("{:.0f} messages/s: echo server", rate), *echo_ns);
    }
    text += Row(fmt::format("{:.0f} orders/s: round trip", rate), trip_ns);
    text += Row("   client to gateway", figures.to_gateway_ns);
    text += Row("   gateway to sequencer", figures.to_sequencer_ns);
    text += Row("   sequencer to matched (fsync)", figures.to_matched_ns);
    text += Row("   matched to sent", figures.to_sent_ns);
    text += Row("   sent to client", figures.to_client_ns);
    text += fmt::format("   p99 to p50: {:.2f}", Ratio(trip_ns, 99, trip_ns, 50));
    if (echo_ns) {
      text += fmt::format(
          "; to the echo server: p50 {:.2f}, p99 {:.2f}; snapshots: {:.0f}; fast path commits: "
          "{:.0f}",
          Ratio(trip_ns, 50, *echo_ns, 50), Ratio(trip_ns, 99, *echo_ns, 99), snapshots,
          fast_path_commits);
    }
    text += "\n";
    if (figures.rejects > 0) {
      text += fmt::format("   {} rejects\n", figures.rejects);
    }
  }
  std::fputs(text.c_str(), stdout);
}

void PrintJson(const Histogram& fdatasync_ns, const std::vector<RateFigures>& all) {
  std::string text = "{\"unit\":\"us\",\"fdatasync\":" + JsonOf(fdatasync_ns) + ",\"rates\":[";
  for (const auto& [rate, figures, echo_ns, snapshots, fast_path_commits] : all) {
    const Histogram& trip_ns = figures.round_trip_ns;
    text += fmt::format(
        R"({}{{"orders_per_second":{:.0f},"round_trip":{},"to_gateway":{},"to_sequencer":{},)"
        R"("to_matched":{},"to_sent":{},"to_client":{},"rejects":{},"p99_to_p50":{:.2f})",
        text.ends_with('[') ? "" : ",", rate, JsonOf(trip_ns), JsonOf(figures.to_gateway_ns),
        JsonOf(figures.to_sequencer_ns), JsonOf(figures.to_matched_ns), JsonOf(figures.to_sent_ns),
        JsonOf(figures.to_client_ns), figures.rejects, Ratio(trip_ns, 99, trip_ns, 50));
    if (echo_ns) {
      text +=
          fmt::format(R"(,"echo":{},"p50_to_echo":{:.2f},"p99_to_echo":{:.2f},"snapshots":{:.0f},)"
                      R"("fast_path_commits":{:.0f})",
                      JsonOf(*echo_ns), Ratio(trip_ns, 50, *echo_ns, 50),
                      Ratio(trip_ns, 99, *echo_ns, 99), snapshots, fast_path_commits);
    }
    text += "}";
  }
  std::fputs((text + "]}\n").c_str(), stdout);
}

Status MeasurePeakRate(const SbeBenchArguments& arguments) {
  Target target;
  if (Status status = target.Open(arguments); !status.ok()) {
    return status;
  }
  LOCKSTEP_RETURN_IF_ERROR(target.Start());
  const auto maker = target.Connect();
  const auto taker = target.Connect(&KeysFile::taker);
  if (!maker || !taker) {
    return maker ? taker.error() : maker.error();
  }
  const std::array<SbeClient*, 2> both = {maker->get(), taker->get()};
  LOCKSTEP_ASSIGN_OR_RETURN(const auto first,
                            RunWindow(both, kSbeSymbol, kSbeWarmUpOrders, kWindow));
  const auto orders = static_cast<std::uint64_t>(first.PerSecond() * arguments.seconds);
  LOCKSTEP_ASSIGN_OR_RETURN(
      const auto traded, RunWindow(both, kSbeSymbol, std::max(orders, kSbeWarmUpOrders), kWindow));
  fmt::print("{{\"orders_per_second\":{:.0f}}}\n", traded.PerSecond());
  return Status::Ok();
}

Result<Histogram> MeasureEcho(const SbeBenchArguments& arguments, const std::string& directory,
                              double rate) {
  LOCKSTEP_ASSIGN_OR_RETURN(const auto server,
                            EchoServer::Start(directory, arguments.sync == "always"));
  LOCKSTEP_ASSIGN_OR_RETURN(const auto socket, BenchSocket::Connect(server->port()));
  const auto warm_up = RunEchoLoop(socket, rate, kEchoWarmUpSeconds);
  return warm_up ? RunEchoLoop(socket, rate, arguments.seconds) : warm_up;
}

Result<RateFigures> MeasureOrders(const SbeBenchArguments& arguments, Target& target, double rate) {
  const double warm_up_seconds =
      arguments.warm_up_seconds.value_or(target.is_own() ? kWarmUpSeconds : 0);
  // A snapshot falls in the middle of the run.
  LOCKSTEP_RETURN_IF_ERROR(
      target.Start(fmt::format("[snapshot]\ninterval_seconds = {:.0f}\n",
                               std::ceil(warm_up_seconds + arguments.seconds / 2))));
  LOCKSTEP_ASSIGN_OR_RETURN(const auto client, target.Connect());
  // An even number of commands leaves no order in the book.
  const double warm_up_commands = 2 * std::floor(rate * warm_up_seconds / 2);
  if (const auto warm_up = RunOpenLoop(*client, kSbeSymbol, rate, (warm_up_commands + 0.5) / rate);
      !warm_up) {
    return std::unexpected(warm_up.error());
  }
  auto before = target.ReadMetrics();
  LOCKSTEP_ASSIGN_OR_RETURN(auto figures,
                            RunOpenLoop(*client, kSbeSymbol, rate, arguments.seconds));
  auto after = target.ReadMetrics();
  if (!before || !after) {
    return std::unexpected(before ? after.error() : before.error());
  }
  const auto increase = [&](const char* name) { return (*after)[name] - (*before)[name]; };
  return RateFigures{.rate = rate,
                     .figures = std::move(figures),
                     .echo_ns = std::nullopt,
                     .snapshots = increase("lockstep_snapshots_total"),
                     .fast_path_commits = increase("lockstep_log_fast_path_total")};
}

Status MeasureSbe(const SbeBenchArguments& arguments) {
  // Otherwise the kernel may wake this thread up to 50 µs late.
  prctl(PR_SET_TIMERSLACK, 1);
  Target target;
  if (Status status = target.Open(arguments); !status.ok()) {
    return status;
  }
  Histogram fdatasync_ns;
  if (Status status = MeasureSyncs(target.directory(), kSyncs, fdatasync_ns); !status.ok()) {
    return status;
  }
  std::vector<RateFigures> all;
  for (const double rate : arguments.rates) {
    auto figures = MeasureOrders(arguments, target, rate);
    target.Stop();
    if (!figures) {
      return figures.error();
    }
    if (target.is_own()) {
      LOCKSTEP_ASSIGN_OR_RETURN(figures->echo_ns, MeasureEcho(arguments, target.directory(), rate));
    }
    all.push_back(std::move(*figures));
  }
  // Measure the disk again, which shows whether its speed has changed during the run.
  if (Status status = MeasureSyncs(target.directory(), kSyncs, fdatasync_ns); !status.ok()) {
    return status;
  }
  arguments.json ? PrintJson(fdatasync_ns, all) : PrintTable(fdatasync_ns, all);
  return Status::Ok();
}

}  // namespace

void AddSbeBench(CLI::App& bench, int& exit_code) {
  CLI::App& sbe = *bench.add_subcommand(
      "sbe", "Round trips of orders through the binary gateway, beside an echo server");
  auto arguments = std::make_shared<SbeBenchArguments>();
  sbe.add_option("--sbe", arguments->sbe_address,
                 "Gateway of a running --dev exchange; default: starts a new exchange");
  sbe.add_option("--keys", arguments->keys_path, "That exchange's key file")->needs("--sbe");
  sbe.add_option(
      "--dir", arguments->directory,
      "Directory for a new exchange and the fdatasync measurement; default: the system's "
      "temporary directory");
  sbe.add_option("--rates", arguments->rates, "Orders per second, one run each")->delimiter(',');
  sbe.add_option("--seconds", arguments->seconds, "Duration of each run")->capture_default_str();
  sbe.add_option("--sync", arguments->sync, "Whether a new exchange and the echo server sync")
      ->check(CLI::IsMember({"always", "none"}))
      ->excludes("--sbe")
      ->capture_default_str();
  sbe.add_flag(
      "--most", arguments->peak_rate,
      "Measure the peak trading rate between two accounts instead of round trips; prints JSON");
  sbe.add_option("--warm-up", arguments->warm_up_seconds,
                 "Seconds of orders before each run; default: 10, or 0 with --sbe")
      ->check(CLI::NonNegativeNumber)
      ->excludes("--most");
  sbe.add_flag("--json", arguments->json, "Print one JSON object instead of a table");
  SetBenchCallback(sbe, exit_code, [arguments] {
    return arguments->peak_rate ? MeasurePeakRate(*arguments) : MeasureSbe(*arguments);
  });
}

}  // namespace lockstep
