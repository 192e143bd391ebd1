// Whether a node's clock is good enough to lead.
//
// A leader's clock stamps every entry, and clients' timestamps are compared with it. So a node does
// not lead if its clock is off by more than kMaxClockOffsetNs. The reference is the time on a
// majority of the members; nodes that do not respond count as agreeing with this node.
// Threads: any; the functions have no state.
#pragma once

#include <cstddef>
#include <cstdint>
#include <vector>

namespace lockstep {

inline constexpr std::int64_t kMaxClockOffsetNs = 1'000'000'000;

// This node's clock minus the median of all members' clocks. `offsets_ns`: this node's clock minus
// the clock of each other node that responds.
[[nodiscard]] std::int64_t ClockOffsetNs(std::vector<std::int64_t> offsets_ns, std::size_t members);

[[nodiscard]] constexpr bool MayLeadByClock(std::int64_t offset_ns) {
  return offset_ns <= kMaxClockOffsetNs && offset_ns >= -kMaxClockOffsetNs;
}

}  // namespace lockstep
