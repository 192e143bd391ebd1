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

// `own` holds this member's sizes, `peers` the latest status of the others. Empty if a member has
// not reported sizes, or its release cannot set them in the log; the sizes must then not change.
[[nodiscard]] std::optional<std::vector<PoolSize>> MinPools(const std::vector<PoolSize>& own,
                                                            std::span<const NodeStatus> peers,
                                                            std::size_t members);

}  // namespace lockstep
