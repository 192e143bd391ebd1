// Whether a node that must replace its data may take a copy from another node, and from which one.
//
// It may not always do so at once: an entry that this node has acknowledged may have a majority
// only because of this node. So the node keeps its data until a majority without it follows one
// leader, has equal digests, and has committed more than this node's log contains.
// Threads: any; the functions have no state.
#pragma once

#include <cstddef>
#include <cstdint>
#include <span>
#include <string>
#include <vector>

#include "sequencer/members/join_gate.h"
#include "sequencer/members/node_status.h"

namespace lockstep {

struct HealResponse {
  // Members of that majority that are serving, best one first: followers that are up to date, the
  // leader last.
  std::vector<std::int32_t> donors{};
  std::string why_not{};  // the reason if there are no donors, for a person
};

// `others`: the status of each other node that has answered.
[[nodiscard]] HealResponse WhoCanHeal(const Newcomer& own, std::span<const NodeStatus> others,
                                      std::size_t cluster_size);

}  // namespace lockstep
