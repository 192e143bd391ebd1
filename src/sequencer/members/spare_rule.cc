#include "sequencer/members/spare_rule.h"

#include <fmt/format.h>

#include <algorithm>

#include "base/time_units.h"

namespace lockstep {
namespace {

// Well above the age of a status. A follower applies only what it has recorded, and an idle cluster
// logs Ticks, so a node that has stopped recording soon lags this far.
constexpr std::int64_t kMaxFitLagNs = 10 * kNsPerSecond;

std::string WhyUnfit(const NodeStatus& node, std::int64_t newest_ns) {
  if (node.phase != NodePhase::kServing) {
    return fmt::format("is {}", PhaseName(node.phase));
  }
  if (!node.log_doubt.empty()) {
    return "may lack entries";
  }
  if (node.leader < 0) {
    return "sees no leader";
  }
  if (node.applied_ns != 0 && newest_ns - node.applied_ns > kMaxFitLagNs) {
    return fmt::format("is {} s behind", (newest_ns - node.applied_ns) / kNsPerSecond);
  }
  return {};
}

}  // namespace

SpareMembers CountSpareMembers(std::span<const NodeStatus> responding, std::size_t members) {
  std::int64_t newest_ns = 0;
  for (const NodeStatus& node : responding) {
    newest_ns = std::max(newest_ns, node.applied_ns);
  }
  SpareMembers spare{.count = -static_cast<std::int64_t>(members / 2 + 1), .unfit = {}};
  for (const NodeStatus& node : responding) {
    if (const std::string why = WhyUnfit(node, newest_ns); why.empty()) {
      ++spare.count;
    } else {
      spare.unfit +=
          fmt::format("{}member {} {}", spare.unfit.empty() ? "" : ", ", node.member, why);
    }
  }
  return spare;
}

}  // namespace lockstep
