#include "sequencer/members/identity_rule.h"

#include <algorithm>
#include <set>

namespace lockstep {

std::vector<NodeStatus> FilterSameCluster(std::string own_id, std::vector<NodeStatus> others,
                                          std::size_t cluster_size) {
  if (own_id.empty()) {
    own_id = MajorityClusterId(others, cluster_size);
  }
  std::erase_if(others, [&](const NodeStatus& other) {
    return !own_id.empty() && !other.cluster_id.empty() && other.cluster_id != own_id;
  });
  return others;
}

std::string MajorityClusterId(std::span<const NodeStatus> others, std::size_t cluster_size) {
  for (const std::string& id : ClusterIdsOf(others)) {
    if (static_cast<std::size_t>(std::ranges::count(others, id, &NodeStatus::cluster_id)) >
        cluster_size / 2) {
      return id;
    }
  }
  return {};
}

std::vector<std::string> ClusterIdsOf(std::span<const NodeStatus> others) {
  std::set<std::string> ids;
  for (const NodeStatus& other : others) {
    if (!other.cluster_id.empty()) {
      ids.insert(other.cluster_id);
    }
  }
  return {ids.begin(), ids.end()};
}

}  // namespace lockstep
