// Realistic network faults: a connected majority keeps trading with the default settings.

#include <fmt/format.h>
#include <gtest/gtest.h>

#include <chrono>
#include <string>
#include <thread>

#include "testing/faults/aeron_counters.h"
#include "testing/faults/fault_fixture.h"
#include "testing/support/run_lockstep.h"

namespace lockstep::testing_system {
namespace {

class FaultyNetworkTest : public FaultTest {
 protected:
  // The leader's heartbeats and votes still arrive.
  void DropLogOf(int leader) {
    const std::string log = fmt::format("ip saddr {} udp dport 9103", MemberHost(leader));
    ASSERT_TRUE(network().Drop(Follower(leader, 1), log).ok());
    ASSERT_TRUE(network().Drop(Follower(leader, 2), log).ok());
  }

  void ExpectReplaced(int leader) {
    AwaitLeader(leader);
    AwaitTrading(100);
    ASSERT_TRUE(network().Heal().ok());
    AwaitCompleteLogs();
    StopAndCompare();
  }
};

TEST_F(FaultyNetworkTest, LeaderWhoseLogDoesNotArriveIsReplaced) {
  StartTraders();
  const int leader = AwaitLeader();
  DropLogOf(leader);
  ExpectReplaced(leader);
}

// While one follower is paused, only the old leader can win: it has the longest log.
TEST_F(FaultyNetworkTest, WinnerWhoseLogDoesNotArriveLetsAnotherWin) {
  StartTraders();
  const int leader = AwaitLeader();
  DropLogOf(leader);
  cluster().Pause(Follower(leader));
  AwaitLine("failed to join live log");
  cluster().Resume(Follower(leader));
  ExpectReplaced(leader);
}

TEST_F(FaultyNetworkTest, ElectionsNeedNoHttpBetweenTheMembers) {
  StartTraders();
  AwaitCompleteLogs();
  for (int member = 0; member < kNodes; ++member) {
    const std::string members =
        fmt::format("ip saddr {{ {}, {} }} meta l4proto tcp", MemberHost(Follower(member, 1)),
                    MemberHost(Follower(member, 2)));
    ASSERT_TRUE(network().Drop(member, members).ok());
  }
  for (int cut = 0; cut < 3; ++cut) {
    const int leader = AwaitLeader();
    ASSERT_TRUE(network().CutOff(leader).ok());
    AwaitLeader(leader);
    AwaitHeld(leader, "other nodes respond");
    ASSERT_TRUE(network().EndCuts().ok());
    AwaitTrading();
    ASSERT_FALSE(HasFailure());
  }
  ASSERT_TRUE(network().Heal().ok());
  AwaitCompleteLogs();
  StopAndCompare();
}

TEST_F(FaultyNetworkTest, MemberCatchesUpBehindAFirewallThatDropsFragments) {
  StartTraders();
  const int follower = Follower(AwaitLeader());
  ASSERT_TRUE(network().Drop(follower, "udp length gt 1480").ok());
  cluster().Kill(follower);
  AwaitAcknowledged(400);
  Start(follower);
  AwaitCaughtUp(follower);
  StopAndCompare();
}

TEST_F(FaultyNetworkTest, LeaderIsElectedOverALongRoundTrip) {
  links().SetDelay(std::chrono::milliseconds(40));
  StartTraders(25);
  EXPECT_TRUE(Await([&] {
    return RunLockstep({"doctor", "--node", cluster().http_address(0)})
        .output.contains("a failover takes more than half a second");
  }));
  KillAndRestartLeader();
  AwaitCompleteLogs();
  StopAndCompare();
}

// The follower executes each entry more than a second late, as if the leader's clock were behind.
TEST_F(FaultyNetworkTest, FollowerThatLagsDoesNotBlameTheClock) {
  StartTraders(25);
  const int follower = Follower(AwaitLeader());
  for (int pause = 0; pause < 3; ++pause) {
    cluster().Pause(follower);
    AwaitAcknowledged(130);
    Starve(follower, std::chrono::milliseconds(600));
    cluster().Resume(follower);
  }
  AwaitCaughtUpWithRestarts(follower);
  ExpectNoFalseAlarm();
}

// This test takes 40 s: run it by hand, or with `./dev soak faults`.
TEST_F(FaultyNetworkTest, DISABLED_NodeWhoseElectionHangsRestarts) {
  StartTraders(25);
  ASSERT_TRUE(network().Drop(Follower(AwaitLeader()), "meta l4proto udp").ok());
  AwaitLine("the election has made no progress here");
  ASSERT_TRUE(network().Heal().ok());
  AwaitCompleteLogs();
  StopAndCompare();
}

// The node never gets to report that it has lost its leader. This test takes 40 s too.
TEST_F(FaultyNetworkTest, DISABLED_NodeWhoseElectionHangsInItsFirstCycleRestarts) {
  StartTraders(25);
  AwaitCompleteLogs();
  const int follower = Follower(AwaitLeader());
  ASSERT_TRUE(LeakSocketCounters(cluster().pid(follower)));
  ASSERT_TRUE(network().Drop(follower, "meta l4proto udp").ok());
  AwaitLine("leader heartbeat timeout");
  ASSERT_TRUE(network().Heal().ok());
  ASSERT_NO_FATAL_FAILURE(AwaitLine("the election has made no progress here"));
  AwaitCompleteLogs();
  StopAndCompare();
}

// A measurement for docs/reference/benchmarks.md.
TEST_F(FaultyNetworkTest, DISABLED_FailoverByRoundTrip) {
  constexpr int kKills = 5;
  StartTraders(50);
  for (const int round_trip_ms : {2, 30, 80}) {
    links().SetDelay(std::chrono::microseconds(round_trip_ms * 500));
    std::string times;
    for (int kill = 0; kill < kKills; ++kill) {
      AwaitAcknowledged(600);
      const int leader = AwaitLeader();
      const auto killed = std::chrono::steady_clock::now();
      cluster().Kill(leader);
      AwaitLeader(leader);
      times += fmt::format(
          " {}", (std::chrono::steady_clock::now() - killed) / std::chrono::milliseconds(1));
      Start(leader);
      AwaitCompleteLogs();
    }
    fmt::print("round trip {} ms: another node accepts orders after{} ms\n", round_trip_ms, times);
  }
  StopAndCompare();
}

// A measurement for docs/reference/benchmarks.md. An idle cluster has the fewest heartbeats to
// spare.
TEST_F(FaultyNetworkTest, DISABLED_IdleElectionsByPacketLoss) {
  const auto term = [&] { return StatusOf(AwaitLeader()).value_or(NodeStatus()).term; };
  for (const int percent : {5, 10, 20, 30}) {
    const std::int64_t first_term = term();
    for (int member = 0; member < 3; ++member) {
      const std::string loss = fmt::format("meta l4proto udp numgen random mod 100 lt {}", percent);
      ASSERT_TRUE(network().Drop(member, loss).ok());
    }
    std::this_thread::sleep_for(std::chrono::seconds(30));
    ASSERT_TRUE(network().Heal().ok());
    fmt::print("{} % loss: {} new terms in 30 s\n", percent, term() - first_term);
  }
  AwaitCompleteLogs();
}

}  // namespace
}  // namespace lockstep::testing_system
