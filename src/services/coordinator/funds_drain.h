// Moves all free balances from one cluster to another, by ordinary transfers. Safe to repeat.
// Threads: runs on the caller's thread, and blocks.
#pragma once

#include <cstddef>
#include <string>
#include <vector>

#include "base/status.h"
#include "recovery/reconcile/reconciler.h"

namespace lockstep {

struct DrainReport {
  std::size_t transfers = 0;
  std::vector<std::string> remaining;  // one line for each balance that stays, with the reason
};

// Returns when the transfers have ended. kUnavailable: no Coordinator completes them.
[[nodiscard]] Result<DrainReport> DrainFunds(const ClusterCall& call, const std::string& from,
                                             const std::string& to);

}  // namespace lockstep
