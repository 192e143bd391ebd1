// When a cluster must assume that it has lost acknowledged entries (docs/recover/timelines.md).
//
// A majority had each such entry, so one can be missing only if a majority is in doubt. No leader
// can then be elected without a member in doubt. Those members stay out of elections until all
// others have noted the loss, so the winner begins a timeline.
#pragma once

#include <algorithm>
#include <cstddef>
#include <cstdint>
#include <span>

#include "protocol/rules.h"
#include "sequencer/members/node_status.h"

namespace lockstep {

[[nodiscard]] inline bool HasLeader(std::span<const NodeStatus> others) {
  return std::ranges::count(others, ClusterRole::kLeader, &NodeStatus::role) != 0;
}

// For a node that is in doubt itself. A running leader has every acknowledged entry.
[[nodiscard]] inline bool MayHaveLostEntries(std::span<const NodeStatus> others,
                                             std::size_t members) {
  const auto in_doubt =
      std::ranges::count_if(others, [](const NodeStatus& one) { return !one.log_doubt.empty(); });
  return !HasLeader(others) && 1 + static_cast<std::size_t>(in_doubt) > members / 2;
}

// Returns a member that must still note the loss of all after `position`, or null.
[[nodiscard]] inline const NodeStatus* FindUninformed(std::span<const NodeStatus> others,
                                                      std::int64_t position) {
  const auto found = std::ranges::find_if(others, [position](const NodeStatus& one) {
    return one.newest_rules >= kRulesOfTimelines && one.lost_after < position &&
           one.applied <= position;
  });
  return found == others.end() ? nullptr : &*found;
}

}  // namespace lockstep
