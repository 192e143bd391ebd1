// Nodes are killed, stopped and restarted under load.

#include <gtest/gtest.h>

#include <algorithm>
#include <chrono>
#include <string>
#include <string_view>
#include <thread>
#include <utility>

#include "client/rest/rest_client.h"
#include "client/rest/rest_request.h"
#include "client/rest/spot_api.h"
#include "client/rest/spot_responses.h"
#include "testing/support/auth_user.h"
#include "testing/support/limit_order.h"
#include "testing/three_nodes/cluster_fixture.h"

namespace lockstep::testing_system {
namespace {

using ClusterKillsTest = ClusterTest;

// The client missed or lost the response and signs the request again, so only the nonce is the
// same.
TEST_F(ClusterKillsTest, RepeatedNonceGetsTheOriginalResponseFromTheNextLeader) {
  const auto place = [&](std::string_view nonce) {
    RestParameters parameters =
        PlaceParameters(testing_support::LimitOrder("BUY", 50'000'00'000'000, 1'000'000));
    parameters.Add("nonce", nonce);
    const RestResponse response =
        SendToLeader(keys().maker, RestMethod::kPost, "/api/v3/order", std::move(parameters));
    EXPECT_EQ(response.status, 200U) << response.body << cluster().Tail();
    return response.body;
  };
  // A new leader first creates the markets and funds the accounts.
  ASSERT_TRUE(Await([&] {
    const auto balances = SpotApi(cluster().http_address(AwaitLeader()), keys().maker).Account();
    return balances && std::ranges::any_of(*balances, [](const SpotBalance& balance) {
             return balance.asset == "USDT";
           });
  })) << cluster().Tail();
  const std::string first = place("one");
  const int leader = AwaitLeader();
  cluster().Kill(leader);
  AwaitLeader(leader);
  EXPECT_EQ(JsonMember(place("one"), "orderId"), JsonMember(first, "orderId"));
  EXPECT_NE(JsonMember(place("two"), "orderId"), JsonMember(first, "orderId"));
  const auto open = ParseOrders(SendToLeader(keys().maker, RestMethod::kGet, "/api/v3/openOrders",
                                             RestParameters().Add("symbol", "BTCUSDT"))
                                    .body);
  ASSERT_TRUE(open) << open.error().message();
  EXPECT_EQ(open->size(), 2U);
}

TEST_F(ClusterKillsTest, FollowerKilledAndRestarted) {
  StartTraders();
  const int follower = Follower(AwaitLeader());
  cluster().Kill(follower);
  AwaitAcknowledged(200);
  ASSERT_TRUE(cluster().Start(follower).ok());
  AwaitCaughtUp(follower);
  AwaitAcknowledged(100);
  StopAndCompare();
}

TEST_F(ClusterKillsTest, NothingIsAcknowledgedWithoutAMajority) {
  StartTraders();
  const int leader = AwaitLeader();
  cluster().Kill(Follower(leader, 1));
  cluster().Kill(Follower(leader, 2));
  // Acknowledgements from before the second kill may still be in flight to the traders.
  std::this_thread::sleep_for(std::chrono::milliseconds(500));
  const std::uint64_t before = Acknowledged();
  std::this_thread::sleep_for(std::chrono::milliseconds(2'000));
  EXPECT_EQ(Acknowledged(), before);
  ASSERT_TRUE(cluster().Start(Follower(leader, 1)).ok());
  AwaitAcknowledged(100);
  ASSERT_TRUE(cluster().Start(Follower(leader, 2)).ok());
  AwaitCaughtUp(Follower(leader, 2));
  StopAndCompare();
}

// Covers the Raft rules that Aeron lacks; see "Guarantees" in docs/recover/failures.md.
TEST_F(ClusterKillsTest, AllNodesKilledAndRestarted) {
  StartTraders();
  AwaitAcknowledged(200);
  for (int member = 0; member < kNodes; ++member) {
    cluster().Kill(member);
  }
  const Status started = cluster().StartAll();
  ASSERT_TRUE(started.ok()) << started.message();
  AwaitAcknowledged(100);
  StopAndCompare();
}

TEST_F(ClusterKillsTest, LeaderShutDownGracefully) {
  StartTraders();
  const int leader = AwaitLeader();
  const auto exit_code = cluster().Terminate(leader);
  ASSERT_TRUE(exit_code) << exit_code.error().message();
  EXPECT_EQ(*exit_code, 0) << cluster().Tail();
  AwaitLeader(leader);
  AwaitAcknowledged(100);
  ASSERT_TRUE(cluster().Start(leader).ok());
  AwaitCaughtUp(leader);
  StopAndCompare();
}

}  // namespace
}  // namespace lockstep::testing_system
