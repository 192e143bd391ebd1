#include "sequencer/members/rules_known.h"

#include <gtest/gtest.h>

#include <vector>

namespace lockstep {
namespace {

const std::vector<MemberAddresses> kOthers = {{.id = 0, .rest = "a:1", .sbe = "a:2"},
                                              {.id = 2, .rest = "c:1", .sbe = "c:2"}};

NodeStatus StatusWithRules(std::int32_t member, std::uint32_t newest_rules) {
  NodeStatus status;
  status.member = member;
  status.newest_rules = newest_rules;
  return status;
}

TEST(RulesKnown, TheMemberWithTheOldestRulesDecides) {
  const std::vector<NodeStatus> peers = {StatusWithRules(0, 3), StatusWithRules(2, 1)};
  const KnownRules known = RulesKnownByAll(2, kOthers, peers);
  EXPECT_EQ(known.by_all, 1U);
  EXPECT_EQ(known.limit, "the program of member 2 at c:1 knows rules only up to 1");
}

TEST(RulesKnown, NoMemberIsNamedIfAllSupportThisNodesRules) {
  const std::vector<NodeStatus> peers = {StatusWithRules(0, 3), StatusWithRules(2, 2)};
  const KnownRules known = RulesKnownByAll(2, kOthers, peers);
  EXPECT_EQ(known.by_all, 2U);
  EXPECT_EQ(known.limit, "");
  EXPECT_EQ(RulesKnownByAll(2, {}, {}).by_all, 2U) << "a cluster of one member";
}

TEST(RulesKnown, AnUnresponsiveMemberCountsAsTheOldestProgram) {
  const KnownRules known =
      RulesKnownByAll(2, kOthers, std::vector<NodeStatus>{StatusWithRules(0, 2)});
  EXPECT_EQ(known.by_all, 0U);
  EXPECT_EQ(known.limit, "member 2 at c:1 is not responding");
}

}  // namespace
}  // namespace lockstep
