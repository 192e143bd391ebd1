// What a member of a cluster has in its log, in the terms in which Raft compares members.
#pragma once

#include <compare>
#include <cstdint>

namespace lockstep {

// The greater one ends the more complete log.
struct LastEntry {
  std::int64_t term = -1;     // -1: the log is empty
  std::int64_t position = 0;  // after the entry

  friend auto operator<=>(const LastEntry&, const LastEntry&) = default;
};

struct LogState {
  LastEntry end{};
  std::int64_t newest_term = -1;  // in which the member has voted, been a candidate or followed

  friend bool operator==(const LogState&, const LogState&) = default;
};

}  // namespace lockstep
