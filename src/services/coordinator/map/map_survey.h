// Asks the nodes and standbys for their cached maps, once a second. The keeper adopts a map that
// its store has lost. A promoted standby replaces its cluster's nodes in the map.
//
// The survey asks only addresses that an operator has set, or that a leader names as its standby.
// Threads: the loop thread; any thread may call differing_nodes.
// Lifetime: same as HttpClient.
#pragma once

#include <atomic>
#include <cstddef>
#include <functional>
#include <set>
#include <string>
#include <vector>

#include "base/status.h"
#include "client/routing/partition_map.h"
#include "net/client/http_client.h"
#include "net/io_thread.h"
#include "services/coordinator/map/cluster_records.h"
#include "services/coordinator/map/map_keeper.h"
#include "services/coordinator/map/node_map.h"
#include "services/coordinator/map/node_registry.h"

namespace lockstep {

class MapSurvey {
 public:
  MapSurvey(IoThread& loop, HttpClient& client, MapKeeper& keeper, const NodeRegistry& registry,
            ClusterRecords& records);

  // Call once, when the map and the records have been read. Calls `done` after the first round.
  void Start(const std::function<void()>& done);
  // Asks the nodes that an operator is about to put into the map. kInvalidArgument: a cluster that
  // has responded before would get another cluster's node.
  void AskNewNodes(const PartitionCluster& cluster, const std::function<void(const Status&)>& done);

  // How many nodes had another epoch than the keeper in the last round.
  [[nodiscard]] std::size_t differing_nodes() const { return differing_nodes_.load(); }

 private:
  struct AskedNode {
    std::string cluster;
    std::string address;
    bool is_standby = false;
    bool has_responded = false;
    NodeMap report = {};  // empty if the node's version lacks the route
  };
  using Round = std::vector<AskedNode>;

  void AskAll(const std::function<void()>& done);
  void Ask(Round nodes, const std::function<void(const Round&)>& done);
  void OfferMaps(const Round& round);
  void FollowSite(const AskedNode& node);
  // Returns the address of the cluster's leader; empty: no node of the map leads.
  [[nodiscard]] std::string LeaderOf(const std::string& cluster) const;

  IoThread& loop_;
  HttpClient& client_;
  MapKeeper& keeper_;
  const NodeRegistry& registry_;
  ClusterRecords& records_;
  std::set<std::string> compared_;  // the addresses that responded in the last round
  std::atomic<std::size_t> differing_nodes_ = 0;
};

}  // namespace lockstep
