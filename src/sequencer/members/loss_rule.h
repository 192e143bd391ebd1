// When a cluster must assume that it has lost acknowledged entries (docs/recover/timelines.md).
//
// A majority had each acknowledged entry, so an entry can be lost only if a majority is in doubt.
// Every election then needs a member in doubt. Such members stay out of elections until all others
// have noted the loss, so that the winner begins a timeline.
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

// The calling node must be in doubt itself. A running leader has every acknowledged entry.
[[nodiscard]] inline bool MayHaveLostEntries(std::span<const NodeStatus> others,
                                             std::size_t members) {
  const auto in_doubt =
      std::ranges::count_if(others, [](const NodeStatus& one) { return !one.log_doubt.empty(); });
  return !HasLeader(others) && 1 + static_cast<std::size_t>(in_doubt) > members / 2;
}

// Returns a member that has not yet noted that the entries after `position` may be lost, or null.
[[nodiscard]] inline const NodeStatus* FindUninformed(std::span<const NodeStatus> others,
                                                      std::int64_t position) {
  const auto found = std::ranges::find_if(others, [position](const NodeStatus& one) {
    return one.newest_rules >= kRulesOfTimelines && one.lost_after < position &&
           one.applied <= position;
  });
  return found == others.end() ? nullptr : &*found;
}

}  // namespace lockstep
