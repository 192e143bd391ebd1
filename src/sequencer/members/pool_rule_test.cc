#include "sequencer/members/pool_rule.h"

#include <gtest/gtest.h>

#include <vector>

namespace lockstep {
namespace {

NodeStatus Saying(std::int64_t accounts, std::int64_t orders) {
  NodeStatus status;
  status.role = "follower";
  status.phase = "serving";
  status.pools = {{"accounts", accounts}, {"orders", orders}};
  return status;
}

const std::vector<PoolSize> kOwn = {{"accounts", 100}, {"orders", 100}};

TEST(PoolRule, TheLeastOfAllMembersCounts) {
  const std::vector<NodeStatus> peers = {Saying(50, 200), Saying(70, 300)};
  const auto least = MinPools(kOwn, peers, 3);
  ASSERT_TRUE(least);
  EXPECT_EQ((*least)[0].size, 50);
  EXPECT_EQ((*least)[1].size, 100);
}

TEST(PoolRule, NothingChangesWhileAMemberIsAwayOrOfAnOlderRelease) {
  EXPECT_FALSE(MinPools(kOwn, std::vector<NodeStatus>{Saying(50, 200)}, 3));
  const std::vector<NodeStatus> mixed = {Saying(50, 200), NodeStatus()};
  EXPECT_FALSE(MinPools(kOwn, mixed, 3));
}

TEST(PoolRule, MembersTellEachOtherTheirSizes) {
  const auto read = ParseNodeStatus(ToJson(Saying(50, 200)));
  ASSERT_TRUE(read) << read.error().message();
  ASSERT_EQ(read->pools.size(), 2U);
  EXPECT_EQ(read->pools[1].name, "orders");
  EXPECT_EQ(read->pools[1].size, 200);
}

}  // namespace
}  // namespace lockstep
