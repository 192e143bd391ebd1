// Checks that no customer loses sight of any funds if a cluster leaves the map.
// Threads: the loop thread.
#pragma once

#include <functional>
#include <string>
#include <vector>

#include "base/status.h"
#include "services/coordinator/operator_calls.h"

namespace lockstep {

struct ClusterRemoval {
  std::string cluster;
  // If false, and no peer has had transfers with the cluster, the check passes without asking it.
  bool has_responded = false;
  std::vector<std::string> peers = {};
};

// Calls `done` once. kAlreadyExists: the cluster has funds or open transfers, or a query failed.
void CheckRemoval(OperatorCalls& calls, const ClusterRemoval& removal,
                  const std::function<void(const Status&)>& done);

}  // namespace lockstep
