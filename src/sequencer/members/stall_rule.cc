#include "sequencer/members/stall_rule.h"

#include <algorithm>
#include <utility>

namespace lockstep {

bool StallRule::HasStalled(const ElectionProgress& own, std::int64_t last_cycle_ns,
                           std::span<const NodeStatus> others, std::int64_t now_ns) {
  // A pause of the whole process does not count.
  const std::int64_t passed_ns = std::min(now_ns - std::exchange(last_ns_, now_ns), kNsPerSecond);
  const auto free_members =
      1 + static_cast<std::size_t>(std::ranges::count(others, false, &NodeStatus::is_held));
  const bool knows_leader = own.names_leader && now_ns - last_cycle_ns < kNsPerSecond;
  if (std::exchange(last_, own) != own || knows_leader || own.is_held) {
    stalled_ns_ = 0;
  } else if (free_members > cluster_size_ / 2) {
    stalled_ns_ += passed_ns;
  }
  return stalled_ns_ >= kStallNs;
}

}  // namespace lockstep
