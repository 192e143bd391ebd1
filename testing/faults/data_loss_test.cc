// An acknowledged order is on two nodes. One node loses the order while the other is unreachable.

#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include <string>

#include "testing/faults/fault_fixture.h"
#include "testing/faults/file_damage.h"
#include "testing/support/directories.h"
#include "testing/support/http_get.h"
#include "testing/support/released_program.h"

namespace lockstep::testing_system {
namespace {

using ::testing::HasSubstr;

class DataLossTest : public FaultTest {
 protected:
  // Afterwards only the leader and the witness have the newest orders, and the leader is cut off.
  void LeaveOneCopy() {
    if (Acknowledged() == 0) {
      StartTraders();
    }
    leader_ = AwaitLeader();
    witness_ = Follower(leader_, 1);
    ASSERT_TRUE(network().CutOff(Follower(leader_, 2)).ok());
    AwaitAcknowledged(200);
    cluster().Pause(witness_);
    // Isolate the leader before the first cut ends, so that the third node never catches up.
    const std::string leader = "10.0.0." + std::to_string(leader_ + 1);
    ASSERT_TRUE(network().Drop(leader_, "ip saddr 10.0.0.1-10.0.0.3 ip saddr != " + leader).ok());
    for (const int other : {witness_, Follower(leader_, 2)}) {
      ASSERT_TRUE(network().Drop(other, "ip saddr " + leader).ok());
    }
    ASSERT_TRUE(network().EndCuts().ok());
  }

