// Operator commands on a cluster under load, through the command line.

#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include <chrono>
#include <cstddef>
#include <optional>
#include <string>

#include "base/clock.h"
#include "client/rest/rest_client.h"
#include "client/rest/rest_request.h"
#include "testing/three_nodes/operations_fixture.h"

namespace lockstep::testing_system {
namespace {

class ClusterOperationsTest : public OperationsTest {};

TEST_F(ClusterOperationsTest, SnapshotUnderLoadThenRestartFromIt) {
  StartTraders();
  AwaitAcknowledged(100);
  TakeSnapshot(1);
  AwaitAcknowledged(100);
  // Restart a follower first: the leader does not change meanwhile, so the follower must learn from
  // its snapshot which node leads.
  const int follower = Follower(AwaitLeader());
  for (const int member : {follower, (follower + 1) % kNodes, (follower + 2) % kNodes}) {
    cluster().Kill(member);
    ASSERT_TRUE(cluster().Start(member).ok());
    ASSERT_TRUE(cluster().AwaitReady(member).ok()) << cluster().Tail();
    ASSERT_TRUE(cluster().AwaitAgreement().ok()) << cluster().Tail();
    AwaitAcknowledged(50);
  }
  StopAndCompare();
}

// Snapshots that the nodes take automatically.
class ClusterSnapshotsTest : public OperationsTest {
 protected:
  void SetUp() override {}
  void StartWith(const std::string& settings) {
    MakeCluster({.more_settings = "[snapshot]\n" + settings + "\n"});
    StartCluster();
  }
  void AwaitSnapshots(std::size_t count) {
    for (int member = 0; member < kNodes; ++member) {
      ASSERT_TRUE(Await([&] { return SnapshotsOf(member) >= count; })) << cluster().Tail();
    }
  }
  double SnapshotsReported(int member) const {
    return MetricOf(member, "lockstep_snapshots_total").value_or(-1);
  }
};

TEST_F(ClusterSnapshotsTest, AreTakenPeriodicallyButNotRightAfterAFailover) {
  StartWith("interval_seconds = 2");
  StartTraders();
  AwaitSnapshots(1);
  auto before_failover = std::chrono::steady_clock::now();
  std::optional<int> leader;
  ASSERT_TRUE(Await([&] {
    before_failover = std::chrono::steady_clock::now();
    leader = cluster().Leader();
    return leader && MetricOf(*leader, "lockstep_snapshot_pause_max_seconds") > 0;
  }));
  cluster().Kill(*leader);
  AwaitLeader(*leader);
  // After these commands, the survivors have applied everything that the old leader logged.
  AwaitAcknowledged(50);
  const int survivor = Follower(*leader);
  AwaitCaughtUp(survivor);
  const double before = SnapshotsReported(survivor);
  EXPECT_GE(before, 1);
  ASSERT_TRUE(cluster().Start(*leader).ok());
  // The next snapshot is due within 2 s, but a new leader waits 5 s.
  ASSERT_TRUE(Await([&] { return SnapshotsReported(survivor) > before; }));
  EXPECT_GE(std::chrono::steady_clock::now() - before_failover, std::chrono::seconds(5));
  AwaitCaughtUp(*leader);
  AwaitSnapshots(2);
  StopAndCompare();
}

TEST_F(ClusterSnapshotsTest, AreTakenWhenTheLogHasGrown) {
  StartWith("log_mib = 1\ninterval_seconds = 86400");
  StartTraders(400);
  AwaitSnapshots(2);
  EXPECT_TRUE(Await([&] {
    const auto one = StatusOf(0);
    const auto other = StatusOf(2);
    return one && other && one->snapshot != other->snapshot &&
           one->older_snapshot != other->snapshot && one->snapshot != other->older_snapshot;
  })) << "each node has its own positions";
  for (int member = 0; member < kNodes; ++member) {
    cluster().Kill(member);
  }
  ASSERT_TRUE(cluster().StartAll().ok()) << cluster().Tail();
  for (int member = 0; member < kNodes; ++member) {
    EXPECT_GT(StatusOf(member).value_or(NodeStatus()).snapshot, 0);
  }
  AwaitAcknowledged(50);
  StopAndCompare();
}

TEST_F(ClusterOperationsTest, PurgeRemovesOnlyWhatNoNodeNeeds) {
  StartTraders();
  AwaitAcknowledged(50);
  EXPECT_EQ(Cluster("purge"), 1) << "without two snapshots the whole log is needed";
  const auto refused =
      RestClient(cluster().http_address(0))
          .Send(MakeSignedRequest(RestMethod::kPost, "/cluster/v1/purge",
                                  RestParameters().Add("position", 1U), keys().admin,
                                  SystemClock().WallNs() / 1'000, 5'000));
  ASSERT_TRUE(refused) << refused.error().message();
  EXPECT_EQ(refused->status, 400U);
  EXPECT_THAT(refused->body, ::testing::HasSubstr("this node has fewer than two snapshots"));
  TakeSnapshot(1);
  AwaitAcknowledged(50);
  TakeSnapshot(2);
  EXPECT_TRUE(Await([&] { return Cluster("purge") == 0; }));
  cluster().Kill(2);
  EXPECT_EQ(Cluster("purge"), 1) << "the needs of an absent node are unknown";
  ASSERT_TRUE(cluster().Start(2).ok());
  ASSERT_TRUE(cluster().AwaitReady(2).ok()) << cluster().Tail();
  AwaitAcknowledged(50);
  EXPECT_TRUE(Await([&] { return Cluster("verify") == 0; })) << cluster().Tail();
  StopAndCompare();
}

TEST_F(ClusterOperationsTest, NodeCanBeStoppedWhileWaitingForTheOthers) {
  for (int member = 0; member < kNodes; ++member) {
    cluster().Kill(member);
  }
  ASSERT_TRUE(cluster().Start(0).ok());
  ASSERT_TRUE(Await([&] {
    const auto status = StatusOf(0);
    return status && status->is_held;
  })) << cluster().Tail();
  const auto exit_code = cluster().Terminate(0);
  ASSERT_TRUE(exit_code) << exit_code.error().message();
  EXPECT_EQ(*exit_code, 0) << cluster().Tail();
}

TEST_F(ClusterOperationsTest, LeaderThatStepsDownRejoinsAsFollower) {
  StartTraders();
  AwaitAcknowledged(50);
  const int leader = LetLeaderStepDown(1);
  ASSERT_FALSE(HasFailure()) << "any node must find the leader";
  AwaitLeader(leader);
  AwaitAcknowledged(100);
  ASSERT_TRUE(Await([&] { return StateOf(leader).has_value(); })) << cluster().Tail();
  ASSERT_TRUE(Await([&] { return Cluster("status") == 0; }));
  StopAndCompare();
}

}  // namespace
}  // namespace lockstep::testing_system
