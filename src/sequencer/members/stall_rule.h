// Detects an election that hangs on this node. Some of Aeron's waits have no time-out, and only a
// process restart ends them.
//
// A node has stalled if, for kStallNs, it has known no leader and its log and state have not
// advanced, although a majority of members could take part. A node whose sequencer thread is stuck
// knows no leader: an election can hang in the duty cycle that starts it, while the old one is still named.
// Threads: one.
#pragma once

#include <cstddef>
#include <cstdint>
#include <span>

#include "base/log_state.h"
#include "base/time_units.h"
#include "sequencer/members/node_status.h"

namespace lockstep {

struct ElectionProgress {
  bool names_leader = false;
  bool is_held = false;
  LastEntry log_end{};
  std::int64_t applied = 0;

  friend bool operator==(const ElectionProgress&, const ElectionProgress&) = default;
};

class StallRule {
 public:
  // Far longer than the slowest election with all its back-off.
  static constexpr std::int64_t kStallNs = 30 * kNsPerSecond;

  explicit StallRule(std::size_t cluster_size) : cluster_size_(cluster_size) {}

  // Call this a few times a second, with monotonic time, once the node has loaded its snapshot.
  // `last_cycle_ns` is when the sequencer thread last finished a duty cycle. `others` holds the
  // members that have responded recently.
  [[nodiscard]] bool HasStalled(const ElectionProgress& own, std::int64_t last_cycle_ns,
                                std::span<const NodeStatus> others, std::int64_t now_ns);

 private:
  const std::size_t cluster_size_;
  ElectionProgress last_;
  std::int64_t last_ns_ = 0;
  std::int64_t stalled_ns_ = 0;
};

}  // namespace lockstep
