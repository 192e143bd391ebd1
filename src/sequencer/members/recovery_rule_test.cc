#include "sequencer/members/recovery_rule.h"

#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include <array>
#include <cstdint>
#include <string>
#include <vector>

#include "sequencer/members/identity_rule.h"

namespace lockstep {
namespace {

using ::testing::HasSubstr;

constexpr std::array<std::int32_t, 2> kOfThree = {1, 2};
constexpr std::array<std::int32_t, 4> kOfFive = {1, 2, 3, 4};

NodeStatus Complete(std::int32_t member, std::int64_t term, std::int64_t position) {
  NodeStatus status;
  status.member = member;
  status.knows_recovery = true;
  status.log = {.end = {.term = term, .position = position}, .newest_term = term};
  return status;
}

NodeStatus InDoubt(std::int32_t member, std::int64_t term, std::int64_t position) {
  NodeStatus status = Complete(member, term, position);
  status.log_doubt = "its files were damaged";
  return status;
}

NodeStatus OfCluster(std::int32_t member, const std::string& id) {
  NodeStatus status = Complete(member, 0, 0);
  status.cluster_id = id;
  return status;
}

TEST(RecoveryRule, TheFloorIsTheMostCompleteLogAndTheNewestTerm) {
  NodeStatus candidate = Complete(2, 3, 900);
  candidate.log->newest_term = 6;
  EXPECT_EQ(FindVoteFloor({}, std::vector{Complete(1, 4, 500), candidate}, kOfThree).floor,
            (LogState{.end = {.term = 4, .position = 500}, .newest_term = 6}));
}

TEST(RecoveryRule, WithThreeMembersBothOthersMustRespond) {
  EXPECT_THAT(FindVoteFloor({}, std::vector{Complete(1, 4, 500)}, kOfThree).why_not,
              HasSubstr("member 2 must respond"));
  NodeStatus starting = Complete(2, 0, 0);
  starting.log.reset();
  EXPECT_FALSE(FindVoteFloor({}, std::vector{Complete(1, 4, 500), starting}, kOfThree).floor);
}

TEST(RecoveryRule, WithFiveMembersThreeCompleteLogsAreEnough) {
  std::vector others = {Complete(1, 4, 500), Complete(2, 4, 500), InDoubt(3, 4, 100)};
  EXPECT_FALSE(FindVoteFloor({}, others, kOfFive).floor);
  others.back().log_doubt.clear();
  EXPECT_TRUE(FindVoteFloor({}, others, kOfFive).floor);
}

TEST(RecoveryRule, OnlyAnOperatorOrFoundingCanSkipAMissingMember) {
  const std::vector empty = {InDoubt(1, -1, 0)};
  EXPECT_THAT(FindVoteFloor({}, empty, kOfThree).why_not, HasSubstr("--found"));
  EXPECT_TRUE(FindVoteFloor({.may_found = true}, empty, kOfThree).floor);
  EXPECT_FALSE(FindVoteFloor({.may_found = true}, {}, kOfThree).floor);
  const std::vector used = {Complete(1, 0, 96)};
  EXPECT_FALSE(FindVoteFloor({.may_found = true}, used, kOfThree).floor);
  EXPECT_TRUE(FindVoteFloor({.given_up = {2}}, used, kOfThree).floor);
}

TEST(RecoveryRule, AnEarlierVersionIsTrustedWhileItFollowsALeader) {
  std::vector<NodeStatus> others(3);
  for (std::int32_t member = 1; NodeStatus& other : others) {
    other.member = member++;
    other.term = 2;
    other.committed = 700;
    other.leader = 1;
  }
  EXPECT_EQ(FindVoteFloor({}, others, kOfFive).floor,
            (LogState{.end = {.term = 2, .position = 700}, .newest_term = 2}));
  others.back().leader = -1;
  EXPECT_FALSE(FindVoteFloor({}, others, kOfFive).floor);
}

TEST(RecoveryRule, TheStatusCarriesEverythingTheRuleNeeds) {
  NodeStatus sent = InDoubt(1, 4, 500);
  sent.cluster_id = "a";
  const auto read = ParseNodeStatus(ToJson(sent));
  ASSERT_TRUE(read);
  EXPECT_TRUE(read->knows_recovery);
  EXPECT_EQ(read->log, sent.log);
  EXPECT_EQ(read->log_doubt, sent.log_doubt);
  EXPECT_EQ(read->cluster_id, "a");
  sent.log.reset();
  EXPECT_FALSE(ParseNodeStatus(ToJson(sent)).value_or(InDoubt(1, 4, 500)).log);
}

TEST(IdentityRule, MembersOfAnotherClusterDoNotCount) {
  const std::vector others = {OfCluster(1, "a"), OfCluster(2, "b")};
  EXPECT_EQ(FilterSameCluster("a", others, 3).size(), 1U);
  EXPECT_EQ(FilterSameCluster("a", {OfCluster(1, "")}, 3).size(), 1U);
  EXPECT_EQ(ClusterIdsOf(FilterSameCluster("", others, 3)).size(), 2U) << "no id has a majority";
  EXPECT_EQ(MajorityClusterId(others, 3), "");
  const std::vector five = {OfCluster(1, "a"), OfCluster(2, "b"), OfCluster(3, "b"),
                            OfCluster(4, "b")};
  EXPECT_EQ(MajorityClusterId(five, 5), "b");
  EXPECT_EQ(ClusterIdsOf(FilterSameCluster("", five, 5)), std::vector<std::string>{"b"});
}

}  // namespace
}  // namespace lockstep
