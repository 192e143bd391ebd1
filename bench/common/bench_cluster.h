// Starts and watches a local cluster for a benchmark.
//
// Threads: one caller.
#pragma once

#include <cstddef>
#include <cstdint>
#include <memory>
#include <string>
#include <vector>

#include "base/status.h"
#include "client/credentials.h"
#include "testing/launch/local_cluster.h"

namespace CLI {
class App;
class Option;
}  // namespace CLI

namespace lockstep {

// What deploy/ gives on Ethernet. Loopback would get larger datagrams.
inline constexpr const char* kShippedClusterSettings = "file_sync = 1\nmtu = 1408\n";

struct BenchClusterOptions {
  std::string program{};  // empty: the `lockstep` beside this program
  std::string directory{};
  int members = 3;
  std::string cluster_settings{};  // extra lines for the [cluster] section
  std::string more_settings{};     // extra sections
  std::vector<LocalHost> hosts{};  // empty: the loopback address
  bool uses_wireguard = false;     // a WireGuardMesh joins the hosts
};

// Starts all nodes and waits for a leader. After an error, `cluster` holds the output of the nodes
// that started, or is null if none did.
[[nodiscard]] Status StartBenchCluster(const BenchClusterOptions& options,
                                       std::unique_ptr<LocalCluster>& cluster, KeysFile& keys);

// kUnavailable: a node has exited.
[[nodiscard]] Status CheckNodesRun(const LocalCluster& cluster);
// Covers every command that has got a response.
[[nodiscard]] Result<double> CommittedPosition(const LocalCluster& cluster);
// Waits until this metric has reached `end`. kUnavailable: it has stood still for a minute.
[[nodiscard]] Status AwaitOnAllNodes(const LocalCluster& cluster, const std::string& metric,
                                     double end);
// Since this line of the nodes' output.
[[nodiscard]] int CountLeaderChanges(const LocalCluster& cluster, std::size_t first_line);

// Adds --program, which lets the same client measure another build.
CLI::Option* AddProgramOption(CLI::App& command, std::string& program);

void SleepNs(std::int64_t ns);

}  // namespace lockstep
