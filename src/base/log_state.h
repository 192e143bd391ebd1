// The state of a cluster member's log, in the form that Raft uses to compare members.
#pragma once

#include <compare>
#include <cstdint>

namespace lockstep {

// Ordered so that the more up-to-date log compares greater.
struct LastEntry {
  std::int64_t term = -1;     // -1: the log is empty
  std::int64_t position = 0;  // log position after the entry

  friend auto operator<=>(const LastEntry&, const LastEntry&) = default;
};

struct LogState {
  LastEntry end{};
  std::int64_t newest_term = -1;  // latest term in which the member voted, stood or followed

  friend bool operator==(const LogState&, const LogState&) = default;
};

}  // namespace lockstep
