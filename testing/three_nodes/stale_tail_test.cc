// RaftRules.java and src/sequencer/members/join_gate each prevent this fault on their own. A leader
// is cut off with log entries that no other node has, and dies. It returns on a network that lets
// it send but not receive, so it keeps reporting its log length to the new leader. Then the new
// leader loses its only real follower.

#include <gtest/gtest.h>

#include <algorithm>
#include <chrono>
#include <cstddef>
#include <cstdint>
#include <string>
#include <thread>

#include "sequencer/aeron/recording/recorded_end.h"
#include "testing/support/directories.h"
#include "testing/three_nodes/partition_fixture.h"

namespace lockstep::testing_system {
namespace {

using std::chrono::milliseconds;

class ClusterStaleTailTest : public ClusterPartitionTest {
 protected:
  static constexpr int kOrders = 1'000;
  // More entries than the new leader writes before it loses its follower, at two ticks a second.
  static constexpr std::size_t kTail = 50;
  static constexpr int kTries = 5;

  void SetUp() override { SetUpWith("tick_interval_ms = 500"); }

  enum class Former : std::uint8_t { kStaysAlive, kIsKilled };

  // Cuts off the leader so that it has unreplicated entries, and waits for another leader.
  void LeaveATail(Former former) {
    std::size_t tail = 0;
    for (int i = 0; i < kTries && tail < kTail; ++i) {
      // On a busy machine, the leader may notice the cut before it has written anything, or be
      // killed before its entries are in the file.
      ASSERT_TRUE(network().Heal().ok());
      ASSERT_TRUE(cluster().StartAll().ok()) << cluster().Tail();
      tail = CutOffWithOrders();
      ASSERT_FALSE(HasFatalFailure());
      if (former == Former::kIsKilled) {
        cluster().Kill(former_);
        tail = std::min(tail, EntriesBeyondTheCommit());
      }
    }
    ASSERT_GE(tail, kTail) << cluster().Tail();
  }

  // Restarts the killed leader, unable to receive from the others.
  void RestartWithInboundBlocked(const std::string& executable) {
    ASSERT_TRUE(network().BlockInbound(former_).ok());
    ASSERT_TRUE(network().EndCuts().ok());
    cluster().SetExecutable(former_, testing_support::BuildDirectory() + "/" + executable);
    ASSERT_TRUE(cluster().Start(former_).ok());
  }

  // Cuts off the leader's follower and places an order at the leader. The order must not be
  // acknowledged, and later all nodes must have the same state.
  void CheckOrderWithoutAFollower() {
    PinnedClient client(cluster().sbe_address(leader_), keys().taker);
    EXPECT_TRUE(network().CutOff(kNodes - former_ - leader_).ok());
    // Wait longer than every timeout, so that the leader without followers steps down.
    std::this_thread::sleep_for(milliseconds(1'000));
    client.PlaceOrders(1);
    client.AwaitOutcomes(milliseconds(2'000));
    EXPECT_EQ(client.acknowledged(), 0U) << cluster().Tail();
    ASSERT_TRUE(network().Heal().ok());
    StartTraders();
    AwaitCaughtUpWithRestarts(former_);
    StopAndCompare();
  }

  [[nodiscard]] int former() const { return former_; }

 private:
  // Returns how many orders are only in the former leader's log.
  std::size_t CutOffWithOrders() {
    former_ = AwaitLeader();
    PinnedClient client(cluster().sbe_address(former_), keys().maker);
    EXPECT_TRUE(network().CutOff(former_).ok());
    client.PlaceOrders(kOrders);
    leader_ = AwaitLeader(former_);
    client.AwaitOutcomes(milliseconds(5'000));
    EXPECT_EQ(client.acknowledged(), 0U);
    return client.unknown();
  }

  // How many entries the killed leader has in its file beyond what the new leader has committed.
  std::size_t EntriesBeyondTheCommit() {
    constexpr std::int64_t kOrderBytes = 128;  // minimum, including the log frame
    const auto end = RecordedEnd(cluster().data_directory(former_));
    const auto committed = MetricOf(leader_, "lockstep_log_committed_position");
    EXPECT_TRUE(end && committed);
    const std::int64_t more = end && committed ? *end - static_cast<std::int64_t>(*committed) : 0;
    return static_cast<std::size_t>(std::max<std::int64_t>(more, 0) / kOrderBytes);
  }

  int former_ = -1;
  int leader_ = -1;
};

TEST_F(ClusterStaleTailTest, DoesNotCountAsAnAckEvenWithoutTheJoinGate) {
  LeaveATail(Former::kIsKilled);
  ASSERT_FALSE(HasFatalFailure());
  RestartWithInboundBlocked("lockstep_ungated");
  // The node joins but prints no ready line, because it cannot catch up.
  ASSERT_TRUE(Await([&] { return TakesPart(former()); })) << cluster().Tail();
  CheckOrderWithoutAFollower();
}

TEST_F(ClusterStaleTailTest, IsKeptOutByTheJoinGate) {
  LeaveATail(Former::kIsKilled);
  ASSERT_FALSE(HasFatalFailure());
  RestartWithInboundBlocked("lockstep");
  AwaitLine("waiting to join: the log here ends at position");
  CheckOrderWithoutAFollower();
}

TEST_F(ClusterStaleTailTest, DoesNotCountIfTheOldLeaderStaysAlive) {
  LeaveATail(Former::kStaysAlive);
  ASSERT_FALSE(HasFatalFailure());
  ASSERT_TRUE(network().BlockInbound(former()).ok());
  ASSERT_TRUE(network().EndCuts().ok());
  CheckOrderWithoutAFollower();
}

}  // namespace
}  // namespace lockstep::testing_system
