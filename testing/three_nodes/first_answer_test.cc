// A node that starts again shows no market that is older than what clients have seen before.

#include <gtest/gtest.h>

#include <string>

#include "testing/support/http_get.h"
#include "testing/three_nodes/cluster_fixture.h"

namespace lockstep::testing_system {
namespace {

class ClusterFirstAnswerTest : public ClusterTest {
 protected:
  // Lets the traders trade for a while, and keeps the last trade.
  void SetUp() override {
    ClusterTest::SetUp();
    StartTraders();
    AwaitAcknowledged(400);
    StopAndCompare();
    last_trade_ = FirstAnswerOf(0);
    ASSERT_TRUE(last_trade_.contains("price")) << last_trade_;
  }

  // The last trade, as the node reports it as soon as it serves.
  std::string FirstAnswerOf(int member) {
    HttpAnswer answer;
    EXPECT_TRUE(Await([&] {
      answer = HttpGet(cluster().http_address(member), "/api/v3/trades?symbol=BTCUSDT&limit=1");
      return answer.status != 0 && answer.status != 503;
    })) << cluster().Tail();
    return answer.body;
  }

  [[nodiscard]] const std::string& last_trade() const { return last_trade_; }

 private:
  std::string last_trade_;
};

TEST_F(ClusterFirstAnswerTest, OfAKilledLeader) {
  const int leader = AwaitLeader();
  cluster().Kill(leader);
  ASSERT_TRUE(cluster().Start(leader).ok());
  EXPECT_EQ(FirstAnswerOf(leader), last_trade());
}

TEST_F(ClusterFirstAnswerTest, OfANodeThatHasMissedTrades) {
  const int leader = AwaitLeader();
  const int follower = Follower(leader);
  cluster().Kill(follower);
  LetTradersGoOn();
  AwaitAcknowledged(400);
  StopTraders();
  const std::string newest = FirstAnswerOf(leader);
  ASSERT_NE(newest, last_trade());
  ASSERT_TRUE(cluster().Start(follower).ok());
  EXPECT_EQ(FirstAnswerOf(follower), newest);
}

TEST_F(ClusterFirstAnswerTest, AfterAllNodesWereKilled) {
  for (int member = 0; member < kNodes; ++member) {
    cluster().Kill(member);
  }
  for (int member = 0; member < kNodes; ++member) {
    ASSERT_TRUE(cluster().Start(member).ok());
  }
  EXPECT_EQ(FirstAnswerOf(0), last_trade());
}

}  // namespace
}  // namespace lockstep::testing_system
