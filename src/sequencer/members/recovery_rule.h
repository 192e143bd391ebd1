// When a node whose log is in doubt may take part in elections (docs/recovery.md).
//
// Such a node may have forgotten entries that it acknowledged, and votes that it gave. So it first
// hears of enough other members to find what it may have forgotten:
// - of a majority of members with whole logs. One of them was in every majority with this node
// - or of all members: then no more can be known
//
// The most complete log among them is the node's floor. Until the node has caught up with a leader,
// it votes only for members that reach the floor, is a candidate only if it reaches the floor itself,
// and takes no part in terms that those members already knew.
//
// A new cluster is the same case: all members have empty logs, so all must be there.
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
  // An operator has given up these members, with whatever only they have.
  std::vector<std::int32_t> given_up{};
  // A majority of empty logs may found a cluster without the other members.
  bool may_found = false;
};

struct RecoveryResponse {
  std::optional<LogState> floor{};  // nothing: the node must wait
  std::string why_not{};            // for a person
};

// `others`: the statuses that this process has received. `other_ids`: all members but this one.
[[nodiscard]] RecoveryResponse FindVoteFloor(const RecoveringNode& node,
                                             std::span<const NodeStatus> others,
                                             std::span<const std::int32_t> other_ids);

// The log of this member as far as its status tells; nothing: it has not examined its files yet.
[[nodiscard]] std::optional<LogState> LogOf(const NodeStatus& status);

}  // namespace lockstep
