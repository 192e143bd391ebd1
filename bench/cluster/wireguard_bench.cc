#include "bench/cluster/wireguard_bench.h"

#include <fmt/format.h>
#include <unistd.h>

#include <CLI/CLI.hpp>
#include <cstdio>
#include <filesystem>
#include <memory>
#include <string>

#include "base/histogram.h"
#include "base/status.h"
#include "bench/cluster/cluster_orders.h"
#include "bench/common/bench_callback.h"
#include "bench/common/bench_cluster.h"
#include "testing/launch/private_network.h"
#include "testing/launch/wireguard_mesh.h"

namespace lockstep {
namespace {

struct WireGuardArguments {
  ClusterOrdersOptions orders;
  std::string directory;
  int rounds = 2;
};

// The sum of several runs.
struct TunnelFigures {
  Histogram round_trip_ns;
  double orders = 0;
  double seconds = 0;
  int leader_changes = 0;

  void Add(const ClusterOrdersFigures& run) {
    round_trip_ns.Merge(run.round_trip_ns);
    orders += static_cast<double>(run.flood.stored.accepted);
    seconds += run.flood.stored.seconds;
    leader_changes += run.flood.leader_changes;
  }
  [[nodiscard]] double Micros(double percentile) const {
    return static_cast<double>(round_trip_ns.Percentile(percentile)) / 1'000;
  }
  [[nodiscard]] double PerSecond() const { return orders / seconds; }
  void Print(const std::string& name) const {
    fmt::print("{:<24}{:>9.0f}{:>9.0f}{:>9.0f}{:>12.0f}{:>11}\n", name, Micros(50), Micros(90),
               Micros(99), PerSecond(), leader_changes);
    std::fflush(stdout);
  }
};

Status MeasureWireGuard(const WireGuardArguments& arguments) {
  ClusterOrdersOptions orders = arguments.orders;
  const auto network = PrivateNetwork::Make(orders.members);
  if (!network) {
    return {network.error().code(),
            "this benchmark needs root and `ip`: " + network.error().message()};
  }
  LOCKSTEP_ASSIGN_OR_RETURN(const auto mesh, WireGuardMesh::Make(**network));
  orders.hosts = (*network)->members();
  orders.directory =
      fmt::format("{}/lockstep-wireguard-{}",
                  arguments.directory.empty() ? std::filesystem::temp_directory_path().string()
                                              : arguments.directory,
                  getpid());
  fmt::print(
      "3 members in network namespaces, with {}\nround trips over SBE at {:.0f} orders/s; then {} "
      "orders at full speed, until every history has stored them\n",
      mesh->is_in_kernel() ? "the kernel's WireGuard" : "wireguard-go", orders.rate,
      orders.flood.orders);
  fmt::print("{:<24}{:>9}{:>9}{:>9}{:>12}{:>11}\n", "", "p50 us", "p90 us", "p99 us", "orders/s",
             "elections");
  TunnelFigures plain;
  TunnelFigures tunnelled;
  for (int round = 1; round <= arguments.rounds; ++round) {
    // The order alternates, so that a machine that speeds up or slows down favours neither side.
    for (const bool uses_wireguard : {round % 2 == 0, round % 2 != 0}) {
      orders.uses_wireguard = uses_wireguard;
      LOCKSTEP_ASSIGN_OR_RETURN(const auto run, MeasureClusterOrders(orders));
      TunnelFigures one;
      one.Add(run);
      one.Print(fmt::format("round {}, {}", round, uses_wireguard ? "WireGuard" : "plain"));
      (uses_wireguard ? tunnelled : plain).Add(run);
    }
  }
  plain.Print("all rounds, plain");
  tunnelled.Print("all rounds, WireGuard");
  fmt::print("WireGuard: {:+.0f} us at the median, {:+.0f} % orders/s\n",
             tunnelled.Micros(50) - plain.Micros(50),
             100 * (tunnelled.PerSecond() / plain.PerSecond() - 1));
  return Status::Ok();
}

}  // namespace

void AddWireGuardBench(CLI::App& bench, int& exit_code) {
  CLI::App& command = *bench.add_subcommand(
      "wireguard",
      "A cluster in network namespaces, without and with WireGuard; needs root and wg");
  auto arguments = std::make_shared<WireGuardArguments>();
  ClusterOrdersOptions& orders = arguments->orders;
  orders.idle_seconds = 0;
  orders.restarts = false;
  orders.flood.orders = 500'000;
  AddProgramOption(command, orders.program);
  command.add_option("--rounds", arguments->rounds, "Each round starts one cluster of each kind")
      ->check(CLI::PositiveNumber)
      ->capture_default_str();
  command
      .add_option("--warm-up-seconds", orders.warm_up_seconds,
                  "Duration of the unmeasured load that each cluster gets first")
      ->check(CLI::NonNegativeNumber)
      ->capture_default_str();
  command.add_option("--rate", orders.rate, "Orders per second while round trips are measured")
      ->check(CLI::PositiveNumber)
      ->capture_default_str();
  command.add_option("--seconds", orders.seconds, "Duration of that measurement")
      ->check(CLI::PositiveNumber)
      ->capture_default_str();
  command.add_option("--orders", orders.flood.orders, "Orders that are sent at full speed")
      ->check(CLI::Range(1'000, 1'000'000'000))
      ->capture_default_str();
  command.add_option("--dir", arguments->directory,
                     "Directory for the nodes' data; default: the system's temporary directory");
  SetBenchCallback(command, exit_code, [arguments] { return MeasureWireGuard(*arguments); });
}

}  // namespace lockstep
