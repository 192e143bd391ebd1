// Whether a starting node may take part in elections yet.
//
// A former leader's log may end with entries that no majority had. If the node returns before a
// majority has recorded the new leader's entries, Aeron may count this tail as acknowledging them:
// it compares positions and ignores terms. Leaders with RaftRules.java count correctly, but an
// older program may be the leader during an upgrade.
// So the node waits until a majority without it follows one leader, and that leader has committed
// more than the node's log contains. After that, its position can only acknowledge committed
// entries.
// If there is no leader, for example after all nodes were down, every node is needed and may join.
// A node whose log is in doubt must also pass recovery_rule.h.
//
// A one-member cluster grows when its member restarts with more members in its settings. Until then
// it commits alone, so the new members only copy its data, and take part in no election.
#pragma once

#include <cstddef>
#include <cstdint>
#include <span>
#include <string>

#include "sequencer/members/node_status.h"

namespace lockstep {

struct JoinResponse {
  bool may_join = false;
  bool is_led = false;  // there is a leader for the node to follow
  // The node can never join with its current log: every node has purged the entries that come next,
  // or the cluster's log has a different base.
  bool needs_reseed = false;
  std::string why_not{};  // the human-readable reason
};

struct Newcomer {
  std::int32_t member = -1;
  std::int64_t recorded = 0;  // position at which the node's recorded log ends
  std::int64_t log_base = 0;  // see NodeStatus
};

// Whether the node's settings name no other member.
[[nodiscard]] inline bool RunsAlone(const NodeStatus& node) { return node.members.size() == 1; }

// `others` holds the status of each other node that has responded.
[[nodiscard]] JoinResponse MayJoin(const Newcomer& newcomer, std::span<const NodeStatus> others,
                                   std::size_t cluster_size);

// A human-readable reason why this node cannot follow the current leader with its log. Empty: it
// can, or there is no leader. Also used for nodes that have already joined: only the leader's
// status counts, so that a newcomer cannot drive out existing members.
[[nodiscard]] std::string ReseedReason(const Newcomer& newcomer,
                                       std::span<const NodeStatus> others);

}  // namespace lockstep
