// A cluster whose nodes only have IPv6 addresses: members, clients and redirects.

#include "testing/support/ipv6.h"

#include <gtest/gtest.h>

#include <array>
#include <string>

#include "base/clock.h"
#include "client/rest/rest_request.h"
#include "net/client/blocking_socket.h"
#include "testing/three_nodes/cluster_fixture.h"

namespace lockstep::testing_system {
namespace {

class ClusterIpv6Test : public ClusterTest {
 protected:
  void SetUp() override {
    if (!HasIpv6Loopback()) {
      GTEST_SKIP() << "this machine has no ::1";
    }
    MakeCluster({.loopback = "[::1]"});
    StartCluster();
  }

  // The node's response to an order that it must not execute.
  [[nodiscard]] std::string ResponseToOrder(int member) const {
    const Deadline deadline = DeadlineAfter(5'000);
    auto socket = BlockingSocket::Connect(cluster().http_address(member), deadline);
    if (!socket) {
      return socket.error().message();
    }
    const RestRequest order = MakeSignedRequest(
        RestMethod::kPost, "/api/v3/order", RestParameters().Add("symbol", "BTCUSDT"), keys().maker,
        SystemClock().WallNs() / 1'000, 5'000);
    const std::string request =
        "POST " + order.target + " HTTP/1.1\r\nHost: x\r\nX-MBX-APIKEY: " + order.api_key +
        "\r\nConnection: close\r\nContent-Length: " + std::to_string(order.body.size()) +
        "\r\n\r\n" + order.body;
    if (!socket->Write(request, deadline).ok()) {
      return "not sent";
    }
    std::string text;
    std::array<char, 4'096> buffer{};
    while (const auto count = socket->Read(buffer, deadline)) {
      text.append(buffer.data(), *count);
    }
    return text;
  }
};

TEST_F(ClusterIpv6Test, MembersElectALeaderAndClientsFollowIt) {
  StartTraders();
  AwaitAcknowledged(100);
  int leader = 0;
  std::string location;
  ASSERT_TRUE(Await([&] {
    leader = AwaitLeader();
    location = "Location: http://" + cluster().http_address(leader) + "/api/v3/order";
    return ResponseToOrder(Follower(leader)).find(location) != std::string::npos;
  })) << location
      << "\n"
      << ResponseToOrder(Follower(leader));
  cluster().Kill(leader);
  AwaitLeader(leader);
  AwaitAcknowledged(100);
  ASSERT_TRUE(cluster().Start(leader).ok());
  ASSERT_TRUE(cluster().AwaitReady(leader).ok()) << cluster().Tail();
  AwaitCaughtUp(leader);
  StopAndCompare();
}

}  // namespace
}  // namespace lockstep::testing_system
