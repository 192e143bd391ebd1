// Checks the repaired books against what the custody holds. A paid withdrawal that the custody's
// record omits shows up here, as funds that the books still count.
#pragma once

#include <span>

#include "admin/api/cluster_facts.h"
#include "base/status.h"
#include "recovery/reconcile/reconciler.h"

namespace lockstep {

// Changes nothing. kInvalidArgument: a holding has an unknown asset or an invalid amount, or a
// parked withdrawal's asset has none. A record without any holding passes.
[[nodiscard]] Status ValidateHoldings(const ClusterFacts& custodian, const CustodyRecord& record);

// Requires valid holdings, and the facts of all clusters after their repairs.
// kInvalidArgument: the custody holds less than the books say.
[[nodiscard]] Status CheckHoldings(std::span<const ClusterFacts> clusters,
                                   const ClusterFacts& custodian, const CustodyRecord& record,
                                   std::span<const CustodyRecord::Deposit> uncredited);

}  // namespace lockstep
