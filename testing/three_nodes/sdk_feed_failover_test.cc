// The SDK's order book over UDP and its status, while each node is killed in turn.

#include <gtest/gtest.h>

#include <fstream>
#include <ios>
#include <string>

#include "client/rest/rest_request.h"
#include "lockstep/client.h"
#include "testing/launch/local_port.h"
#include "testing/support/sdk_watcher.h"
#include "testing/three_nodes/cluster_fixture.h"

namespace lockstep::testing_system {
namespace {

class SdkFeedFailoverTest : public ClusterTest {
 protected:
  void SetUp() override {
    MakeCluster();
    const std::string address = "127.0.0.1:" + std::to_string(ChooseLocalPorts(1).value()[0]);
    options_.udp_feeds = {{.address = address}};
    for (int member = 0; member < kNodes; ++member) {
      std::ofstream(cluster().settings_path(member), std::ios::app)
          << "\n[udp_feed]\naddress = \"" << address << "\"\n";
      options_.nodes.push_back(
          {.sbe = cluster().sbe_address(member), .rest = cluster().http_address(member)});
    }
    StartCluster();
  }

  sdk::ClientOptions options_;
};

TEST_F(SdkFeedFailoverTest, TheFeedsContinue) {
  SdkWatcher watcher(options_, keys().maker);
  for (int member = 0; member < kNodes; ++member) {
    ASSERT_TRUE(watcher.TradeUntil(&sdk::ClientStatistics::udp_updates));
    cluster().Kill(member);
    ASSERT_TRUE(watcher.TradeUntil(&sdk::ClientStatistics::udp_updates));
    ASSERT_TRUE(watcher.AwaitBook());
    if (member + 1 < kNodes) {
      ASSERT_TRUE(cluster().Start(member).ok());
      AwaitCaughtUp(member);
    }
  }
  ASSERT_EQ(SendToLeader(keys().admin, RestMethod::kPut, "/admin/v1/symbol/status",
                         RestParameters().Add("symbol", "BTCUSDT").Add("status", "HALT"))
                .status,
            200);
  EXPECT_TRUE(watcher.AwaitStatus(sdk::MarketStatus::kHalt));
}

}  // namespace
}  // namespace lockstep::testing_system
