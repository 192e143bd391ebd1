// How much the pools of a cluster may hold: the smallest size in any member's settings, so that
// every node has room for everything in the log.
//
// Threads: any; the function has no state.
#pragma once

#include <cstddef>
#include <optional>
#include <span>
#include <vector>

#include "sequencer/members/node_status.h"

namespace lockstep {

// `own`: the sizes of this member; `peers`: the latest status of the others. Nothing: not all
// `members` have reported sizes, or one of them has a release that does not know sizes in the log.
// Then the sizes must not change.
[[nodiscard]] std::optional<std::vector<PoolSize>> MinPools(const std::vector<PoolSize>& own,
                                                            std::span<const NodeStatus> peers,
                                                            std::size_t members);

}  // namespace lockstep
