// Options for a client that waits for responses however long the cluster takes.
#pragma once

#include <string>
#include <vector>

#include "client/cluster_client.h"
#include "client/credentials.h"

namespace lockstep {

inline ClusterClientOptions NoDeadlineOptions(const std::vector<std::string>& addresses,
                                              const Credentials& credentials) {
  ClusterClientOptions options;
  options.nodes.assign(addresses.begin(), addresses.end());
  options.credentials = credentials;
  options.deadline_ms = 0;
  return options;
}

}  // namespace lockstep
