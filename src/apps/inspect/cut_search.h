// Moves the states of all clusters to a consistent cut near one moment.
//
// The clusters' clocks differ, so one time need not give a consistent cut. The search then advances
// the cluster that lags, in growing steps. If that cluster's log ends, it tries an earlier time.
#pragma once

#include <span>
#include <vector>

#include "apps/inspect/cluster_sources.h"
#include "apps/inspect/cut/cluster_cut.h"
#include "base/status.h"
#include "recovery/replay/log_source.h"

namespace lockstep {

// With several clusters, `moment` must be a time. kInvalidArgument: a cluster is missing or given
// twice, or its data does not reach the moment. kUnavailable: no consistent cut was found.
// kCorruption: the cluster that lags is on a timeline that has not been reconciled.
[[nodiscard]] Result<std::vector<ClusterSheet>> FindCut(std::span<const ClusterSource> sources,
                                                        LogMoment moment);

}  // namespace lockstep
