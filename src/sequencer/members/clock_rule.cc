#include "sequencer/members/clock_rule.h"

#include <algorithm>

namespace lockstep {

std::int64_t ClockOffsetNs(std::vector<std::int64_t> offsets_ns, std::size_t members) {
  // The zeros are this node itself and the nodes that do not respond.
  offsets_ns.resize(std::max(members, offsets_ns.size() + 1), 0);
  const auto middle = offsets_ns.begin() + static_cast<std::ptrdiff_t>(offsets_ns.size() / 2);
  std::ranges::nth_element(offsets_ns, middle);
  return *middle;
}

}  // namespace lockstep
