// A five-node cluster tolerates the loss of any two nodes.

#include <gtest/gtest.h>

#include "testing/three_nodes/cluster_fixture.h"

namespace lockstep::testing_system {
namespace {

class FiveNodesTest : public ClusterTest {
 protected:
  void SetUp() override {
    MakeCluster({.members = 5});
    StartCluster();
  }
};

TEST_F(FiveNodesTest, TradingContinuesWithTwoNodesDown) {
  StartTraders();
  const int first = AwaitLeader();
  cluster().Kill(first);
  AwaitLeader(first);
  AwaitAcknowledged(100);
  const int second = AwaitLeader();
  cluster().Kill(second);
  ASSERT_TRUE(Await([&] {
    const auto leader = cluster().Leader();
    return leader && *leader != first && *leader != second;
  })) << cluster().Tail();
  AwaitAcknowledged(200);
  for (const int member : {first, second}) {
    ASSERT_TRUE(cluster().Start(member).ok());
    AwaitCaughtUp(member);
  }
  AwaitAcknowledged(100);
  StopAndCompare();
}

}  // namespace
}  // namespace lockstep::testing_system
