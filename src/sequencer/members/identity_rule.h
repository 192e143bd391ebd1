// Which cluster a node belongs to. Members with different cluster ids have different logs, even if
// their terms and positions agree, so they never count each other.
//
// A node has no id until its cluster is founded, or until all members' versions support ids.
#pragma once

#include <cstddef>
#include <span>
#include <string>
#include <vector>

#include "sequencer/members/node_status.h"

namespace lockstep {

// The statuses of the members that do not belong to another cluster. A node without an id adopts
// the majority's id.
[[nodiscard]] std::vector<NodeStatus> FilterSameCluster(std::string own_id,
                                                        std::vector<NodeStatus> others,
                                                        std::size_t cluster_size);

// The id that a majority of all members reports; empty: there is none.
[[nodiscard]] std::string MajorityClusterId(std::span<const NodeStatus> others,
                                            std::size_t cluster_size);

// The distinct ids that these members report, sorted.
[[nodiscard]] std::vector<std::string> ClusterIdsOf(std::span<const NodeStatus> others);

}  // namespace lockstep
