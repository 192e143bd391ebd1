#include "sequencer/members/stall_rule.h"

#include <algorithm>
#include <utility>

namespace lockstep {

bool StallRule::HasStalled(const ElectionProgress& own, std::span<const NodeStatus> others,
                           std::int64_t now_ns) {
  // A pause of the whole process does not count.
  const std::int64_t passed_ns = std::min(now_ns - std::exchange(last_ns_, now_ns), kNsPerSecond);
  const auto free_members =
      1 + static_cast<std::size_t>(std::ranges::count(others, false, &NodeStatus::is_held));
  if (std::exchange(last_, own) != own || !own.is_electing) {
    stalled_ns_ = 0;
  } else if (free_members > cluster_size_ / 2) {
    stalled_ns_ += passed_ns;
  }
  return stalled_ns_ >= kStallNs;
}

}  // namespace lockstep
