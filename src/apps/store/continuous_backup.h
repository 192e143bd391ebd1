// lockstep cluster store backup: keeps a store up to date until SIGTERM.
#pragma once

#include "apps/store/store_arguments.h"
#include "base/status.h"
#include "node/cluster/cluster_survey.h"

namespace lockstep {

// Returns only if the backup cannot start. Later it ends the process itself, because the download
// of a base backup cannot be interrupted.
Status RunContinuousBackup(const ClusterArguments& cluster, const StoreArguments& arguments);

}  // namespace lockstep
