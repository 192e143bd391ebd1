#include "sequencer/members/pool_rule.h"

#include <gtest/gtest.h>

#include <vector>

namespace lockstep {
namespace {

NodeStatus StatusWithPools(std::int64_t accounts, std::int64_t orders) {
  NodeStatus status;
  status.role = ClusterRole::kFollower;
  status.phase = NodePhase::kServing;
  status.pools = {{"accounts", accounts}, {"orders", orders}};
  return status;
}

const std::vector<PoolSize> kOwn = {{"accounts", 100}, {"orders", 100}};

TEST(PoolRule, TheMinimumAcrossMembersApplies) {
  const std::vector<NodeStatus> peers = {StatusWithPools(50, 200), StatusWithPools(70, 300)};
  const auto smallest = MinPools(kOwn, peers, 3);
  ASSERT_TRUE(smallest);
  EXPECT_EQ((*smallest)[0].size, 50);
  EXPECT_EQ((*smallest)[1].size, 100);
}

TEST(PoolRule, NothingChangesWhileAMemberIsAbsentOrRunsAnOlderRelease) {
  EXPECT_FALSE(MinPools(kOwn, std::vector<NodeStatus>{StatusWithPools(50, 200)}, 3));
  const std::vector<NodeStatus> mixed = {StatusWithPools(50, 200), NodeStatus()};
  EXPECT_FALSE(MinPools(kOwn, mixed, 3));
}

TEST(PoolRule, TheStatusCarriesThePoolSizes) {
  const auto read = ParseNodeStatus(ToJson(StatusWithPools(50, 200)));
  ASSERT_TRUE(read) << read.error().message();
  ASSERT_EQ(read->pools.size(), 2U);
  EXPECT_EQ(read->pools[1].name, "orders");
  EXPECT_EQ(read->pools[1].size, 200);
}

}  // namespace
}  // namespace lockstep
