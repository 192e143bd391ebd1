// A restarted node never serves market data older than what clients have already seen.

#include <gtest/gtest.h>

#include <string>

#include "testing/support/http_get.h"
#include "testing/three_nodes/cluster_fixture.h"

namespace lockstep::testing_system {
namespace {

class ClusterFirstResponseTest : public ClusterTest {
 protected:
  // Trades for a while and saves the last trade.
  void SetUp() override {
    ClusterTest::SetUp();
    StartTraders();
    AwaitAcknowledged(400);
    StopAndCompare();
    last_trade_ = FirstResponseOf(0);
    ASSERT_TRUE(last_trade_.contains("price")) << last_trade_;
  }

  // The last trade, from the node's first successful response.
  std::string FirstResponseOf(int member) {
    HttpResponse response;
    EXPECT_TRUE(Await([&] {
      response = HttpGet(cluster().http_address(member), "/api/v3/trades?symbol=BTCUSDT&limit=1");
      return response.status != 0 && response.status != 503;
    })) << cluster().Tail();
    return response.body;
  }

  [[nodiscard]] const std::string& last_trade() const { return last_trade_; }

 private:
  std::string last_trade_;
};

TEST_F(ClusterFirstResponseTest, KilledLeaderIsUpToDate) {
  const int leader = AwaitLeader();
  cluster().Kill(leader);
  ASSERT_TRUE(cluster().Start(leader).ok());
  EXPECT_EQ(FirstResponseOf(leader), last_trade());
}

TEST_F(ClusterFirstResponseTest, NodeThatMissedTradesIsUpToDate) {
  const int leader = AwaitLeader();
  const int follower = Follower(leader);
  cluster().Kill(follower);
  ResumeTraders();
  AwaitAcknowledged(400);
  StopTraders();
  const std::string newest = FirstResponseOf(leader);
  ASSERT_NE(newest, last_trade());
  ASSERT_TRUE(cluster().Start(follower).ok());
  EXPECT_EQ(FirstResponseOf(follower), newest);
}

TEST_F(ClusterFirstResponseTest, NodeIsUpToDateAfterAllNodesWereKilled) {
  for (int member = 0; member < kNodes; ++member) {
    cluster().Kill(member);
  }
  for (int member = 0; member < kNodes; ++member) {
    ASSERT_TRUE(cluster().Start(member).ok());
  }
  EXPECT_EQ(FirstResponseOf(0), last_trade());
}

}  // namespace
}  // namespace lockstep::testing_system
