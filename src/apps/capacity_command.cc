// lockstep capacity: estimates how many machines a load needs, and forecasts when limits will be
// reached. See docs/operate/capacity.md.
#include <fmt/format.h>

#include <CLI/CLI.hpp>
#include <cmath>
#include <filesystem>
#include <fstream>
#include <iterator>
#include <memory>
#include <string>
#include <vector>

#include "apps/capacity/capacity_model.h"
#include "apps/capacity/growth_forecast.h"
#include "apps/capacity/machine_figures.h"
#include "apps/common/command_error.h"
#include "apps/common/subcommands.h"
#include "apps/tools_program.h"
#include "client/rest/rest_client.h"

namespace lockstep {
namespace {

constexpr double kGibibyte = 1 << 30;
constexpr double kSecondsPerDay = 86'400;
constexpr int kQueryTimeoutMs = 30'000;
// Leaves room for the kernel's threads, which write the measured exchange's files.
constexpr int kMaxOtherWorkPercent = 15;

struct CapacityArguments {
  TargetLoad load;
  std::string directory;
  std::string figures_path;  // read instead of measuring
  std::string save_path;
  bool allows_busy = false;
};

struct ForecastArguments {
  std::string prometheus;
  double days = 7;
};

// Formats with only the digits that matter: 0.2, 15 or 1200.
std::string Amount(double value) {
  return value >= 10 || value == std::floor(value) ? fmt::format("{:.0f}", value)
                                                   : fmt::format("{:.1f}", value);
}
std::string Bytes(double bytes) {
  if (bytes >= 1024 * kGibibyte) {
    return Amount(bytes / 1024 / kGibibyte) + " TiB";
  }
  return bytes >= kGibibyte ? Amount(bytes / kGibibyte) + " GiB"
                            : Amount(std::ceil(bytes / (1 << 20))) + " MiB";
}
std::string Bits(double bits) {
  return bits >= 1e9 ? Amount(bits / 1e9) + " Gbit/s" : Amount(std::ceil(bits / 1e6)) + " Mbit/s";
}

Result<MachineFigures> ReadFigures(const CapacityArguments& arguments) {
  if (!arguments.figures_path.empty()) {
    std::ifstream file(arguments.figures_path);
    return ParseMachineFigures(std::string(std::istreambuf_iterator<char>(file), {}));
  }
  const std::string directory = arguments.directory.empty()
                                    ? std::filesystem::temp_directory_path().string()
                                    : arguments.directory;
  LOCKSTEP_ASSIGN_OR_RETURN(const auto measured, RunTools({"measure", "--dir", directory}));
  return ParseMachineFigures(measured);
}

void PrintMachine(const MachineFigures& figures, const TargetLoad& load) {
  const double average = load.orders_per_second * load.average_percent / 100;
  fmt::print(
      "This machine, with the clients running on it: {} cores, {}\n"
      "  {:>10}  orders a second over REST, {:.1f} µs of CPU time each\n"
      "  {:>10}  orders a second over the binary protocol, {:.1f} µs each\n"
      "  {:>10}  per disk write and sync\n"
      "  {:>10}  of memory per million open orders\n"
      "  {:>10}  of log per day at {:.0f} orders a second\n\n",
      figures.cores, Bytes(static_cast<double>(figures.memory_bytes)), figures.rest.max_per_second,
      static_cast<double>(figures.rest.all_ns) / 1e3, figures.sbe.max_per_second,
      static_cast<double>(figures.sbe.all_ns) / 1e3,
      fmt::format("{:.2f} ms", static_cast<double>(figures.sync_ns) / 1e6),
      Bytes(static_cast<double>(figures.memory_per_open_order) * 1e6),
      Bytes(LogBytesPerSecond(figures, average) * kSecondsPerDay), average);
}

void PrintSettings(const char* node_kind, const PoolSizes& pools) {
  fmt::print("\nSettings for the {}:\n[engine]\n", node_kind);
  for (const Pool pool : {Pool::kAccounts, Pool::kAssets, Pool::kSymbols, Pool::kOrders,
                          Pool::kAccountSymbols, Pool::kRequests}) {
    fmt::print("max_{} = {}\n", kPoolNames[static_cast<std::size_t>(pool)], SizeOf(pools, pool));
  }
}

void PrintPlan(const CapacityPlan& plan) {
  fmt::print("{:.0f} cluster{} of {}\n\n", plan.clusters, plan.clusters == 1 ? "" : "s",
             plan.members);
  fmt::print("{:<17}{:>7}{:>8}{:>12}{:>12}{:>14}\n", "each", "number", "cores", "memory", "disk",
             "network");
  for (const PlannedPart& part : plan.parts) {
    fmt::print("{:<17}{:>7.0f}{:>8.0f}{:>12}{:>12}{:>14}\n", part.name, part.count, part.cores,
               Bytes(part.memory_bytes), part.disk_bytes == 0 ? "-" : Bytes(part.disk_bytes),
               part.network_bits == 0 ? "-" : Bits(part.network_bits));
  }
  fmt::print(
      "\nBottlenecks, the multiple of this load at which each is reached, and the remedy:\n");
  for (const PlannedLimit& limit : plan.limits) {
    fmt::print("{:>8} ×  {}: {}\n",
               limit.growth < 10 ? fmt::format("{:.2f}", limit.growth)
                                 : fmt::format("{:.0f}", limit.growth),
               limit.what, limit.remedy);
  }
  PrintSettings("nodes", plan.pools);
  if (plan.contract_pools) {
    PrintSettings("futures nodes", *plan.contract_pools);
  }
}

int ShowPlan(const CapacityArguments& arguments) {
  const auto figures = ReadFigures(arguments);
  if (!figures) {
    return FailCommand("capacity", figures.error().message());
  }
  if (figures->other_work_percent > kMaxOtherWorkPercent) {
    const std::string busy = fmt::format(
        "other work took up to {} % of the cores during the measurement, so the figures understate "
        "the machine",
        figures->other_work_percent);
    if (!arguments.allows_busy) {
      return FailCommand("capacity", busy + ". Measure an idle machine, or add --allow-busy");
    }
    fmt::print("Warning: {}.\n\n", busy);
  }
  if (!arguments.save_path.empty() &&
      !(std::ofstream(arguments.save_path) << ToJson(*figures) << '\n').flush()) {
    return FailCommand("capacity", arguments.save_path + " cannot be written");
  }
  PrintMachine(*figures, arguments.load);
  PrintPlan(MakeCapacityPlan(*figures, arguments.load));
  return 0;
}

// Prometheus may be served under a path prefix: http://host:9090/prometheus.
struct PrometheusAddress {
  std::string server;
  std::string path;
};

PrometheusAddress SplitUrl(std::string url) {
  while (url.ends_with('/')) {
    url.pop_back();
  }
  const std::size_t scheme = url.find("://");
  const std::size_t path = url.find('/', scheme == std::string::npos ? 0 : scheme + 3);
  return path == std::string::npos
             ? PrometheusAddress{.server = url, .path = ""}
             : PrometheusAddress{.server = url.substr(0, path), .path = url.substr(path)};
}

std::string WhenReached(double days) {
  if (std::isinf(days)) {
    return "does not grow";
  }
  return days < 1 ? fmt::format("in {} hours", Amount(days * 24))
                  : fmt::format("in {} days", Amount(days));
}

int ShowForecast(const ForecastArguments& arguments) {
  const PrometheusAddress address = SplitUrl(arguments.prometheus);
  RestClient client(address.server);
  const auto run_query = [&](const std::string& query) -> Result<std::vector<PrometheusSample>> {
    RestParameters parameters;
    parameters.Add("query", query);
    LOCKSTEP_ASSIGN_OR_RETURN(
        const auto response,
        client.Send(MakePublicRequest(address.path + "/api/v1/query", parameters),
                    kQueryTimeoutMs));
    return ParsePrometheusResponse(response.body);
  };
  const auto rows = ForecastGrowth(run_query, arguments.days * kSecondsPerDay);
  if (!rows) {
    return FailCommand("capacity", arguments.prometheus + ": " + rows.error().message());
  }
  if (rows->empty()) {
    return FailCommand("capacity",
                       arguments.prometheus +
                           " has no metrics from Lockstep or its machines (deploy/prometheus.yml)");
  }
  fmt::print("{:<34}{:<28}{:>7}{:>15}  {}\n", "limit", "where", "full", "daily growth", "reached");
  for (const ForecastRow& row : *rows) {
    fmt::print("{:<34}{:<28}{:>6.1f}%{:>+14.2f}%  {}\n", row.limit, row.where, row.full * 100,
               row.growth_per_day * 100, WhenReached(row.days_left));
  }
  if (!std::isinf(rows->front().days_left)) {
    fmt::print("\nFirst: {}, {}. {}.\n", rows->front().limit, rows->front().where,
               rows->front().remedy);
  }
  return 0;
}

void AddForecast(CLI::App& capacity, int& exit_code) {
  auto arguments = std::make_shared<ForecastArguments>();
  CLI::App& forecast = *capacity.add_subcommand(
      "forecast", "Forecast from recorded growth when each limit will be reached");
  forecast
      .add_option("--prometheus", arguments->prometheus,
                  "Prometheus URL, e.g. http://10.0.0.5:9090")
      ->required();
  forecast.add_option("--days", arguments->days, "Days of history to extrapolate from")
      ->check(CLI::Range(0.0001, 3'650.0))
      ->capture_default_str();
  forecast.callback([arguments, &exit_code] { exit_code = ShowForecast(*arguments); });
}

}  // namespace

void AddCapacityCommand(CLI::App& root, int& exit_code) {
  auto arguments = std::make_shared<CapacityArguments>();
  CLI::App& capacity = *root.add_subcommand(
      "capacity", "Measure this machine and estimate how many machines a load needs");
  capacity.require_subcommand(0, 1);
  TargetLoad& load = arguments->load;
  const auto number = [&](const char* name, double& value, const char* help, double min,
                          double max) {
    capacity.add_option(name, value, help)->check(CLI::Range(min, max))->capture_default_str();
  };
  number("--accounts", load.accounts, "Number of registered accounts", 1, 1e10);
  number("--api-keys", load.keys, "API keys; 0: one per account", 0, 1e10);
  number("--symbols-per-account", load.symbols_per_account,
         "Symbols that an account ever trades, on average", 0.001, 1e7);
  number("--popular", load.popular_percent,
         "Percentage of accounts that ever trade the most popular symbol", 0.001, 100);
  number("--orders", load.orders_per_second, "Peak orders per second, including cancels", 1, 1e9);
  number("--symbols", load.symbols, "Number of symbols", 1, 1e7);
  number("--subscribers", load.subscribers, "Concurrent market data WebSockets", 0, 1e10);
  number("--days", load.days, "Retention of orders and trades, in days", 0, 36'500);
  capacity
      .add_option("--failures", load.failures,
                  "Simultaneous node failures that a cluster must survive; 0: one machine")
      ->check(CLI::Range(0, 2))
      ->capture_default_str();
  number("--rest", load.rest_percent, "Percentage of orders sent over REST", 0, 100);
  number("--busiest", load.busiest_percent, "Percentage of orders in the busiest symbol", 0.001,
         100);
  number("--average", load.average_percent, "Average daily rate, as a percentage of the peak",
         0.001, 100);
  number("--open-orders", load.open_orders, "Open orders; 0: one per ten accounts", 0, 1e10);
  number("--messages", load.messages_per_second, "Messages per second to each subscriber", 0, 1e6);
  number("--contracts", load.contracts, "Perpetual contracts, in addition to --symbols", 0, 1e7);
  number("--futures", load.contract_percent, "Percentage of orders in perpetual contracts", 0.001,
         99.999);
  number("--futures-accounts", load.contract_user_percent,
         "Percentage of accounts that ever use perpetual contracts", 0.001, 100);
  number("--holdings", load.positions, "Open futures positions; 0: one per ten accounts", 0, 1e10);
  capacity.add_option(
      "--dir", arguments->directory,
      "Directory on the disk that will hold the log; default: the system's temporary directory");
  auto* const figures = capacity
                            .add_option("--figures", arguments->figures_path,
                                        "Read the figures from this file instead of measuring")
                            ->check(CLI::ExistingFile);
  capacity.add_option("--save", arguments->save_path, "Write the measured figures to this file")
      ->excludes(figures);
  capacity.add_flag("--allow-busy", arguments->allows_busy,
                    "Use the figures even if other work disturbed the measurement");
  AddForecast(capacity, exit_code);
  capacity.callback([arguments, &capacity, &exit_code] {
    if (capacity.get_subcommands().empty()) {
      exit_code = ShowPlan(*arguments);
    }
  });
}

}  // namespace lockstep
