#include "sequencer/members/purge_rule.h"

#include <algorithm>

namespace lockstep {

std::int64_t PurgeablePosition(std::span<const LogNeed> members, std::int64_t absence_limit_ns) {
  std::int64_t position = INT64_MAX;
  for (const LogNeed& member : members) {
    if (member.silent_ns > kPresentNs && member.silent_ns > absence_limit_ns) {
      continue;  // absent for too long: its needs no longer count
    }
    position = std::min(position, member.silent_ns > kPresentNs ? 0 : member.older_snapshot);
  }
  return position == INT64_MAX ? 0 : position;
}

}  // namespace lockstep
