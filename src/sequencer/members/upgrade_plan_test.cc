#include "sequencer/members/upgrade_plan.h"

#include <gtest/gtest.h>

#include <array>
#include <cstddef>
#include <vector>

namespace lockstep {
namespace {

constexpr NewProgram kNew = {.version = "2", .newest_rules = 1};

class UpgradePlanTest : public ::testing::Test {
 protected:
  UpgradePlanTest() {
    for (std::size_t i = 0; i < nodes_.size(); ++i) {
      nodes_[i].member = static_cast<std::int32_t>(i);
      nodes_[i].phase = NodePhase::kServing;
    }
    nodes_[0].takes_commands = true;
  }
  void Replace(std::size_t member) {
    nodes_[member].version = "2";
    nodes_[member].newest_rules = 1;
  }
  [[nodiscard]] UpgradePlan Plan(std::int32_t silent = -1) const {
    std::vector<UpgradingMember> members;
    members.reserve(nodes_.size());
    for (const NodeStatus& node : nodes_) {
      members.push_back({.id = node.member, .status = node.member == silent ? nullptr : &node});
    }
    return PlanUpgrade(members, kNew);
  }
  void Expect(UpgradeStep step, std::int32_t member, std::uint32_t replaced) const {
    const UpgradePlan plan = Plan();
    EXPECT_EQ(plan.step, step);
    EXPECT_EQ(plan.member, member);
    EXPECT_EQ(plan.replaced, replaced);
  }

  std::array<NodeStatus, 3> nodes_;
};

TEST_F(UpgradePlanTest, FollowersComeFirstAndTheLeaderStepsDown) {
  Expect(UpgradeStep::kReplace, 1, 0);
  Replace(1);
  Expect(UpgradeStep::kReplace, 2, 1);
  Replace(2);
  Expect(UpgradeStep::kStepDown, 0, 2);
  nodes_[0].takes_commands = false;
  nodes_[1].takes_commands = true;
  Expect(UpgradeStep::kReplace, 0, 2);
  Replace(0);
  Expect(UpgradeStep::kActivate, -1, 3);
  nodes_[1].rules = 1;
  Expect(UpgradeStep::kDone, -1, 3);
}

// With three members, the next node may stop only after the previous one is back.
TEST_F(UpgradePlanTest, EachStepWaitsForAllMembers) {
  Replace(1);
  EXPECT_EQ(Plan(1).step, UpgradeStep::kAwaitMember);
  EXPECT_EQ(Plan(1).member, 1);
  nodes_[1].phase = NodePhase::kStarting;
  Expect(UpgradeStep::kAwaitMember, 1, 1);
  nodes_[1].phase = NodePhase::kServing;
  nodes_[0].committed = 10 << 20;
  nodes_[0].applied = nodes_[0].committed;
  nodes_[2].applied = nodes_[0].committed;
  Expect(UpgradeStep::kAwaitMember, 1, 1);
  nodes_[1].applied = nodes_[0].committed - 100;
  Expect(UpgradeStep::kReplace, 2, 1);
  nodes_[0].takes_commands = false;
  Expect(UpgradeStep::kAwaitLeader, -1, 1);
}

}  // namespace
}  // namespace lockstep
