#include "sequencer/members/skip_vote.h"

#include <gtest/gtest.h>

#include <array>
#include <cstdint>
#include <string>
#include <vector>

#include "sequencer/members/node_status.h"

namespace lockstep {
namespace {

// Member 0 of three decides. With `others_halt`, only that member has `skip_entry`.
std::string TallySkip(const std::vector<const char*>& answers,
                      const std::vector<std::int32_t>& waived = {}, bool others_halt = false) {
  std::vector<NodeStatus> nodes;
  for (const char* answer : answers) {
    NodeStatus& node = nodes.emplace_back();
    node.member = static_cast<std::int32_t>(nodes.size()) - 1;
    node.skips.push_back(
        {.position = 640, .halts = others_halt && node.member != 0, .answer = answer});
  }
  return WhyNotSkip(nodes.front().skips.front(), nodes, std::array{0, 1, 2}, waived);
}

TEST(SkipVoteTest, EveryMemberMustVote) {
  EXPECT_EQ(TallySkip({kVoteUnexecuted, kVoteUnexecuted, kVoteUnexecuted}), "");
  EXPECT_TRUE(TallySkip({kVoteUnexecuted, kVoteUnexecuted}).contains("2 does not respond"));
  EXPECT_TRUE(TallySkip({kVoteUnsure, kVoteUnexecuted, kVoteUnexecuted}).contains("0 cannot tell"));
}

TEST(SkipVoteTest, AnOperatorWaivesOnlyWhatCannotBeKnown) {
  EXPECT_EQ(TallySkip({kVoteUnexecuted, kVoteUnsure}, {1, 2}), "");
  EXPECT_TRUE(TallySkip({kVoteUnexecuted, kVoteExecuted}, {1, 2}).contains("1 has executed"));
  EXPECT_TRUE(TallySkip({kVoteUnexecuted, kVoteAgreed}, {1, 2}, true).contains("the same setting"));
}

TEST(SkipVoteTest, ALateMemberFollowsUnlessItHasExecutedTheEntry) {
  EXPECT_EQ(TallySkip({kVoteUnsure, kVoteAgreed}), "");
  EXPECT_TRUE(TallySkip({kVoteExecuted, kVoteAgreed}).contains("0 has executed"));
}

}  // namespace
}  // namespace lockstep
