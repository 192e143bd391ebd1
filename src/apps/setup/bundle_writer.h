// Writes the operator's directory of a cluster: a bundle for each host, the certificate authority,
// the first operator's API keys and the Prometheus configuration.
// Threads: the main thread.
#pragma once

#include <string>
#include <vector>

#include "apps/setup/cluster_plan.h"
#include "base/status.h"

namespace lockstep::setup {

// kInvalidArgument if the directory exists: it may hold the only copy of a cluster's keys.
[[nodiscard]] Status CheckUnused(const std::string& directory);

// The directory appears complete or not at all. kInvalidArgument: the Auth service rejects the
// operator's name or password; kIoError.
[[nodiscard]] Status WriteClusterDirectory(const ClusterPlan& plan, const std::string& password);

// Replaces the certificate in each bundle, and returns the paths of the certificates.
// kInvalidArgument, with nothing changed: there is no bundle, or one has another issuer.
[[nodiscard]] Result<std::vector<std::string>> RenewBundles(const std::string& directory);

}  // namespace lockstep::setup
