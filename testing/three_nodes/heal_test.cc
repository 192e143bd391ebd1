// A node computes a different state than the others. The cluster detects it; the node reports the
// difference, keeps the evidence and heals itself. If the settings forbid that, it stays down.

#include <gtest/gtest.h>

#include <cstdlib>
#include <filesystem>
#include <string>

#include "testing/support/directories.h"
#include "testing/three_nodes/operations_fixture.h"

namespace lockstep::testing_system {
namespace {

constexpr int kDivergedExit = 5;

// An environment variable for the build that forgets an order; set while a node starts.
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
    StartWithForgetfulBuild(member);
  }

  [[nodiscard]] std::string EvidenceOf(int member) const {
    return cluster().data_directory(member) + "/evidence";
  }

  // The node has replaced its data and computes the same state as the others.
  void ExpectHealed(int member) {
    AwaitLine("its former data are kept in");
    ASSERT_FALSE(HasFatalFailure());
    ExpectResultsOfHealing(member);
  }

  void ExpectResultsOfHealing(int member) {
    ASSERT_TRUE(Await([&] { return MetricOf(member, "lockstep_heals_total") == 1; }))
        << cluster().Tail();
    EXPECT_EQ(MetricOf(member, "lockstep_healing"), 0);
    AwaitAcknowledged(100);
    StopTraders();
    // Before it stopped, the node sent events of a wrong market, so the traders' ledgers cannot be
    // used.
    ExpectEqualDigests();
    EXPECT_EQ(Cluster("verify"), 0) << cluster().Tail();
    for (const char* part : {"archive", "cluster", "snapshots", "history", "alarm.json"}) {
      EXPECT_TRUE(std::filesystem::exists(EvidenceOf(member) + "/" + part)) << part;
    }
    EXPECT_TRUE(std::filesystem::exists(cluster().data_directory(member) + "/audit.log"));
  }
};

TEST_F(HealTest, FollowerThatDivergesComesBackByItself) {
  const int follower = Follower(AwaitLeader());
  PlantOnce(follower);
  ASSERT_FALSE(HasFatalFailure());
  StartTraders();
  AwaitLine("a majority; the state differs");
  ExpectHealed(follower);
}

TEST_F(HealTest, LeaderThatDivergesComesBackByItselfWhileTheMarketGoesOn) {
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

TEST_F(HealTest, AlarmOfALogThatDiffersSaysSo) {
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

TEST_F(HealTest, KilledInTheMiddleOfItsCureItGoesOnWithIt) {
  const int follower = Follower(AwaitLeader());
  const int other =
      Follower(follower) == AwaitLeader() ? Follower(follower, 2) : Follower(follower);
  // Every start of the node reads this, also those by the test.
  const Planted once("LOCKSTEP_PLANTED_MARK", directory() + "/planted");
  StartWithForgetfulBuild(follower);
  ASSERT_FALSE(HasFatalFailure());
  StartTraders();
  AwaitLine("heal: this node starts again");
  // Without a majority of the other nodes, no data are discarded.
  cluster().Pause(other);
  cluster().Kill(follower);
  ASSERT_TRUE(cluster().Start(follower).ok());
  AwaitLine("heal: no majority can do without this node's data yet");
  EXPECT_TRUE(std::filesystem::exists(cluster().data_directory(follower) + "/archive"));
  EXPECT_FALSE(std::filesystem::exists(EvidenceOf(follower)));
  cluster().Kill(follower);
  cluster().Resume(other);
  ASSERT_TRUE(cluster().Start(follower).ok());
  AwaitLine("heal: copying member");
  cluster().Kill(follower);
  // A late kill interrupts the replacement of the data. The next start finishes it in other words.
  const bool was_copying = !std::filesystem::exists(EvidenceOf(follower));
  ASSERT_TRUE(cluster().Start(follower).ok());
  ASSERT_TRUE(cluster().AwaitReady(follower).ok()) << cluster().Tail();
  if (was_copying) {
    ExpectHealed(follower);
  } else {
    ExpectResultsOfHealing(follower);
  }
}

TEST_F(HealTest, NodeThatDivergesAgainAndAgainStaysDown) {
  const int follower = Follower(AwaitLeader());
  StartWithForgetfulBuild(follower);
  ASSERT_FALSE(HasFatalFailure());
  StartTraders();
  const auto code = cluster().AwaitEnd(follower, 180'000);
  ASSERT_TRUE(code) << code.error().message() << cluster().Tail();
  EXPECT_EQ(*code, kDivergedExit);
  AwaitLine("this node does not heal by itself: it has healed 2 times within an hour");
  AwaitAcknowledged(100);
}

// With settings that let only an operator replace data.
class DivergenceTest : public OperationsTest {
 protected:
  void SetUp() override {
    MakeCluster({.cluster_settings = "heal = false\n"});
    StartCluster();
  }

  // The node stops and the others continue to trade. With the correct build it joins them again.
  void StopsAndIsWellAgain(int member) {
    const auto code = cluster().AwaitEnd(member);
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

TEST_F(DivergenceTest, OfAFollowerIsFound) {
  const int follower = Follower(AwaitLeader());
  StartWithForgetfulBuild(follower);
  ASSERT_FALSE(HasFatalFailure());
  StartTraders();
  StopsAndIsWellAgain(follower);
}

TEST_F(DivergenceTest, OfTheLeaderIsFound) {
  const int member = Follower(AwaitLeader());
  StartWithForgetfulBuild(member);
  ASSERT_FALSE(HasFatalFailure());
  LetLead(member);
  ASSERT_FALSE(HasFatalFailure());
  StartTraders();
  StopsAndIsWellAgain(member);
}

}  // namespace
}  // namespace lockstep::testing_system
