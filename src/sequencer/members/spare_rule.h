// Whether a cluster would survive the loss of one more member.
//
// Threads: any; the function has no state.
#pragma once

#include <cstddef>
#include <cstdint>
#include <span>
#include <string>

#include "sequencer/members/node_status.h"

namespace lockstep {

struct SpareMembers {
  std::int64_t count = 0;  // how many more may fail while a majority trades; negative: none trades
  std::string unfit;       // the members that respond but count as lost, each with the reason
};

// `responding` has the status of each member that responds, and `members` is the cluster's size.
[[nodiscard]] SpareMembers CountSpareMembers(std::span<const NodeStatus> responding,
                                             std::size_t members);

}  // namespace lockstep
