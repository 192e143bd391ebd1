// A node's state diverges from the others'. The cluster detects the divergence; the node reports
// it, keeps the evidence and heals itself. If the settings forbid healing, the node stays down.

#include <gtest/gtest.h>
#include <stdlib.h>

#include <filesystem>
#include <string>

#include "testing/support/directories.h"
#include "testing/three_nodes/operations_fixture.h"

namespace lockstep::testing_system {
namespace {

constexpr int kDivergedExit = 5;

// Sets an environment variable for the build that drops an order, while a node starts.
class Planted {
 public:
  Planted(const char* name, const std::string& value) : name_(name) {
    ::setenv(name, value.c_str(), 1);
  }
  ~Planted() { ::unsetenv(name_); }
  Planted(const Planted&) = delete;
  Planted& operator=(const Planted&) = delete;

 private:
  const char* name_;
};

class HealTest : public OperationsTest {
 protected:
  // The node diverges once under load and never again.
  void PlantOnce(int member) {
    const Planted once("LOCKSTEP_PLANTED_MARK", directory() + "/planted");
    StartWithDivergentBuild(member);
  }

  [[nodiscard]] std::string EvidenceOf(int member) const {
    return cluster().data_directory(member) + "/evidence";
  }

  // The node has replaced its data and computes the same state as the others.
  void ExpectHealed(int member) {
    AwaitLine("its old data is kept in");
    ASSERT_FALSE(HasFatalFailure());
    ExpectHealResults(member);
  }

  void ExpectHealResults(int member) {
    ASSERT_TRUE(Await([&] { return MetricOf(member, "lockstep_heals_total") == 1; }))
        << cluster().Tail();
    EXPECT_EQ(MetricOf(member, "lockstep_healing"), 0);
    AwaitAcknowledged(100);
    StopTraders();
    // The node sent events from a wrong state before it stopped, so the traders' ledgers are
    // unusable.
    ExpectEqualDigests();
    EXPECT_EQ(Cluster("verify"), 0) << cluster().Tail();
    for (const char* part : {"archive", "cluster", "snapshots", "history", "alarm.json"}) {
      EXPECT_TRUE(std::filesystem::exists(EvidenceOf(member) + "/" + part)) << part;
    }
    EXPECT_TRUE(std::filesystem::exists(cluster().data_directory(member) + "/audit.log"));
  }
};

TEST_F(HealTest, DivergedFollowerHealsItself) {
  const int follower = Follower(AwaitLeader());
  PlantOnce(follower);
  ASSERT_FALSE(HasFatalFailure());
  StartTraders();
  AwaitLine("a majority; the state differs");
  ExpectHealed(follower);
}

TEST_F(HealTest, DivergedLeaderHealsItselfWhileTradingContinues) {
  const int member = Follower(AwaitLeader());
  PlantOnce(member);
  ASSERT_FALSE(HasFatalFailure());
  LetLead(member);
  ASSERT_FALSE(HasFatalFailure());
  StartTraders();
  AwaitLine("ALARM: divergence at position");
  AwaitLeader(member);
  AwaitAcknowledged(100);
  ExpectHealed(member);
}

TEST_F(HealTest, AlarmReportsThatTheLogDiffers) {
  const int follower = Follower(AwaitLeader());
  {
    const Planted in_log("LOCKSTEP_PLANTED_LOG", "1");
    PlantOnce(follower);
  }
  ASSERT_FALSE(HasFatalFailure());
  StartTraders();
  AwaitLine("a majority; the log differs");
  ExpectHealed(follower);
}

TEST_F(HealTest, HealingResumesAfterAKill) {
  const int follower = Follower(AwaitLeader());
  const int other =
      Follower(follower) == AwaitLeader() ? Follower(follower, 2) : Follower(follower);
  // The variable must stay set for every start of the node, including the test's restarts.
  const Planted once("LOCKSTEP_PLANTED_MARK", directory() + "/planted");
  StartWithDivergentBuild(follower);
  ASSERT_FALSE(HasFatalFailure());
  StartTraders();
  AwaitLine("heal: this node is restarting");
  // The node discards no data unless the other nodes form a majority.
  cluster().Pause(other);
  cluster().Kill(follower);
  ASSERT_TRUE(cluster().Start(follower).ok());
  AwaitLine("heal: the majority still needs this node's data");
  EXPECT_TRUE(std::filesystem::exists(cluster().data_directory(follower) + "/archive"));
  EXPECT_FALSE(std::filesystem::exists(EvidenceOf(follower)));
  cluster().Kill(follower);
  cluster().Resume(other);
  ASSERT_TRUE(cluster().Start(follower).ok());
  AwaitLine("heal: copying member");
  cluster().Kill(follower);
  // A late kill interrupts the data swap. The next start finishes the swap, with other log
  // messages.
  const bool was_copying = !std::filesystem::exists(EvidenceOf(follower));
  ASSERT_TRUE(cluster().Start(follower).ok());
  ASSERT_TRUE(cluster().AwaitReady(follower).ok()) << cluster().Tail();
  if (was_copying) {
    ExpectHealed(follower);
  } else {
    ExpectHealResults(follower);
  }
}

TEST_F(HealTest, NodeThatDivergesRepeatedlyStaysDown) {
  const int follower = Follower(AwaitLeader());
  StartWithDivergentBuild(follower);
  ASSERT_FALSE(HasFatalFailure());
  StartTraders();
  const auto code = cluster().AwaitExit(follower, 180'000);
  ASSERT_TRUE(code) << code.error().message() << cluster().Tail();
  EXPECT_EQ(*code, kDivergedExit);
  AwaitLine("this node cannot heal automatically: it has healed 2 times within an hour");
  AwaitAcknowledged(100);
}

// Healing is disabled, so only an operator can replace a node's data.
class DivergenceTest : public OperationsTest {
 protected:
  void SetUp() override {
    MakeCluster({.cluster_settings = "heal = false\n"});
    StartCluster();
  }

  // The node exits and the others continue to trade. With the correct build, the node rejoins.
  void ExpectExitAndRecovery(int member) {
    const auto code = cluster().AwaitExit(member);
    ASSERT_TRUE(code) << code.error().message() << cluster().Tail();
    EXPECT_EQ(*code, kDivergedExit) << cluster().Tail();
    AwaitLine("ALARM: divergence at position");
    AwaitLeader(member);
    AwaitAcknowledged(100);
    cluster().SetExecutable(member, testing_support::BuildDirectory() + "/lockstep");
    ASSERT_TRUE(cluster().Start(member).ok());
    ASSERT_TRUE(cluster().AwaitReady(member).ok());
    StopTraders();
    ExpectEqualDigests();
  }
};

TEST_F(DivergenceTest, IsDetectedOnAFollower) {
  const int follower = Follower(AwaitLeader());
  StartWithDivergentBuild(follower);
  ASSERT_FALSE(HasFatalFailure());
  StartTraders();
  ExpectExitAndRecovery(follower);
}

TEST_F(DivergenceTest, IsDetectedOnTheLeader) {
  const int member = Follower(AwaitLeader());
  StartWithDivergentBuild(member);
  ASSERT_FALSE(HasFatalFailure());
  LetLead(member);
  ASSERT_FALSE(HasFatalFailure());
  StartTraders();
  ExpectExitAndRecovery(member);
}

}  // namespace
}  // namespace lockstep::testing_system
