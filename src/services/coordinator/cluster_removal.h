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
  // If not, and no peer has dealt with it, it is only a name in the map.
  bool has_responded = false;
  std::vector<std::string> peers = {};
};

// Calls `done` once. kAlreadyExists: the cluster holds funds or has open transfers, or a cluster
// cannot tell.
void CheckRemoval(OperatorCalls& calls, const ClusterRemoval& removal,
                  const std::function<void(const Status&)>& done);

}  // namespace lockstep
