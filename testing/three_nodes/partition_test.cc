// Nodes on their own hosts, connected by a faulty network.

#include <gtest/gtest.h>

#include <chrono>
#include <string>

#include "base/status.h"
#include "base/strong_id.h"
#include "client/rest/rest_request.h"
#include "client/rest/spot_api.h"
#include "testing/support/directories.h"
#include "testing/three_nodes/partition_fixture.h"

namespace lockstep::testing_system {
namespace {

using std::chrono::milliseconds;

TEST_F(ClusterPartitionTest, PartitionedLeaderStopsRespondingAndLosesItsTail) {
  StartTraders();
  const int leader = AwaitLeader();
  PinnedClient pinned(cluster().sbe_address(leader), keys().maker);
  ASSERT_TRUE(network().CutOff(leader).ok());
  // The leader has not noticed the cut yet and writes the orders to its log.
  pinned.PlaceOrders(20);
  AwaitLeader(leader);
  AwaitAcknowledged(100);
  pinned.PollBalances(milliseconds(1'500));
  EXPECT_EQ(pinned.responses(), 0U) << "a stale read";
  EXPECT_EQ(pinned.acknowledged(), 0U);
  EXPECT_EQ(pinned.unknown() + pinned.redirected(), pinned.orders().size())
      << "no definite response";
  SpotApi signer(cluster().http_address(leader), keys().maker);
  const auto response =
      signer.rest().Send(signer.Sign(RestMethod::kGet, "/api/v3/account", RestParameters()));
  ASSERT_TRUE(response) << response.error().message();
  EXPECT_EQ(response->status, 503U) << response->body;
  ASSERT_TRUE(network().Heal().ok());
  AwaitCaughtUpWithRestarts(leader);
  AwaitAcknowledged(100);
  StopAndCompare();
  for (const RequestId& order : pinned.orders()) {
    EXPECT_FALSE(IsInLedgers(order)) << "an unacknowledged order has reappeared";
  }
}

// The members' ports have no authentication: deploy/nftables-members.conf blocks them for all other
// hosts.
class ClusterFirewallTest : public ClusterPartitionTest {
 protected:
  // Whether a process on this host can connect with Aeron's own client.
  bool CanConnect(int host, const std::string& what) {
    const std::string address =
        host == network().outsider() ? "10.0.0.99" : "10.0.0." + std::to_string(host + 1);
    const Status tried = RunIntruder(host, what + " " + address);
    EXPECT_TRUE(tried.ok() || tried.message().find("no response") != std::string::npos)
        << tried.message();
    return tried.ok();
  }
};

TEST_F(ClusterFirewallTest, OnlyMembersReachMembers) {
  const std::string log = "archive 10.0.0.1:9100";
  const std::string session = "ingress 0=10.0.0.1:9101,1=10.0.0.2:9101,2=10.0.0.3:9101";
  StartTraders();
  const int outsider = network().outsider();
  EXPECT_FALSE(CanConnect(outsider, session)) << "orders may only come through the gateways";
  // Other processes on the same machine cannot connect either: no port listens on a loopback
  // address.
  for (int member = 0; member < kNodes; ++member) {
    const Status quiet = network().RunOn(member, "! ss -Huln 'src 127.0.0.0/8' | grep .");
    EXPECT_TRUE(quiet.ok()) << quiet.message();
  }
  // On a busy machine, one attempt can time out.
  EXPECT_TRUE(Await([&] { return CanConnect(outsider, log); }))
      << "the port must be open before the rules load";
  for (int member = 0; member < kNodes; ++member) {
    const Status loaded = network().RunOn(
        member, "nft -f " + testing_support::SourceDirectory() + "/deploy/nftables-members.conf");
    ASSERT_TRUE(loaded.ok()) << loaded.message();
  }
  EXPECT_FALSE(CanConnect(outsider, log));
  EXPECT_TRUE(Await([&] { return CanConnect(1, log); })) << "members must still connect";
  // The rules allow all traffic between members: an election, and a node that catches up.
  KillAndRestartLeader();
  StopAndCompare();
}

}  // namespace
}  // namespace lockstep::testing_system
