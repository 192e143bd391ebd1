// A cluster moves into WireGuard as docs/operate/network.md#wireguard says. Afterwards nothing
// passes between its members outside the tunnel.

#include <fmt/format.h>
#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include <algorithm>
#include <string>

#include "testing/faults/fault_fixture.h"
#include "testing/support/directories.h"
#include "testing/support/run_lockstep.h"

namespace lockstep::testing_system {
namespace {

class WireGuardTest : public FaultTest {
 protected:
  void Shell(int host, const std::string& command) {
    const Status ran = network().RunOn(host, command);
    EXPECT_TRUE(ran.ok()) << ran.message();
  }

  // Counts, from zero, the datagrams and new connections that pass between members in clear text.
  void CountClearPackets() {
    for (int member = 0; member < kNodes; ++member) {
      Shell(member,
            "nft 'add table ip clear; flush table ip clear; "
            "add chain ip clear input { type filter hook input priority 0; }; "
            "add rule ip clear input iif slow0 udp dport != 9099 counter; "
            "add rule ip clear input iif slow0 tcp flags syn counter'");
    }
  }

  bool HasClearPackets(int member, const std::string& protocol) {
    return !network()
                .RunOn(member, "nft list table ip clear | grep '" + protocol + " .*packets 0 '")
                .ok();
  }

  void ExpectDoctor(const std::string& outcome) {
    const std::string output = RunLockstep({"doctor", "--node", cluster().http_address(0)}).output;
    for (const char* subject : {"wireguard", "peer ports"}) {
      EXPECT_THAT(output, ::testing::ContainsRegex(outcome + " +" + subject));
    }
    Shell(0, fmt::format(
                 "'{}' doctor --config '{}' | grep -cE '^{} +(wireguard|peer ports)' | grep -x 2",
                 Executable(), cluster().settings_path(0), outcome));
  }

  // Member 1 requests `path` at the peer port of member 0.
  void ExpectPeerResponse(const std::string& path, int status) {
    Shell(1,
          fmt::format(R"(bash -c 'exec 3<>/dev/tcp/{}/9110; printf "GET {} HTTP/1.0\r\n\r\n" >&3; )"
                      R"(read -r _ code _ <&3; echo $code; test "$code" = {}')",
                      MemberHost(0), path, status));
  }

  // The node must not fall back to the `rest` addresses, or print a line for each datagram.
  void InterruptTunnel(int member) {
    Shell(
        member,
        "nft 'add table ip down; add chain ip down output { type filter hook output priority 0; }; "
        "add rule ip down output oif != lo ip daddr 10.0.1.0/24 drop'");
    static constexpr const char* kFailure = "failed to send datagram";
    AwaitLine(kFailure);
    AwaitTrading(150);
    Shell(member, "nft delete table ip down");
    EXPECT_LT(
        std::ranges::count_if(cluster().Lines(),
                              [](const NodeLine& line) { return line.text.contains(kFailure); }),
        20);
    AwaitCaughtUpWithRestarts(member);
    AwaitCompleteLogs();
  }
};

TEST_F(WireGuardTest, ClusterMovesIntoTheTunnelAndSendsNothingOutside) {
  ASSERT_NO_FATAL_FAILURE(TakeSnapshot(1));
  const std::string cluster_id = StatusOf(0).value_or(NodeStatus()).cluster_id;
  ExpectDoctor("advice");
  CountClearPackets();
  cluster().Kill(0);
  ASSERT_TRUE(Await([&] { return HasClearPackets(0, "udp") && HasClearPackets(0, "tcp"); }));
  cluster().Kill(1);
  cluster().Kill(2);
  ASSERT_NO_FATAL_FAILURE(UseWireGuard());
  if (IsSkipped()) {
    return;
  }
  CountClearPackets();
  // This build loses a trade, so the node will copy another member's data.
  cluster().SetExecutable(2, testing_support::BuildDirectory() + "/lockstep_unrecorded");
  ASSERT_NO_FATAL_FAILURE(StartCluster());
  EXPECT_EQ(StatusOf(0).value_or(NodeStatus()).cluster_id, cluster_id);
  StartTraders();
  ASSERT_NO_FATAL_FAILURE(AwaitLine("heal: this node now has the data of member"));
  SetRate(25);
  AwaitCompleteLogs();
  ExpectDoctor("ok");
  ExpectPeerResponse("/cluster/v1/status", 200);
  ExpectPeerResponse("/cluster/v1/backup", 401);
  ExpectPeerResponse("/api/v3/ping", 404);
  InterruptTunnel(AwaitLeader());
  StopAndCompare();
  for (int member = 0; member < kNodes; ++member) {
    EXPECT_FALSE(HasClearPackets(member, "udp")) << member;
    EXPECT_FALSE(HasClearPackets(member, "tcp")) << member;
  }
}

}  // namespace
}  // namespace lockstep::testing_system
