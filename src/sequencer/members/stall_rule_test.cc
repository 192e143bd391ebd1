#include "sequencer/members/stall_rule.h"

#include <gtest/gtest.h>

#include <cstdint>
#include <vector>

namespace lockstep {
namespace {

class StallRuleTest : public testing::Test {
 protected:
  bool StallsWithin(int seconds, std::int64_t step_ns = kNsPerSecond) {
    bool has_stalled = false;
    for (int second = 0; second < seconds; ++second) {
      now_ns_ += step_ns;
      last_cycle_ns_ = is_stuck_ ? last_cycle_ns_ : now_ns_;
      has_stalled = rule_.HasStalled(own_, last_cycle_ns_, others_, now_ns_) || has_stalled;
    }
    return has_stalled;
  }

  StallRule rule_{3};
  ElectionProgress own_{.applied = 100};
  std::vector<NodeStatus> others_{1};
  bool is_stuck_ = false;
  std::int64_t last_cycle_ns_ = 0;
  std::int64_t now_ns_ = 0;
};

TEST_F(StallRuleTest, AnyProgressResetsTheTimer) {
  EXPECT_FALSE(StallsWithin(30));
  ++own_.log_end.position;
  EXPECT_FALSE(StallsWithin(30));
  ++own_.applied;
  EXPECT_FALSE(StallsWithin(30));
  EXPECT_TRUE(StallsWithin(1));
}

TEST_F(StallRuleTest, ANodeWithALeaderOrWithoutAMajorityWaits) {
  own_.names_leader = true;
  EXPECT_FALSE(StallsWithin(100));
  own_ = {.is_held = true};
  EXPECT_FALSE(StallsWithin(100));
  own_ = {};
  others_[0].is_held = true;
  EXPECT_FALSE(StallsWithin(100));
  others_.clear();
  EXPECT_FALSE(StallsWithin(100));
}

TEST_F(StallRuleTest, AStuckThreadStallsAlthoughItNamesALeader) {
  own_.names_leader = true;
  EXPECT_FALSE(StallsWithin(100));
  is_stuck_ = true;
  EXPECT_FALSE(StallsWithin(29));
  EXPECT_TRUE(StallsWithin(1));
}

TEST_F(StallRuleTest, TheFirstElectionOfANewClusterCanStall) {
  own_.applied = 0;
  EXPECT_FALSE(StallsWithin(29));
  EXPECT_TRUE(StallsWithin(1));
}

TEST_F(StallRuleTest, AProcessPauseDoesNotCount) {
  EXPECT_FALSE(StallsWithin(3, 100 * kNsPerSecond));
}

}  // namespace
}  // namespace lockstep
