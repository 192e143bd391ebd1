// A cut is one balance sheet from each cluster. It is consistent if no sheet shows the effect of a
// step that another cluster's sheet has not taken yet. Only transfers and migrations move money
// between clusters, so their numbers decide this, whatever the clocks say.
//
// Threads: any.
#pragma once

#include <cstddef>
#include <cstdint>
#include <map>
#include <optional>
#include <span>
#include <string>
#include <string_view>
#include <vector>

#include "base/status.h"
#include "engine/balance_sheet.h"
#include "protocol/reference_data.h"

namespace lockstep {

struct ClusterSheet {
  std::string name{};
  BalanceSheet sheet{};
  std::vector<AssetInfo> assets{};
  std::vector<std::uint32_t> symbols{};  // ids
  std::map<AssetId, std::vector<std::string>> former_names{};
};

using ClusterCut = std::span<const ClusterSheet>;

// A cluster whose sheet is too early for the others.
struct CutLag {
  std::size_t cluster;  // index in the cut
  std::string reason;
};

// Returns nothing if the cut is consistent. kInvalidArgument: a cluster is missing or misnamed.
[[nodiscard]] Result<std::optional<CutLag>> FindLag(ClusterCut cut);

// Whether `target` has credited a transfer that is still open on `source`. False if the cut lacks
// the target.
[[nodiscard]] bool IsCredited(ClusterCut cut, std::string_view source, std::string_view target,
                              std::uint64_t number);

}  // namespace lockstep
