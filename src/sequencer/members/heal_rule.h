// Whether a node that must replace its data may copy it from another node, and from which one.
//
// The node may have to wait: an entry that it acknowledged may have a majority only because of this
// node. So the node keeps its data until a majority without it follows one leader, has equal
// digests, and has committed more than this node's log contains.
// Threads: any; the functions have no state.
#pragma once

#include <cstddef>
#include <cstdint>
#include <span>
#include <string>
#include <vector>

#include "base/time_units.h"
#include "sequencer/members/join_gate.h"
#include "sequencer/members/node_status.h"

namespace lockstep {

struct HealResponse {
  // The serving members of that majority, best first: up-to-date followers, then the leader.
  std::vector<std::int32_t> donors{};
  std::string why_not{};  // the human-readable reason if there are no donors
};

// `others` holds the status of each other node that has responded.
[[nodiscard]] HealResponse FindHealDonors(const Newcomer& own, std::span<const NodeStatus> others,
                                          std::size_t cluster_size);

// How long a running node must report a faulty history before it may leave. A status can be two
// seconds old, so another member may still leave 2 s after the report, and be missed 2 s later.
inline constexpr std::int64_t kHealNoticeNs = 4 * kNsPerSecond;

// Whether a running node, even the leader, may leave the cluster to replace its history. A majority
// must be able to trade without it. If several histories are faulty, the lowest member id that can
// heal leaves first. `reported_for_ns` is how long the node's status has shown the fault.
[[nodiscard]] bool MayLeaveToHeal(std::int32_t member, std::int64_t reported_for_ns,
                                  std::span<const NodeStatus> others, std::size_t cluster_size);

}  // namespace lockstep
