// Whether a starting node may take part in elections yet.
//
// A former leader may have entries at its log's end that no majority had. If it comes back while a
// new leader's own entries are not yet recorded by a majority, Aeron may count this tail as an
// acknowledgement of them: it compares positions and ignores terms. Leaders with RaftRules.java no
// longer do, but while a cluster is upgraded, an older program may lead it.
// So the node waits until a majority without it follows one leader, and that leader has committed
// more than the node's log contains. After that, its position can only acknowledge committed
// entries.
// If no node leads, for example after all nodes were down, every node is needed, and it may join.
// A node whose log is in doubt must also pass recovery_rule.h.
#pragma once

#include <cstddef>
#include <cstdint>
#include <span>
#include <string>

#include "sequencer/members/node_status.h"

namespace lockstep {

struct JoinResponse {
  bool may_join = false;
  bool is_led = false;  // a leader exists that the node will follow; false: no node leads
  // With its present log the node can never join: every node has removed the entries that come
  // next, or the cluster's log began elsewhere.
  bool needs_reseed = false;
  std::string why_not{};  // the reason, for a person
};

struct Newcomer {
  std::int32_t member = -1;
  std::int64_t recorded = 0;  // position at which the node's recorded log ends
  std::int64_t log_base = 0;  // see NodeStatus
};

// `others`: the status of each other node that has answered.
[[nodiscard]] JoinResponse MayJoin(const Newcomer& newcomer, std::span<const NodeStatus> others,
                                   std::size_t cluster_size);

// Why this node cannot follow the present leader with the log that it has, for a person. Empty: it
// can, or no node leads. Also used for nodes that have already joined: only the leader's status
// counts, so that a newcomer cannot drive out existing members.
[[nodiscard]] std::string WhyReseed(const Newcomer& newcomer, std::span<const NodeStatus> others);

}  // namespace lockstep
