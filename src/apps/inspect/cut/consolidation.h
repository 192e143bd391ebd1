// Adds up a consistent cut: what each account is owed, and what the custody should hold.
//
// Units: each asset's smallest unit. Assets of different clusters are matched by a current or
// former name, because a renaming reaches the clusters one by one.
// Threads: any.
#pragma once

#include <cstdint>
#include <set>
#include <string>
#include <vector>

#include "apps/inspect/cut/cluster_cut.h"
#include "base/status.h"
#include "history/liabilities/proof_file.h"
#include "protocol/decimal.h"

namespace lockstep {

struct ConsolidatedAsset {
  AssetLiabilities owed{};
  std::set<std::string> names{};  // the current one and the former ones
  std::int64_t spot = 0;          // free and locked
  std::int64_t futures = 0;       // each account's equity on each cluster, if above 0
  std::int64_t withdrawals = 0;   // open ones, with their fees
  std::int64_t in_transit = 0;    // transfers that no cluster has credited
  std::int64_t liabilities = 0;   // sum of the four above; equals the total of `owed`
  std::int64_t fees = 0;
  std::int64_t insurance = 0;     // the funds' equity
  std::int64_t net_deposits = 0;  // deposits less confirmed withdrawals
  std::int64_t claimed = 0;       // withdrawals that the custody may already have paid
  std::int64_t held = 0;          // deposits that have arrived and are not credited yet
  ExactAmount dust{};             // the parts of deposits below the smallest unit

  // Negative: the custody lacks this much. Positive: it holds this much more than the books show.
  // 0: `balance` agrees with the books. Requires balance >= 0.
  [[nodiscard]] ExactAmount CustodyDifference(ExactAmount balance) const;
};

// Sorted by name. kInvalidArgument: two clusters give an asset different scales, or a total does
// not fit int64.
[[nodiscard]] Result<std::vector<ConsolidatedAsset>> Consolidate(ClusterCut cut);

}  // namespace lockstep
