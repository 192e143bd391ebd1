#include "bench/gateway/edge_bench.h"

#include <fcntl.h>
#include <fmt/format.h>
#include <unistd.h>

#include <CLI/CLI.hpp>
#include <algorithm>
#include <array>
#include <cstddef>
#include <cstdint>
#include <expected>
#include <fstream>
#include <memory>
#include <string>
#include <utility>
#include <vector>

#include "base/os/posix_file.h"
#include "base/os/program_folder.h"
#include "base/status.h"
#include "base/time_units.h"
#include "bench/common/bench_callback.h"
#include "bench/common/bench_cluster.h"
#include "bench/common/cpu_time.h"
#include "bench/common/rest_load.h"
#include "bench/common/scratch.h"
#include "bench/common/signed_orders.h"
#include "client/credentials.h"
#include "client/rest/rest_client.h"
#include "client/rest/rest_request.h"
#include "net/address.h"
#include "net/http_request.h"
#include "testing/launch/child_process.h"
#include "testing/launch/local_exchange.h"
#include "testing/launch/local_port.h"

namespace lockstep {
namespace {

struct EdgeBenchArguments {
  std::string directory;
  int connections = 64;
  std::uint64_t orders = 100'000;
  int runs = 5;
  int loops = 0;  // 0: the edge's default
  bool json = false;
};

struct EdgeRun {
  double orders_per_second = 0;
  // CPU microseconds per order.
  double edge_us = 0;  // in all of the edge's threads
  double trading_us = 0;

