#include "sequencer/members/recovery_rule.h"

#include <fmt/format.h>
#include <fmt/ranges.h>

#include <algorithm>

namespace lockstep {
namespace {

// A node that runs an earlier version is trusted while it follows a leader.
bool HasCompleteLog(const NodeStatus& status) {
  return status.knows_recovery ? status.log && status.log_doubt.empty() : status.leader >= 0;
}

}  // namespace

std::optional<LogState> LogOf(const NodeStatus& status) {
  return status.knows_recovery
             ? status.log
             : LogState{.end = {.term = status.term, .position = status.committed},
                        .newest_term = status.term};
}

RecoveryResponse FindVoteFloor(const RecoveringNode& node, std::span<const NodeStatus> others,
                               std::span<const std::int32_t> other_ids) {
#ifdef LOCKSTEP_PLANTED_NO_DOUBT
  // A test builds with this flag to show why the rule is needed.
  return {.floor = LogState()};
#endif
  LogState floor = node.log;
  std::vector<std::int32_t> missing;
  std::size_t complete = 0;
  std::size_t present = 1;
  for (const std::int32_t id : other_ids) {
    const auto status = std::ranges::find(others, id, &NodeStatus::member);
    if (const auto log = status == others.end() ? std::nullopt : LogOf(*status)) {
      floor.end = std::max(floor.end, log->end);
      floor.newest_term = std::max(floor.newest_term, log->newest_term);
      complete += HasCompleteLog(*status) ? 1U : 0U;
      ++present;
    } else if (std::ranges::count(node.given_up, id) == 0) {
      missing.push_back(id);
    }
  }
  const std::size_t majority = (other_ids.size() + 1) / 2 + 1;
  const bool is_new = floor.end.term < 0;
  if (missing.empty() || complete >= majority ||
      (node.may_found && is_new && present >= majority)) {
    return {.floor = floor};
  }
  return {.why_not = fmt::format(
              "{} {} must respond first, {}", missing.size() == 1 ? "member" : "members",
              fmt::join(missing, " and "),
              is_new ? "because a cluster is founded by all its members (or use --found)"
                     : "because acknowledged orders may exist only there (or use `lockstep cluster "
                       "recover`)")};
}

}  // namespace lockstep
