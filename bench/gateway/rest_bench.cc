#include "bench/gateway/rest_bench.h"

#include <fmt/format.h>

#include <CLI/CLI.hpp>
#include <algorithm>
#include <cstdint>
#include <fstream>
#include <memory>
#include <string>
#include <vector>

#include "base/os/posix_file.h"
#include "base/os/program_folder.h"
#include "base/status.h"
#include "bench/common/bench_callback.h"
#include "bench/common/cpu_time.h"
#include "bench/common/scratch.h"
#include "bench/common/signed_orders.h"
#include "bench/gateway/external_load.h"
#include "client/credentials.h"
#include "testing/launch/local_exchange.h"

namespace lockstep {
namespace {

// The benchmark prepares enough requests for this rate.
constexpr std::uint64_t kMaxPerSecond = 250'000;

struct RestBenchArguments {
  std::string directory;
  int connections = 64;
  int seconds = 5;
  int runs = 3;
  int loops = 0;  // 0: the exchange's default
  bool json = false;
};

struct Pair {
  WrkFigures nginx;
  WrkFigures exchange;
  // CPU microseconds per order: in the trading loops, and in the whole exchange.
  double trading_us = 0;
  double all_us = 0;
};

Result<std::vector<Pair>> MeasureRest(const RestBenchArguments& arguments,
                                      const std::string& scratch) {
  const std::string config = scratch + "/exchange.toml";
  std::ofstream(config) << "[limits]\nweight_per_minute = 0\nrequests_per_5_minutes = 0\n"
                           "orders_per_10_seconds = 0\norders_per_day = 0\n"
                        << (arguments.loops == 0
                                ? std::string()
                                : fmt::format("[exchange]\ngateway_loops = {}\n", arguments.loops));
  LOCKSTEP_ASSIGN_OR_RETURN(
      auto exchange,
      LocalExchange::Start(BesideProgram("lockstep"), scratch + "/data", {"--config", config}));
  LOCKSTEP_ASSIGN_OR_RETURN(const auto keys, ReadKeysFile(exchange->keys_path()));
  LOCKSTEP_ASSIGN_OR_RETURN(auto nginx, Nginx::Start(scratch));
  SignedOrders orders(exchange->http_address(), keys);
  const std::string for_nginx = scratch + "/requests-for-nginx";
  const std::string for_exchange = scratch + "/requests";
  if (Status status =
          orders.Write(for_nginx, kMaxPerSecond * static_cast<std::uint64_t>(arguments.seconds));
      !status.ok()) {
    return std::unexpected(status);
  }
  std::vector<Pair> pairs;
  // The first run is a warm-up: it faults in memory and grows files.
  for (int run = 0; run <= arguments.runs; ++run) {
    // Both get the same kind of requests, so that the load generator's core does the same work.
    WrkLoad load;
    load.connections = arguments.connections;
    load.seconds = arguments.seconds;
    load.requests_path = for_nginx;
    load.request_bytes = orders.request_bytes();
    load.url = nginx->url();
    LOCKSTEP_ASSIGN_OR_RETURN(const auto reference, RunWrk(load, scratch));
    // The exchange rejects orders signed more than a minute ago, so sign them now, and only as many
    // as nginx served.
    if (Status status = orders.Write(for_exchange, reference.requests); !status.ok()) {
      return std::unexpected(status);
    }
    load.requests_path = for_exchange;
    load.url = "http://" + exchange->http_address() + "/";
    const auto before = CpuSecondsByThread(exchange->pid());
    LOCKSTEP_ASSIGN_OR_RETURN(const auto measured, RunWrk(load, scratch));
    if (measured.rejected != 0 || measured.socket_errors != 0) {
      return Error(StatusCode::kIoError,
                   fmt::format("of {} orders, {} were rejected, and {} sockets failed",
                               measured.requests, measured.rejected, measured.socket_errors));
    }
    if (run != 0) {
      auto used = UsedBetween(before, CpuSecondsByThread(exchange->pid()));
      const double us_per_order = 1e6 / static_cast<double>(measured.requests);
      pairs.push_back({.nginx = reference,
                       .exchange = measured,
                       .trading_us = used["trading"] * us_per_order,
                       .all_us = SumOf(used) * us_per_order});
    }
  }
  return pairs;
}

double MedianRatio(const std::vector<Pair>& pairs) {
  std::vector<double> ratios;
  ratios.reserve(pairs.size());
  for (const Pair& pair : pairs) {
    ratios.push_back(pair.exchange.requests_per_second / pair.nginx.requests_per_second);
  }
  std::ranges::sort(ratios);
  return ratios[ratios.size() / 2];
}

void PrintTable(const RestBenchArguments& arguments, const std::vector<Pair>& pairs) {
  fmt::print("wrk -t1 -c{} -d{}s, keep-alive; orders: signed, distinct, accepted, sync always\n",
             arguments.connections, arguments.seconds);
  fmt::print("{:<22}{:>12}{:>10}{:>10}{:>10}\n", "", "requests/s", "p50 us", "p90 us", "p99 us");
  const auto row = [](const char* name, const WrkFigures& figures) {
    fmt::print("{:<22}{:>12.0f}{:>10.0f}{:>10.0f}{:>10.0f}\n", name, figures.requests_per_second,
               figures.p50_us, figures.p90_us, figures.p99_us);
  };
  for (const Pair& pair : pairs) {
    row("nginx, return 204", pair.nginx);
    row("orders over REST", pair.exchange);
    fmt::print("{:<22}{:>12.2f} us in trading loops, {:.2f} us in all threads\n",
               "  CPU time/order", pair.trading_us, pair.all_us);
  }
  fmt::print("median of the ratios: {:.2f}\n", MedianRatio(pairs));
}

void PrintJson(const RestBenchArguments& arguments, const std::vector<Pair>& pairs) {
  const auto object = [](const WrkFigures& figures) {
    return fmt::format(
        R"({{"requests_per_second":{:.0f},"requests":{},"p50":{:.0f},"p90":{:.0f},"p99":{:.0f}}})",
        figures.requests_per_second, figures.requests, figures.p50_us, figures.p90_us,
        figures.p99_us);
  };
  std::string runs;
  for (const Pair& pair : pairs) {
    runs += fmt::format(
        R"({}{{"nginx":{},"exchange":{},"trading_us_per_order":{:.2f},"all_us_per_order":{:.2f}}})",
        runs.empty() ? "" : ",", object(pair.nginx), object(pair.exchange), pair.trading_us,
        pair.all_us);
  }
  fmt::print(R"({{"bench":"rest","unit":"us","connections":{},"seconds":{},"ratio":{:.3f},)"
             R"("runs":[{}]}})"
             "\n",
             arguments.connections, arguments.seconds, MedianRatio(pairs), runs);
}

Status Run(const RestBenchArguments& arguments) {
  const Scratch scratch(arguments.directory, "rest");
  if (Status status = MakeDirectories(scratch.path()); !status.ok()) {
    return status;
  }
  LOCKSTEP_ASSIGN_OR_RETURN(const auto pairs, MeasureRest(arguments, scratch.path()));
  if (arguments.json) {
    PrintJson(arguments, pairs);
  } else {
    PrintTable(arguments, pairs);
  }
  return Status::Ok();
}

}  // namespace

void AddRestBench(CLI::App& bench, int& exit_code) {
  CLI::App& rest = *bench.add_subcommand("rest",
                                         "Signed orders a second over REST with a synced journal, "
                                         "compared with nginx under the same load");
  auto arguments = std::make_shared<RestBenchArguments>();
  rest.add_option("--dir", arguments->directory, "Directory for the log and the requests");
  rest.add_option("--connections", arguments->connections, "Number of keep-alive connections")
      ->check(CLI::Range(1, 10'000))
      ->capture_default_str();
  rest.add_option("--seconds", arguments->seconds, "Duration of each run")
      ->check(CLI::Range(1, 50))
      ->capture_default_str();
  rest.add_option("--runs", arguments->runs, "Number of runs per server, in alternation")
      ->check(CLI::Range(1, 100))
      ->capture_default_str();
  rest.add_option("--loops", arguments->loops,
                  "The exchange's gateway_loops; default: based on the core count")
      ->check(CLI::Range(1, 16));
  rest.add_flag("--json", arguments->json, "Print one JSON object instead of a table");
  SetBenchCallback(rest, exit_code, [arguments] { return Run(*arguments); });
}

}  // namespace lockstep
