// An acknowledged order is on two nodes. One of them forgets it while the other is away.

#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include <cstdlib>
#include <string>

#include "testing/faults/fault_fixture.h"
#include "testing/faults/file_damage.h"
#include "testing/support/directories.h"
#include "testing/support/http_get.h"
#include "testing/support/shared_file.h"

namespace lockstep::testing_system {
namespace {

using ::testing::HasSubstr;

class ForgettingTest : public FaultTest {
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
    // Before the first cut ends, so that the third node never catches up.
    const std::string leader = "10.0.0." + std::to_string(leader_ + 1);
    ASSERT_TRUE(network().Drop(leader_, "ip saddr 10.0.0.1-10.0.0.3 ip saddr != " + leader).ok());
    for (const int other : {witness_, Follower(leader_, 2)}) {
      ASSERT_TRUE(network().Drop(other, "ip saddr " + leader).ok());
    }
    ASSERT_TRUE(network().EndCuts().ok());
  }

  void ExpectMarketWaitsForTheLeader() {
    Start(witness_);
    AwaitHeld(witness_, "member " + std::to_string(leader_) + " must answer first");
    EXPECT_EQ(MetricOf(witness_, "lockstep_cluster_log_in_doubt"), 1);
    EXPECT_THAT(HttpGet(cluster().http_address(witness_), "/healthz").body,
                HasSubstr("must answer first"));
    EXPECT_FALSE(cluster().AwaitLeader(1'500, leader_));
    ASSERT_TRUE(network().Heal().ok());
    AwaitTrading(100);
    AwaitWholeLogs();
    StopAndCompare();
  }

  int leader_ = -1;
  int witness_ = -1;
};

TEST_F(ForgettingTest, NodeWithAnEmptyDiskElectsNobody) {
  ASSERT_NO_FATAL_FAILURE(LeaveOneCopy());
  LoseDisk(witness_);
  ExpectMarketWaitsForTheLeader();
}

TEST_F(ForgettingTest, NodeThatLostPowerElectsNobody) {
  // So the node keeps its files, and loses only the end of its log.
  for (int member = 0; member < kNodes; ++member) {
    ASSERT_TRUE(disks().Sync(member).ok());
  }
  ASSERT_NO_FATAL_FAILURE(LeaveOneCopy());
  LosePower(witness_);
  ExpectMarketWaitsForTheLeader();
}

TEST_F(ForgettingTest, NodeWithAPageOfZerosElectsNobody) {
  ASSERT_NO_FATAL_FAILURE(LeaveOneCopy());
  cluster().Kill(witness_);
  DamageFile(cluster().data_directory(witness_) + "/archive/0-0.rec", Damage::kZeroedPage, 0.2);
  ExpectMarketWaitsForTheLeader();
}

// The planted failure: the ledgers do notice such a loss.
TEST_F(ForgettingTest, NodeThatTrustsItsEmptyDiskLosesOrders) {
  ASSERT_NO_FATAL_FAILURE(LeaveOneCopy());
  LoseDisk(witness_);
  cluster().SetExecutable(witness_, testing_support::BuildDirectory() + "/lockstep_trusting");
  Start(witness_);
  EXPECT_FALSE(HasAllEventsOfLedgers(AwaitLeader(leader_)));
}

TEST_F(ForgettingTest, NodeThatWasOnlyKilledElectsAtOnce) {
  ASSERT_NO_FATAL_FAILURE(LeaveOneCopy());
  cluster().Kill(witness_);
  Start(witness_);
  AwaitLeader(leader_);
  AwaitTrading(100);
  ASSERT_TRUE(network().Heal().ok());
  AwaitWholeLogs();
  StopAndCompare();
}

TEST_F(ForgettingTest, TwoNewDisksOpenNoEmptyMarket) {
  StartTraders();
  AwaitAcknowledged(100);
  // Node 2 is to have every order.
  StopTraders();
  ExpectEqualDigests();
  cluster().Kill(2);
  for (const int member : {0, 1}) {
    LoseDisk(member);
  }
  Start(0);
  Start(1);
  AwaitHeld(0, "member 2 must answer first");
  EXPECT_FALSE(cluster().AwaitLeader(1'500));
  Start(2);
  AwaitWholeLogs();
  LetTradersGoOn();
  AwaitTrading(100);
  StopAndCompare();
}

TEST_F(ForgettingTest, OperatorGivesUpTheMemberThatNeverComes) {
  ASSERT_NO_FATAL_FAILURE(LeaveOneCopy());
  AbandonTraders();
  cluster().Kill(leader_);
  ASSERT_TRUE(network().Heal().ok());
  LoseDisk(witness_);
  Start(witness_);
  AwaitHeld(witness_, "must answer first");
  const Finished asked = RunCluster("recover", witness_);
  EXPECT_EQ(asked.exit_code, 1);
  EXPECT_THAT(asked.output, HasSubstr("is LOST"));
  EXPECT_FALSE(cluster().AwaitLeader(1'000));
  const Finished done = RunCluster("recover --accept-loss", witness_);
  EXPECT_EQ(done.exit_code, 0) << done.output;
  AwaitLeader();
  // Its log is longer, but it must neither win with it nor lose it.
  Start(leader_);
  EXPECT_EQ(cluster().AwaitEnd(leader_).value_or(-1), 6);
  AwaitLine("its data belong to cluster");
  EXPECT_TRUE(cluster().Leader());
}

class UpgradedForgettingTest : public ForgettingTest {
 protected:
  void SetUp() override {
    const std::string archive = SharedFile("released/7f5ade4/program.tar.zst");
    if (archive.empty()) {
      GTEST_SKIP() << "the released program is not there: put it at ../shared/released or set "
                      "LOCKSTEP_SHARED_DIR";
    }
    const std::string unpack = "tar --zstd -xf '" + archive + "' -C '" + directory() + "'";
    ASSERT_EQ(std::system(unpack.c_str()), 0);  // NOLINT(cert-env33-c): ours, no input
    StartHosts({.executable = directory() + "/program/lockstep"});
  }
};

TEST_F(UpgradedForgettingTest, ClusterIsProtectedWhenAllMembersHaveThisProgram) {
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
  AwaitWholeLogs();
  StopAndCompare();
}

TEST_F(PowerTest, WithoutFileSyncAllMembersAreAskedAndTheMarketComesBack) {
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
  AwaitHeld(1, "member 0 must answer first");
  Start(0);
  AwaitWholeLogs();
  ExpectEqualDigests();
}

TEST_F(PowerTest, LostSoonAfterTheFirstStart) {
  MakeHosts({});
  if (IsSkipped() || HasFatalFailure()) {
    return;
  }
  Start(0);
  Start(1);
  EXPECT_THAT(AwaitHeld(0, "member 2 must answer first"), HasSubstr("founded by all"));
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