  void ExpectMarketWaitsForTheLeader() {
    Start(witness_);
    AwaitHeld(witness_, "member " + std::to_string(leader_) + " must respond first");
    EXPECT_EQ(MetricOf(witness_, "lockstep_cluster_log_in_doubt"), 1);
    EXPECT_THAT(HttpGet(cluster().http_address(witness_), "/healthz").body,
                HasSubstr("must respond first"));
    EXPECT_FALSE(cluster().AwaitLeader(1'500, leader_));
    ASSERT_TRUE(network().Heal().ok());
    AwaitTrading(100);
    AwaitCompleteLogs();
    StopAndCompare();
    EXPECT_EQ(MetricOf(witness_, "lockstep_timeline_unreconciled"), 0) << "a minority's loss";
  }

  int leader_ = -1;
  int witness_ = -1;
};

TEST_F(DataLossTest, NodeWithAnEmptyDiskDoesNotVote) {
  ASSERT_NO_FATAL_FAILURE(LeaveOneCopy());
  LoseDisk(witness_);
  ExpectMarketWaitsForTheLeader();
}

TEST_F(DataLossTest, NodeThatLostPowerDoesNotVote) {
  // Sync first, so that the node keeps its files and loses only the tail of its log.
  for (int member = 0; member < kNodes; ++member) {
    ASSERT_TRUE(disks().Sync(member).ok());
  }
  ASSERT_NO_FATAL_FAILURE(LeaveOneCopy());
  LosePower(witness_);
  ExpectMarketWaitsForTheLeader();
}

TEST_F(DataLossTest, NodeWithAZeroedPageDoesNotVote) {
  ASSERT_NO_FATAL_FAILURE(LeaveOneCopy());
  cluster().Kill(witness_);
  DamageFile(cluster().data_directory(witness_) + "/archive/0-0.rec", Damage::kZeroedPage, 0.2);
  ExpectMarketWaitsForTheLeader();
}

// The planted failure proves that the ledgers detect such a loss.
TEST_F(DataLossTest, NodeThatTrustsItsEmptyDiskLosesOrders) {
  ASSERT_NO_FATAL_FAILURE(LeaveOneCopy());
  LoseDisk(witness_);
  cluster().SetExecutable(witness_, testing_support::BuildDirectory() + "/lockstep_trusting");
  Start(witness_);
  EXPECT_FALSE(HasAllLedgerEvents(AwaitLeader(leader_)));
}

TEST_F(DataLossTest, NodeThatWasOnlyKilledVotesImmediately) {
  ASSERT_NO_FATAL_FAILURE(LeaveOneCopy());
  cluster().Kill(witness_);
  Start(witness_);
  AwaitLeader(leader_);
  AwaitTrading(100);
  ASSERT_TRUE(network().Heal().ok());
  AwaitCompleteLogs();
  StopAndCompare();
}

TEST_F(DataLossTest, TwoNewDisksDoNotStartAnEmptyMarket) {
  StartTraders();
  AwaitAcknowledged(100);
  // Node 2 must have every order.
  StopTraders();
  ExpectEqualDigests();
  cluster().Kill(2);
  for (const int member : {0, 1}) {
    LoseDisk(member);
  }
  Start(0);
  Start(1);
  AwaitHeld(0, "member 2 must respond first");
  EXPECT_FALSE(cluster().AwaitLeader(1'500));
  Start(2);
  AwaitCompleteLogs();
  ResumeTraders();
  AwaitTrading(100);
  StopAndCompare();
}

TEST_F(DataLossTest, OperatorAcceptsTheLossOfAMember) {
  ASSERT_NO_FATAL_FAILURE(LeaveOneCopy());
  AbandonTraders();
  cluster().Kill(leader_);
  ASSERT_TRUE(network().Heal().ok());
  LoseDisk(witness_);
  Start(witness_);
  AwaitHeld(witness_, "must respond first");
  const Finished unconfirmed = RunCluster("recover", witness_);
  EXPECT_EQ(unconfirmed.exit_code, 1);
  EXPECT_THAT(unconfirmed.output, HasSubstr("is LOST"));
  EXPECT_FALSE(cluster().AwaitLeader(1'000));
  const Finished done = RunCluster("recover --accept-loss", witness_);
  EXPECT_EQ(done.exit_code, 0) << done.output;
  AwaitLine("restarting to guard");
  // The old leader's log is longer, but the node must neither win with that log nor discard it.
  Start(leader_);
  EXPECT_EQ(cluster().AwaitExit(leader_).value_or(-1), 6);
  AwaitLine("its data belongs to cluster");
  AwaitLeader();
}

class UpgradedDataLossTest : public DataLossTest {
 protected:
  void SetUp() override {
    const auto program = UnpackRelease("7f5ade4", directory());
    if (!program) {
      GTEST_SKIP() << program.error().message();
    }
    StartHosts({.executable = *program});
  }
};

TEST_F(UpgradedDataLossTest, ClusterIsProtectedOnceAllMembersAreUpgraded) {
  StartTraders(25);
  for (int member = 0; member < kNodes; ++member) {
    EXPECT_EQ(cluster().Terminate(member).value_or(-1), 0);
    cluster().SetExecutable(member, testing_support::BuildDirectory() + "/lockstep");
    Start(member);
    ASSERT_TRUE(cluster().AwaitReady(member).ok());
    AwaitCaughtUp(member);
    AwaitTrading();
  }
  SetRate(100);
  ASSERT_NO_FATAL_FAILURE(LeaveOneCopy());
  LoseDisk(witness_);
  ExpectMarketWaitsForTheLeader();
}

class PowerTest : public FaultTest {
 protected:
  void SetUp() override {}
};

TEST_F(PowerTest, WithFileSyncNothingIsLostAndAMajorityIsEnough) {
  StartHosts({.cluster_settings = "file_sync = 1"});
  if (IsSkipped() || HasFatalFailure()) {
    return;
  }
  StartTraders();
  AwaitAcknowledged(100);
  LosePowerEverywhere();
  Start(1);
  Start(2);
  AwaitTrading(100);
  Start(0);
  AwaitCompleteLogs();
  StopAndCompare();
}

TEST_F(PowerTest, WithoutFileSyncRecoveryWaitsForAllMembers) {
  StartHosts({});
  if (IsSkipped() || HasFatalFailure()) {
    return;
  }
  StartTraders();
  ASSERT_NO_FATAL_FAILURE(TakeSnapshot(1));
  AwaitAcknowledged(100);
  AbandonTraders();
  LosePowerEverywhere();
  Start(1);
  Start(2);
  AwaitHeld(1, "member 0 must respond first");
  Start(0);
  AwaitCompleteLogs();
  ExpectEqualDigests();
}

TEST_F(PowerTest, RecoversFromAPowerLossSoonAfterTheFirstStart) {
  MakeHosts({});
  if (IsSkipped() || HasFatalFailure()) {
    return;
  }
  Start(0);
  Start(1);
  EXPECT_THAT(AwaitHeld(0, "member 2 must respond first"), HasSubstr("founded by all"));
  LosePowerEverywhere();
  StartCluster();
  ASSERT_TRUE(
      Await([&] { return MetricOf(0, R"(lockstep_engine_pool_used{pool="symbols"})") > 0; }));
  StartTraders();
  AwaitTrading(100);
  StopAndCompare();
}

}  // namespace
}  // namespace lockstep::testing_system