  [[nodiscard]] double ratio() const { return edge_us / trading_us; }
};

// With a second cluster, the edge treats each order as one that may need funds from there.
struct EdgeSetup {
  std::vector<std::unique_ptr<LocalExchange>> exchanges;  // the first one trades BTCUSDT
  std::unique_ptr<LocalExchange> coordinator;
  std::unique_ptr<LocalExchange> edge;
};

Status LaunchInto(std::unique_ptr<LocalExchange>& process,
                  const std::vector<std::string>& subcommand) {
  LOCKSTEP_ASSIGN_OR_RETURN(process, LocalExchange::Launch(BesideProgram("lockstep"), subcommand));
  return Status::Ok();
}

Status ChangeMap(const EdgeSetup& setup, const std::vector<std::string>& action) {
  std::vector<std::string> command = {
      BesideProgram("lockstep"),         "admin",  "--http",
      setup.coordinator->http_address(), "--keys", setup.exchanges.front()->keys_path()};
  command.insert(command.end(), action.begin(), action.end());
  auto child = ChildProcess::Start(std::move(command), [](int) {
    if (const int null = open("/dev/null", O_WRONLY | O_CLOEXEC); null >= 0) {
      dup2(null, STDOUT_FILENO);
    }
  });
  if (!child) {
    return child.error();
  }
  const auto code = child->AwaitExit(30'000);
  return code && *code == 0 ? Status::Ok()
                            : Status(StatusCode::kIoError, "the map could not be changed");
}

Status AwaitMarket(const std::string& edge) {
  RestClient client(edge);
  const RestRequest depth =
      MakePublicRequest("/api/v3/depth", RestParameters().Add("symbol", "ETHUSDT"));
  for (int i = 0; i < 300; ++i) {
    if (const auto response = client.Send(depth); response && response->status == kHttpOk) {
      return Status::Ok();
    }
    SleepNs(100 * kNsPerMs);
  }
  return {StatusCode::kUnavailable, "the edge does not serve the markets"};
}

Status StartEdgeSetup(const EdgeBenchArguments& arguments, const std::string& scratch,
                      EdgeSetup& setup) {
  constexpr std::array kClusters = {std::pair{"A", "BTCUSDT"}, std::pair{"B", "ETHUSDT"}};
  LOCKSTEP_ASSIGN_OR_RETURN(const auto ports, ChooseLocalPorts(1));
  const std::string coordinator = fmt::format("127.0.0.1:{}", ports.front());
  for (const auto& [name, symbol] : kClusters) {
    const std::string data = scratch + "/" + name;
    std::ofstream(data + ".toml") << fmt::format(
        "[exchange]\nkeys = \"{}/keys\"\ntrusted_proxies = \"127.0.0.1\"\n"
        "[coordinator]\nservice = \"{}\"\ncluster = \"{}\"\n"
        "[limits]\nweight_per_minute = 0\nrequests_per_5_minutes = 0\n"
        "orders_per_10_seconds = 0\norders_per_day = 0\n",
        scratch, coordinator, name);
    LOCKSTEP_ASSIGN_OR_RETURN(
        auto exchange, LocalExchange::Start(BesideProgram("lockstep"), data,
                                            {"--dev-symbols", symbol, "--config", data + ".toml"}));
    setup.exchanges.push_back(std::move(exchange));
  }
  LOCKSTEP_RETURN_IF_ERROR(
      LaunchInto(setup.coordinator, {"coordinator", "--data", scratch + "/coordinator", "--keys",
                                     scratch + "/keys", "--listen", coordinator}));
  for (std::size_t i = 0; i < kClusters.size(); ++i) {
    const auto& [name, symbol] = kClusters[i];
    const LocalExchange& exchange = *setup.exchanges[i];
    LOCKSTEP_RETURN_IF_ERROR(ChangeMap(
        setup, {"cluster", "set", name, exchange.http_address() + "/" + exchange.sbe_address()}));
    LOCKSTEP_RETURN_IF_ERROR(ChangeMap(
        setup, {"symbol", "place", symbol, "--id", std::to_string(i + 1), "--cluster", name}));
  }
  std::vector<std::string> edge = {"edge", "--coordinator", coordinator, "--listen", "127.0.0.1:0"};
  if (arguments.loops != 0) {
    edge.insert(edge.end(), {"--gateway-loops", std::to_string(arguments.loops)});
  }
  LOCKSTEP_RETURN_IF_ERROR(LaunchInto(setup.edge, edge));
  return AwaitMarket(setup.edge->http_address());
}

Result<std::vector<EdgeRun>> MeasureEdge(const EdgeBenchArguments& arguments,
                                         const EdgeSetup& setup) {
  const LocalExchange& exchange = *setup.exchanges.front();
  const auto keys = ReadKeysFile(exchange.keys_path());
  const auto address = ParseAddress(setup.edge->http_address());
  if (!keys || !address) {
    return std::unexpected(keys ? address.error() : keys.error());
  }
  SignedOrders orders(setup.edge->http_address(), *keys);
  std::vector<EdgeRun> runs;
  // The first run is a warm-up: it opens connections and faults in memory.
  for (int run = 0; run <= arguments.runs; ++run) {
    const std::string requests = orders.Make(arguments.orders);
    const auto edge_before = CpuSecondsByThread(setup.edge->pid());
    const auto exchange_before = CpuSecondsByThread(exchange.pid());
    const auto figures = RunRestLoad({.port = address->port,
                                      .requests = requests,
                                      .request_bytes = orders.request_bytes(),
                                      .connections = arguments.connections,
                                      .seconds = 50});  // a signature is valid for a minute
    if (!figures) {
      return std::unexpected(figures.error());
    }
    if (figures->rejected != 0) {
      return Error(StatusCode::kIoError, fmt::format("{} orders were rejected", figures->rejected));
    }
    const double us_per_order = 1e6 / static_cast<double>(figures->answered);
    if (run != 0) {
      runs.push_back(
          {.orders_per_second = figures->PerSecond(),
           .edge_us = SumOf(UsedBetween(edge_before, CpuSecondsByThread(setup.edge->pid()))) *
                      us_per_order,
           .trading_us =
               UsedBetween(exchange_before, CpuSecondsByThread(exchange.pid()))["trading"] *
               us_per_order});
    }
  }
  return runs;
}

void PrintEdgeRuns(std::vector<EdgeRun> runs, bool json) {
  std::string text;
  for (const EdgeRun& run : runs) {
    text += json ? fmt::format(R"({}{{"orders_per_second":{:.0f},"edge_us_per_order":{:.2f},)"
                               R"("trading_us_per_order":{:.2f}}})",
                               text.empty() ? "" : ",", run.orders_per_second, run.edge_us,
                               run.trading_us)
                 : fmt::format("{:>10.0f}{:>16.2f}{:>24.2f}{:>8.2f}\n", run.orders_per_second,
                               run.edge_us, run.trading_us, run.ratio());
  }
  std::ranges::sort(runs, {}, &EdgeRun::ratio);
  const double median = runs[runs.size() / 2].ratio();
  if (json) {
    fmt::print(R"({{"bench":"edge","ratio":{:.3f},"runs":[{}]}}{})", median, text, "\n");
  } else {
    fmt::print("{:>10}{:>16}{:>24}{:>8}\n{}median of the ratios: {:.2f}\n", "orders/s",
               "edge, us/order", "trading loop, us/order", "ratio", text, median);
  }
}

Status RunEdgeBench(const EdgeBenchArguments& arguments) {
  const Scratch scratch(arguments.directory, "edge");
  LOCKSTEP_RETURN_IF_ERROR(MakeDirectories(scratch.path()));
  EdgeSetup setup;
  LOCKSTEP_RETURN_IF_ERROR(StartEdgeSetup(arguments, scratch.path(), setup));
  LOCKSTEP_ASSIGN_OR_RETURN(auto runs, MeasureEdge(arguments, setup));
  PrintEdgeRuns(std::move(runs), arguments.json);
  return Status::Ok();
}

}  // namespace

void AddEdgeBench(CLI::App& bench, int& exit_code) {
  CLI::App& edge = *bench.add_subcommand(
      "edge", "An edge's CPU time for a REST order, compared with the trading loop behind it");
  auto arguments = std::make_shared<EdgeBenchArguments>();
  edge.add_option("--dir", arguments->directory, "Directory for the exchanges' data");
  edge.add_option("--connections", arguments->connections, "Number of keep-alive connections")
      ->check(CLI::Range(1, 900))
      ->capture_default_str();
  edge.add_option("--orders", arguments->orders, "Number of orders in each run")
      ->check(CLI::Range(1, 2'000'000))
      ->capture_default_str();
  edge.add_option("--runs", arguments->runs, "Number of runs after the warm-up")
      ->check(CLI::Range(1, 100))
      ->capture_default_str();
  edge.add_option("--loops", arguments->loops,
                  "The edge's --gateway-loops; default: based on the core count")
      ->check(CLI::Range(1, 16));
  edge.add_flag("--json", arguments->json, "Print one JSON object instead of a table");
  SetBenchCallback(edge, exit_code, [arguments] { return RunEdgeBench(*arguments); });
}

}  // namespace lockstep
