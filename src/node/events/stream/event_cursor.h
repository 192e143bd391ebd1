// A place in a cluster's event stream.
//
// A cursor names a log entry by its position and time. Both are the same on every replica and in
// every version. A log that has lost the entry may reuse the position, but only at a later time.
#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <string_view>

#include "recovery/replay/log_source.h"

namespace lockstep {

struct EventCursor {
  static constexpr std::uint32_t kFirstStatePart = 1;

  LogMoment entry = kStartOfLog;
  std::uint32_t cluster = 0;  // ClusterTag of the cluster that issued it
  // Not 0: the reader is downloading the state after `entry`, and has reached this part of it.
  std::uint32_t state_part = 0;
  // How many events of `state_part`, or else of `entry`, the reader has. For an entry, 0 means all.
  std::uint64_t events = 0;

  [[nodiscard]] bool IsWithinEntry() const { return state_part == 0 && events != 0; }
  [[nodiscard]] bool IsComplete() const { return state_part == 0 && events == 0; }
  [[nodiscard]] bool IsAt(const LogMoment& moment) const {
    return entry.position == moment.position && entry.time_ns == moment.time_ns;
  }
  // The reader needs no events of the entries up to this moment.
  [[nodiscard]] LogMoment Passed() const {
    return {.position = entry.position - (IsWithinEntry() ? 1 : 0), .time_ns = entry.time_ns};
  }

  // POSITION-TIME-CLUSTER, followed by -PART-EVENTS unless the cursor is complete.
  [[nodiscard]] std::string Text() const;
  [[nodiscard]] static std::optional<EventCursor> Parse(std::string_view text);
};

[[nodiscard]] std::uint32_t ClusterTag(std::string_view cluster_name);

}  // namespace lockstep
