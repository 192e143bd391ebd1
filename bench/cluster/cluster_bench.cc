#include "bench/cluster/cluster_bench.h"

#include <fmt/format.h>
#include <fmt/ranges.h>
#include <unistd.h>

#include <CLI/CLI.hpp>
#include <algorithm>
#include <cstddef>
#include <cstdint>
#include <cstdio>
#include <filesystem>
#include <map>
#include <memory>
#include <string>
#include <system_error>
#include <utility>
#include <vector>

#include "base/histogram.h"
#include "base/status.h"
#include "bench/cluster/cluster_flood.h"
#include "bench/cluster/cluster_member.h"
#include "bench/cluster/cluster_orders.h"
#include "bench/common/bench_callback.h"
#include "bench/common/bench_cluster.h"
#include "bench/common/cpu_time.h"

namespace lockstep {
namespace {

struct ClusterArguments {
  ClusterOrdersOptions orders;
  MemberLoad load;
  std::vector<std::string> parts;  // empty: all that can be measured
  std::string directory;
  std::vector<int> cores;
  bool file_sync = false;
  bool json = false;
};

double Us(std::int64_t ns) { return static_cast<double>(ns) / 1'000; }

std::string JsonOf(const Histogram& histogram) {
  return fmt::format(R"({{"p50":{:.1f},"p90":{:.1f},"p99":{:.1f},"p999":{:.1f},"max":{:.1f}}})",
                     Us(histogram.Percentile(50)), Us(histogram.Percentile(90)),
                     Us(histogram.Percentile(99)), Us(histogram.Percentile(99.9)),
                     Us(histogram.Max()));
}

std::string Row(const std::string& name, const Histogram& histogram) {
  return fmt::format("{:<44}{:>9.0f}{:>9.0f}{:>9.0f}{:>9.0f}\n", name, Us(histogram.Percentile(50)),
                     Us(histogram.Percentile(90)), Us(histogram.Percentile(99)),
                     Us(histogram.Max()));
}

std::string FloodText(const FloodFigures& flood) {
  std::string text = fmt::format(
      "{:.0f} orders/s lasting: every node's history had stored {} orders after {:.2f} s\n",
      flood.stored.PerSecond(), flood.stored.accepted, flood.stored.seconds);
  text += fmt::format("{:.0f} orders/s acknowledged for the first {}; lasting to first: {:.2f}\n",
                      flood.first.PerSecond(), flood.first.accepted, flood.LastingToFirst());
  text += fmt::format("{:.0f} orders/s acknowledged overall; {} rejected, {} leader change(s)\n",
                      flood.acknowledged.PerSecond(), flood.rejected, flood.leader_changes);
  text += fmt::format("{:>14}{:>9}{:>10}   memory of the nodes, MB\n", "acknowledged", "seconds",
                      "orders/s");
  const auto memory = [](const FloodSample& sample) {
    std::string row;
    for (const std::int64_t bytes : sample.resident_bytes) {
      row += fmt::format("{:>8}", bytes / 1'000'000);
    }
    return row;
  };
  FloodSample last;
  for (const FloodSample& sample : flood.progress) {
    const FloodSample step = {.seconds = sample.seconds - last.seconds,
                              .accepted = sample.accepted - last.accepted};
    text += fmt::format("{:>14}{:>9.2f}{:>10.0f}{}\n", sample.accepted, sample.seconds,
                        step.PerSecond(), memory(sample));
    last = sample;
  }
  return text + fmt::format("{:>14}{:>9.2f}{:>10}{}\n", "all stored", flood.stored.seconds, "",
                            memory(flood.stored));
}

std::string CpuText(const FloodFigures& flood) {
  std::map<std::string, std::string> rows;
  std::string sums;
  for (std::size_t node = 0; node < flood.node_us.size(); ++node) {
    for (const auto& [name, us] : flood.node_us[node]) {
      if (us < 0.005) {
        continue;
      }
      std::string& row = rows[name];
      row.resize(9 * node, ' ');
      row += fmt::format("{:>9.2f}", us);
    }
    sums += fmt::format("{:>9.2f}", SumOf(flood.node_us[node]));
  }
  std::string text = "CPU microseconds per order, by thread and node:\n";
  for (const auto& [name, row] : rows) {
    text += fmt::format("  {:<18}{}\n", name, row);
  }
  text += fmt::format("  {:<18}{}\n", "(whole node)", sums);
  return text + fmt::format("  {:<18}{:>9.2f}\n", "(load generator)", flood.client_us);
}

std::string OrdersText(const ClusterOrdersOptions& options, const ClusterOrdersFigures& figures) {
  std::string text =
      fmt::format("{:<44}{:>9}{:>9}{:>9}{:>9}\n",
                  fmt::format("{} member(s), over SBE; microseconds", options.members), "p50",
                  "p90", "p99", "max");
  if (options.seconds > 0) {
    text += Row(fmt::format("round trip at {:.0f} orders/s", options.rate), figures.round_trip_ns);
  }
  if (options.flood.orders > 0) {
    text += Row(fmt::format("round trip with {} in flight", options.flood.in_flight),
                figures.flood.round_trip_ns);
    text += FloodText(figures.flood) + CpuText(figures.flood);
  }
  for (const double cores : figures.idle_cores) {
    text += fmt::format("an idle node uses {:.1f} % of a core\n", 100 * cores);
  }
  if (options.restarts) {
    text += fmt::format(
        "restart after kill -9 with {} orders logged: one node {:.2f} s; all {:.2f} s, first "
        "response after {:.2f} s\n",
        options.flood.orders, figures.restart_one_seconds, figures.restart_all_seconds,
        figures.first_response_seconds);
  }
  return text;
}

std::string FloodJson(const FloodFigures& flood) {
  const auto json_of = [](const FloodSample& sample) {
    return fmt::format(R"({{"seconds":{:.3f},"orders":{},"resident_bytes":[{}]}})", sample.seconds,
                       sample.accepted, fmt::join(sample.resident_bytes, ","));
  };
  std::vector<std::string> progress(flood.progress.size());
  std::ranges::transform(flood.progress, progress.begin(), json_of);
  std::string nodes;
  for (const auto& threads : flood.node_us) {
    std::string fields;
    for (const auto& [name, us] : threads) {
      fields += fmt::format(R"({}"{}":{:.3f})", fields.empty() ? "" : ",", name, us);
    }
    nodes += fmt::format("{}{{{}}}", nodes.empty() ? "" : ",", fields);
  }
  return fmt::format(
      R"({{"lasting_per_second":{:.0f},"first_per_second":{:.0f},"lasting_to_first":{:.3f},)"
      R"("leader_changes":{},"progress":[{}],"stored":{},"node_cpu_us":[{}],"client_cpu_us":{:.3f}}})",
      flood.stored.PerSecond(), flood.first.PerSecond(), flood.LastingToFirst(),
      flood.leader_changes, fmt::join(progress, ","), json_of(flood.stored), nodes,
      flood.client_us);
}

std::string OrdersJson(const ClusterOrdersOptions& options, const ClusterOrdersFigures& figures) {
  const FloodFigures& flood = figures.flood;
  std::string idle;
  for (const double cores : figures.idle_cores) {
    idle += fmt::format("{}{:.4f}", idle.empty() ? "" : ",", cores);
  }
  return fmt::format(
      R"({{"members":{},"rate":{:.0f},"round_trip_us":{},"in_flight":{},"orders_per_second":{:.0f},)"
      R"("rejected":{},"in_flight_round_trip_us":{},"lag_s":{:.3f},"idle_cores":[{}],)"
      R"("logged_orders":{},"restart_one_s":{:.3f},"restart_all_s":{:.3f},"first_answer_s":{:.3f},)"
      R"("flood":{}}})",
      options.members, options.rate, JsonOf(figures.round_trip_ns), options.flood.in_flight,
      flood.acknowledged.PerSecond(), flood.rejected, JsonOf(flood.round_trip_ns),
      flood.applied_seconds - flood.acknowledged.seconds, idle, options.flood.orders,
      figures.restart_one_seconds, figures.restart_all_seconds, figures.first_response_seconds,
      FloodJson(flood));
}

// Formats the results of the gateway-less node and of the bare cluster.
std::string MembersText(int members, const std::map<std::string, MemberFigures>& all) {
  std::string text = fmt::format("{:<44}{:>9}{:>9}{:>14}\n",
                                 fmt::format("{} member(s), without gateways", members), "p50 us",
                                 "p99 us", "orders/s");
  for (const auto& [name, figures] : all) {
    text += fmt::format("{:<44}{:>9.1f}{:>9.1f}{:>14.0f}\n", name, figures.p50_us, figures.p99_us,
                        figures.orders_per_second);
  }
  return text;
}

std::string MembersJson(const std::map<std::string, MemberFigures>& all) {
  std::string text;
  for (const auto& [name, figures] : all) {
    text += fmt::format(R"("{}":{{"p50_us":{:.1f},"p99_us":{:.1f},"orders_per_second":{:.0f}}},)",
                        name, figures.p50_us, figures.p99_us, figures.orders_per_second);
  }
  return text;
}

Status MeasureCluster(ClusterArguments& arguments) {
  ClusterOrdersOptions& orders = arguments.orders;
  orders.directory = arguments.directory.empty() ? std::filesystem::temp_directory_path().string()
                                                 : arguments.directory;
  orders.directory += "/lockstep-cluster-" + std::to_string(getpid());
  if (!arguments.cores.empty()) {
    orders.cluster_settings =
        fmt::format("threads = \"dedicated\"\ncores = [{}]\n", fmt::join(arguments.cores, ", "));
  }
  if (arguments.file_sync) {
    orders.cluster_settings += kShippedClusterSettings;
  }
  if (arguments.parts.empty()) {
    arguments.parts = orders.program.empty() ? std::vector<std::string>{"echo", "engine", "orders"}
                                             : std::vector<std::string>{"orders"};
  }
  const auto wants = [&](const char* part) {
    return std::ranges::find(arguments.parts, part) != arguments.parts.end();
  };
  if (!orders.program.empty() && (wants("echo") || wants("engine"))) {
    return {StatusCode::kInvalidArgument, "--program works only with --parts orders"};
  }
  std::map<std::string, MemberFigures> members;
  for (const auto& [name, kind] :
       {std::pair("echo", MemberKind::kEcho), std::pair("engine", MemberKind::kEngine)}) {
    if (!wants(name)) {
      continue;
    }
    const auto figures = MeasureMembers(kind, orders.members, orders.directory + "-" + name,
                                        orders.cluster_settings, arguments.load);
    std::error_code ignored;
    std::filesystem::remove_all(orders.directory + "-" + name, ignored);
    if (!figures) {
      return figures.error();
    }
    members[name] = *figures;
  }
  std::string text;
  if (arguments.json) {
    text = "{" + MembersJson(members);
  } else if (!members.empty()) {
    text = MembersText(orders.members, members);
  }
  if (wants("orders")) {
    LOCKSTEP_ASSIGN_OR_RETURN(const auto figures, MeasureClusterOrders(orders));
    text += arguments.json ? "\"orders\":" + OrdersJson(orders, figures) + ","
                           : OrdersText(orders, figures);
  }
  if (arguments.json) {
    text.back() = '}';
    text += '\n';
  }
  std::fputs(text.c_str(), stdout);
  return Status::Ok();
}

}  // namespace

void AddClusterBench(CLI::App& bench, int& exit_code) {
  CLI::App& cluster = *bench.add_subcommand(
      "cluster", "A cluster on this machine: round trips, throughput, idling, restart");
  auto arguments = std::make_shared<ClusterArguments>();
  ClusterOrdersOptions& orders = arguments->orders;
  cluster.add_option("--members", orders.members, "Number of nodes")
      ->check(CLI::IsMember({1, 3, 5}))
      ->capture_default_str();
  cluster
      .add_option("--parts", arguments->parts,
                  "echo: a bare Aeron Cluster, as the baseline; engine: a node without gateways; "
                  "orders: complete nodes, over the binary protocol")
      ->delimiter(',')
      ->check(CLI::IsMember({"echo", "engine", "orders"}));
  AddProgramOption(cluster, orders.program);
  cluster
      .add_option("--warm-up-seconds", orders.warm_up_seconds,
                  "Duration of the unmeasured load that complete nodes get first")
      ->check(CLI::NonNegativeNumber)
      ->capture_default_str();
  cluster.add_option("--rate", orders.rate, "Orders per second while round trips are measured")
      ->check(CLI::PositiveNumber)
      ->capture_default_str();
  cluster.add_option("--seconds", orders.seconds, "Duration of that measurement; 0 skips it")
      ->check(CLI::NonNegativeNumber)
      ->capture_default_str();
  cluster
      .add_option("--orders", orders.flood.orders,
                  "Orders in the flood, which runs at full speed and ends when every node's "
                  "history has stored them; 0 skips it")
      ->capture_default_str();
  cluster
      .add_option("--in-flight", orders.flood.in_flight,
                  "Maximum orders in flight during the flood")
      ->check(CLI::PositiveNumber)
      ->capture_default_str();
  cluster
      .add_option("--cores", arguments->cores,
                  "Cores on which the media driver, consensus module and engine spin; default: "
                  "they sleep when idle")
      ->delimiter(',')
      ->expected(3);
  cluster.add_flag("--file-sync", arguments->file_sync,
                   "Sync the log and send small datagrams, as deploy/ does on Ethernet");
  cluster.add_flag(
      "--trades", orders.flood.trades,
      "Every order trades; by default an order rests, and the next command cancels it");
  cluster
      .add_option("--idle-seconds", orders.idle_seconds,
                  "Duration of the idle measurement; 0 skips it")
      ->capture_default_str();
  cluster.add_flag("--restarts,!--no-restarts", orders.restarts,
                   "Kill and restart nodes at the end");
  cluster.add_option("--dir", arguments->directory,
                     "Directory for the nodes' data; default: the system's temporary directory");
  cluster.add_flag("--json", arguments->json, "Print one JSON object instead of a table");
  SetBenchCallback(cluster, exit_code, [arguments] { return MeasureCluster(*arguments); });
}

}  // namespace lockstep
