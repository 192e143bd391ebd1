// When a node whose log is in doubt may take part in elections
// (docs/recover/healing.md#a-node-in-doubt).
//
// Such a node may have lost entries that it acknowledged, and votes that it cast. To find out what
// it may have lost, it must first hear from either:
// - a majority of members with complete logs, one of which was in every majority with this node; or
// - all members, in which case nothing more can be known.
//
// The most complete log among them is the node's vote floor. Until the node has caught up with a
// leader, it votes only for members that reach the floor, and is a candidate only if it reaches the
// floor itself. It also takes no part in terms that those members already knew.
//
// A new cluster is the same case: all members have empty logs, so all must be present.
#pragma once

#include <cstddef>
#include <cstdint>
#include <optional>
#include <span>
#include <string>
#include <vector>

#include "base/log_state.h"
#include "sequencer/members/node_status.h"

namespace lockstep {

struct RecoveringNode {
  LogState log{};
  // An operator has written off these members, and any entries that only they have.
  std::vector<std::int32_t> given_up{};
  // A majority of empty logs may found a cluster without the other members.
  bool may_found = false;
};

struct RecoveryResponse {
  std::optional<LogState> floor{};  // empty: the node must wait
  std::string why_not{};            // the human-readable reason
};

// `others` holds the statuses that this process has received, `other_ids` all other members.
[[nodiscard]] RecoveryResponse FindVoteFloor(const RecoveringNode& node,
                                             std::span<const NodeStatus> others,
                                             std::span<const std::int32_t> other_ids);

// A member's log according to its status; empty: the member has not examined its files yet.
[[nodiscard]] std::optional<LogState> LogOf(const NodeStatus& status);

}  // namespace lockstep
