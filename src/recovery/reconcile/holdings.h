// Checks the repaired books against the custody system's balances, its *holdings*. If its record
// omits a paid withdrawal, that shows up here as funds that the books still count.
#pragma once

#include <span>

#include "admin/api/cluster_facts.h"
#include "base/status.h"
#include "recovery/reconcile/reconciler.h"

namespace lockstep {

// Changes nothing. kInvalidArgument: a holding has an unknown asset or an invalid amount, or the
// record has no holding for the asset of a parked withdrawal. A record without holdings passes.
[[nodiscard]] Status ValidateHoldings(const ClusterFacts& custodian, const CustodyRecord& record);

// Requires valid holdings, and the facts of all clusters after their repairs.
// kInvalidArgument: the custody holds less than the books say.
[[nodiscard]] Status CheckHoldings(std::span<const ClusterFacts> clusters,
                                   const ClusterFacts& custodian, const CustodyRecord& record,
                                   std::span<const CustodyRecord::Deposit> uncredited);

}  // namespace lockstep
