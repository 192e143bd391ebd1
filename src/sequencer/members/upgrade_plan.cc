#include "sequencer/members/upgrade_plan.h"

#include <algorithm>

namespace lockstep {
namespace {

// A member that lags by more than this must not yet be needed for a majority.
constexpr std::int64_t kCaughtUpBytes = 1 << 20;

}  // namespace

bool HasProgram(const NodeStatus& status, const NewProgram& program) {
  return status.version == program.version && status.newest_rules == program.newest_rules;
}

UpgradePlan PlanUpgrade(std::span<const UpgradingMember> members, const NewProgram& program) {
  UpgradePlan plan;
  std::int64_t committed = 0;
  const NodeStatus* leader = nullptr;
  for (const UpgradingMember& member : members) {
    if (member.status != nullptr) {
      committed = std::max(committed, member.status->committed);
      leader = member.status->takes_commands ? member.status : leader;
      plan.replaced += HasProgram(*member.status, program) ? 1U : 0U;
    }
  }
  const auto with = [&plan](UpgradeStep step, std::int32_t member) {
    plan.step = step;
    plan.member = member;
    return plan;
  };
  for (const UpgradingMember& member : members) {
    if (member.status == nullptr || member.status->phase != NodePhase::kServing ||
        committed - member.status->applied > kCaughtUpBytes) {
      return with(UpgradeStep::kAwaitMember, member.id);
    }
  }
  if (leader == nullptr) {
    return with(UpgradeStep::kAwaitLeader, -1);
  }
  for (const UpgradingMember& member : members) {
    if (member.status != leader && !HasProgram(*member.status, program)) {
      return with(UpgradeStep::kReplace, member.id);
    }
  }
  if (!HasProgram(*leader, program)) {
    return with(members.size() == 1 ? UpgradeStep::kReplace : UpgradeStep::kStepDown,
                leader->member);
  }
  return with(leader->rules < program.newest_rules ? UpgradeStep::kActivate : UpgradeStep::kDone,
              -1);
}

}  // namespace lockstep
