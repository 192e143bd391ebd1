// `lockstep admin reconcile`: runs ReconcileMoney, and aligns freezes and the map before reopening.
// Threads: runs on the caller's thread, and blocks.
#pragma once

#include "base/status.h"
#include "client/routing/partition_map.h"
#include "recovery/reconcile/reconciler.h"

namespace lockstep {

// `map` names the clusters, and `call` sends the requests for the cluster "" to the Coordinator.
// If `map` is null, `options` names the only cluster. Errors: those of ReconcileMoney.
[[nodiscard]] Result<MoneyReport> ReconcileExchange(const ClusterCall& call,
                                                    const PartitionMap* map, MoneyOptions options);

}  // namespace lockstep
