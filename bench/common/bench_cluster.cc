#include "bench/common/bench_cluster.h"

#include <time.h>

#include <CLI/CLI.hpp>
#include <algorithm>
#include <filesystem>

#include "base/clock.h"
#include "base/os/program_folder.h"
#include "base/time_units.h"
#include "bench/common/process_metrics.h"
#include "testing/launch/wireguard_mesh.h"

namespace lockstep {

Status StartBenchCluster(const BenchClusterOptions& options, std::unique_ptr<LocalCluster>& cluster,
                         KeysFile& keys) {
  // A bare file name would be looked up in PATH.
  const std::string program = options.program.empty()
                                  ? BesideProgram("lockstep")
                                  : std::filesystem::absolute(options.program).string();
  LOCKSTEP_ASSIGN_OR_RETURN(cluster,
                            LocalCluster::Make({.executable = program,
                                                .directory = options.directory,
                                                .members = options.members,
                                                .cluster_settings = options.cluster_settings,
                                                .more_settings = options.more_settings,
                                                .hosts = options.hosts}));
  for (int member = 0; options.uses_wireguard && member < options.members; ++member) {
    LOCKSTEP_RETURN_IF_ERROR(WireGuardMesh::UseIn(cluster->settings_path(member)));
  }
  if (Status started = cluster->StartAll(); !started.ok()) {
    return started;
  }
  LOCKSTEP_ASSIGN_OR_RETURN(keys, ReadKeysFile(cluster->keys_path()));
  return Status::Ok();
}

Status AwaitOnAllNodes(const LocalCluster& cluster, const std::string& metric, double end) {
  constexpr std::int64_t kMaxStandstillNs = 60 * kNsPerSecond;
  // Each poll costs the node CPU time, and the nodes need it.
  constexpr std::int64_t kMetricsPollNs = 25 * kNsPerMs;
  const SystemClock clock;
  for (int member = 0; member < cluster.size(); ++member) {
    double position = 0;
    for (std::int64_t advanced_ns = clock.MonotonicNs();; SleepNs(kMetricsPollNs)) {
      auto metrics = FetchMetrics(cluster.http_address(member));
      if (metrics && (*metrics)[metric] > position) {
        position = (*metrics)[metric];
        advanced_ns = clock.MonotonicNs();
      }
      if (position >= end) {
        break;
      }
      LOCKSTEP_RETURN_IF_ERROR(CheckNodesRun(cluster));
      if (clock.MonotonicNs() - advanced_ns > kMaxStandstillNs) {
        return {StatusCode::kUnavailable,
                metric + " of node " + std::to_string(member) + " does not advance"};
      }
    }
  }
  return Status::Ok();
}

Status CheckNodesRun(const LocalCluster& cluster) {
  for (int member = 0; member < cluster.size(); ++member) {
    if (!cluster.IsRunning(member)) {
      return {StatusCode::kUnavailable, "node " + std::to_string(member) + " has exited"};
    }
  }
  return Status::Ok();
}

// A node may publish its applied position a moment after the response, so that one would not do.
Result<double> CommittedPosition(const LocalCluster& cluster) {
  double end = 0;
  for (int member = 0; member < cluster.size(); ++member) {
    LOCKSTEP_ASSIGN_OR_RETURN(auto metrics, FetchMetrics(cluster.http_address(member)));
    end = std::max(end, metrics["lockstep_log_committed_position"]);
  }
  return end;
}

int CountLeaderChanges(const LocalCluster& cluster, std::size_t first_line) {
  return static_cast<int>(std::ranges::count_if(
      cluster.Lines(first_line),
      [](const NodeLine& line) { return line.text.contains(" takes commands"); }));
}

CLI::Option* AddProgramOption(CLI::App& command, std::string& program) {
  return command
      .add_option("--program", program,
                  "The lockstep executable that the nodes run, for example an earlier release; "
                  "default: this build")
      ->check(CLI::ExistingFile);
}

void SleepNs(std::int64_t ns) {
  const timespec pause = {ns / kNsPerSecond, ns % kNsPerSecond};
  nanosleep(&pause, nullptr);
}

}  // namespace lockstep
