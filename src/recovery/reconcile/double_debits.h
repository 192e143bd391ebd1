// Finds lost withdrawals that a repair would debit twice: an operator may have debited one by hand,
// or a connector has claimed its id.
#pragma once

#include <span>
#include <string>

#include "admin/api/cluster_facts.h"
#include "base/status.h"
#include "protocol/timeline/timeline.h"
#include "recovery/reconcile/reconciler.h"

namespace lockstep {

// Returns why `payout` may be a second debit, or empty. Reads the account's ledger on all clusters.
// Requires that `custodian` has the payout's asset. Errors: a ledger cannot be read.
[[nodiscard]] Result<std::string> FindDoubleDebit(const ClusterCall& call,
                                                  std::span<const ClusterFacts> clusters,
                                                  const ClusterFacts& custodian,
                                                  const TimelineRequest& payout);

}  // namespace lockstep
