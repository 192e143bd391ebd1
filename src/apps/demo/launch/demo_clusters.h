// The servers of `lockstep demo --cluster`: an Auth service, the clusters A, B and C, a Coordinator
// and an edge. A trades BTCUSDT, B trades ETHUSDT, and C trades the perpetual.
//
// Lifetime: `processes` must outlive this object, whose destructor stops all of them.
#pragma once

#include <array>
#include <optional>
#include <string>
#include <string_view>

#include "apps/demo/launch/demo_processes.h"
#include "base/status.h"
#include "client/routing/partition_map.h"

namespace lockstep {

inline constexpr std::array<std::string_view, 3> kDemoClusterNames = {"A", "B", "C"};

class DemoClusters {
 public:
  // The servers use this many consecutive ports. The first is the edge's.
  static constexpr int kPorts = 170;

  // With one node, each cluster is a standalone exchange.
  DemoClusters(DemoProcesses& processes, const std::string& directory, int first_port, int nodes);
  ~DemoClusters();
  DemoClusters(const DemoClusters&) = delete;
  DemoClusters& operator=(const DemoClusters&) = delete;

  // Returns when the edge serves both spot symbols.
  [[nodiscard]] Status Start();

  [[nodiscard]] std::string edge() const;
  [[nodiscard]] std::string coordinator() const;
  [[nodiscard]] std::string auth() const;
  [[nodiscard]] std::string keys_directory() const { return directory_ + "/keys"; }
  [[nodiscard]] std::string HttpAddress(std::string_view cluster, int member) const;
  // The node's name in DemoProcesses.
  [[nodiscard]] static std::string NodeName(std::string_view cluster, int member);

  [[nodiscard]] Result<PartitionMap> FetchMap() const;
  // The member that accepts commands; nullopt unless all others follow it, under the newest rules.
  [[nodiscard]] std::optional<int> SettledLeader(std::string_view cluster) const;

 private:
  [[nodiscard]] Status StartAuth();
  [[nodiscard]] Status StartNodes();
  [[nodiscard]] Status AwaitDevMarket(std::string_view cluster) const;
  [[nodiscard]] Status StartCoordinator();
  [[nodiscard]] Status StartEdge();
  [[nodiscard]] std::string NodeSettings(std::string_view cluster, int member) const;
  // Each node has ten ports: HTTP, the binary protocol, and then Aeron's.
  [[nodiscard]] int FirstPortOf(std::string_view cluster, int member) const;

  DemoProcesses& processes_;
  const std::string directory_;
  const int first_port_;
  const int nodes_;
  std::string drivers_directory_;  // the nodes' shared memory; empty: not created
};

}  // namespace lockstep
