// A node wins an election, but its log does not reach the others, and then it is isolated for a
// while. After the network recovers, the other nodes wait until a majority follows the new leader,
// and the new leader waits for them.

#include <gtest/gtest.h>

#include <chrono>
#include <string>
#include <thread>

#include "testing/three_nodes/partition_fixture.h"

namespace lockstep::testing_system {
namespace {

using std::chrono::milliseconds;

class ClusterIsolatedLeaderTest : public ClusterPartitionTest {
 protected:
  // Blocks the log for all members. They still receive votes and heartbeats.
  void StopLogs() {
    for (int member = 0; member < kNodes; ++member) {
      // The log port follows the consensus port; see aeron_options.h.
      const Status dropped = network().RunOn(
          member,
          "nft 'add table inet deaf; add chain inet deaf input { type filter hook input "
          "priority -10; }; add rule inet deaf input udp dport 9103 drop'");
      ASSERT_TRUE(dropped.ok()) << dropped.message();
    }
  }

  void HealAll() {
    for (int member = 0; member < kNodes; ++member) {
      ASSERT_TRUE(network().RunOn(member, "nft 'delete table inet deaf'").ok());
    }
    ASSERT_TRUE(network().Heal().ok());
  }

  // Returns the member that cannot join the log of the leader it voted for.
  [[nodiscard]] int AwaitVoter(std::size_t from_line) const {
    int voter = -1;
    EXPECT_TRUE(Await([&] {
      for (const NodeLine& line : cluster().Lines(from_line)) {
        if (line.text.contains("failed to join live log")) {
          voter = line.member;
        }
      }
      return voter >= 0;
    })) << cluster().Tail();
    return voter;
  }
};

TEST_F(ClusterIsolatedLeaderTest, StepsDownSoThatTradingResumes) {
  StartTraders();
  const int former = AwaitLeader();
  const std::size_t first_line = cluster().LineCount();
  StopLogs();
  ASSERT_FALSE(HasFatalFailure());
  cluster().Kill(former);
  const int voter = AwaitVoter(first_line);
  ASSERT_GE(voter, 0);
  ASSERT_TRUE(network().CutOff(voter).ok());
  // A node that gets no response for a second stops and checks whether it may rejoin.
  std::this_thread::sleep_for(milliseconds(2'500));
  HealAll();
  ASSERT_FALSE(HasFatalFailure());
  ASSERT_TRUE(cluster().Start(former).ok());
  AwaitAcknowledged(100);
  AwaitCaughtUp(former);
  StopAndCompare();
}

}  // namespace
}  // namespace lockstep::testing_system
