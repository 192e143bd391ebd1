// The Raft safety rules that RaftRules.java (src/sequencer/aeron/java) adds to Aeron. The tests
// send the messages that a slow member would send.

#include <gtest/gtest.h>

#include <chrono>
#include <cstddef>
#include <filesystem>
#include <fstream>
#include <string>
#include <thread>

#include "base/status.h"
#include "testing/three_nodes/partition_fixture.h"

namespace lockstep::testing_system {
namespace {

class ClusterRaftRulesTest : public ClusterPartitionTest {
 protected:
  [[nodiscard]] int TermAt(int member) const {
    return static_cast<int>(MetricOf(member, "lockstep_cluster_term").value_or(-1));
  }

  // Sends the message `what` to a node as if from another member, for two seconds. `more`: see
  // AeronIntruder.java.
  void SendAs(const std::string& what, int node, int member, int term,
              const std::string& more = {}) {
    const std::string address = "10.0.0." + std::to_string(node + 1) + ":9102";
    const Status sent = RunIntruder(network().outsider(), what + " " + address + " 10.0.0.99 " +
                                                              std::to_string(member) + " " +
                                                              std::to_string(term) + " " + more);
    EXPECT_TRUE(sent.ok()) << sent.message();
  }
};

// The member votes for a candidate that is too slow to take over, and then hears from the old
// leader again. If the member followed that leader, the two could commit orders that the candidate
// would truncate after counting the vote.
TEST_F(ClusterRaftRulesTest, VoterDoesNotReturnToTheOldLeader) {
  StartTraders();
  AwaitAcknowledged(100);
  const int leader = AwaitLeader();
  const int voter = Follower(leader, 1);
  const int candidate = Follower(leader, 2);
  cluster().Kill(candidate);
  // While the JVM starts, an unrelated election may use the term. The member then rightly does not
  // vote.
  int term = 0;
  EXPECT_TRUE(Await([&] {
    term = TermAt(leader) + 1;
    SendAs("candidacy", voter, candidate, term);
    AwaitAcknowledged(100);
    return TermAt(voter) != term;
  }));
  EXPECT_GT(TermAt(voter), term) << "the voter follows a leader older than its vote\n"
                                 << cluster().Tail();
  ASSERT_TRUE(cluster().Start(candidate).ok());
  AwaitCaughtUp(candidate);
  StopAndCompare();
}

// A follower already has the first orders of a term when it loses its leader and starts looking for
// one. Then a stale message arrives that the leader sent before its election finished.
TEST_F(ClusterRaftRulesTest, FollowerKeepsItsEntriesOfTheCurrentTerm) {
  StartTraders();
  AwaitAcknowledged(100);
  const int leader = AwaitLeader();
  const int follower = Follower(leader);
  const std::size_t before = cluster().LineCount();
  const int term = TermAt(leader);
  std::thread late([&] { SendAs("leadership", follower, leader, term, directory()); });
  EXPECT_TRUE(Await([this] { return std::filesystem::exists(directory() + "/ready"); }));
  EXPECT_TRUE(network().CutOff(follower).ok());
  // The follower looks for a leader after 150 ms, and queries the operator ports after a second.
  std::this_thread::sleep_for(std::chrono::milliseconds(500));
  std::ofstream(directory() + "/go").put('\n');
  late.join();
  ASSERT_TRUE(network().Heal().ok());
  // A busy machine may cause an election, whose winner rightly removes uncommitted entries. The old
  // message would remove all entries.
  const bool is_same_term = TermAt(leader) == term;
  for (const NodeLine& line : cluster().Lines(before)) {
    if (line.text.contains("Truncating Cluster Log")) {
      EXPECT_FALSE(is_same_term || line.text.ends_with("newPosition=0")) << line.text;
    }
  }
  AwaitCaughtUpWithRestarts(follower);
  StopAndCompare();
}

// A member that has entries to replay hears from a leader that knows no commit position yet. Then
// that leader dies, and the third member needs a vote.
TEST_F(ClusterRaftRulesTest, FollowerDoesNotWaitForTheCommitPositionOfADeadLeader) {
  StartTraders();
  AwaitAcknowledged(100);
  const int follower = Follower(AwaitLeader());
  cluster().Kill(follower);
  ASSERT_TRUE(network().Drop(follower, "ip saddr != 10.0.0.99 meta l4proto udp").ok());
  ASSERT_TRUE(cluster().Start(follower).ok());
  ASSERT_TRUE(Await([&] { return TakesPart(follower); })) << cluster().Tail();
  const int leader = AwaitLeader();
  SendAs("leadership", follower, leader, TermAt(leader));
  cluster().Kill(leader);
  const std::size_t before = cluster().LineCount();
  ASSERT_TRUE(network().Heal().ok());
  AwaitAcknowledged(100);
  for (const NodeLine& line : cluster().Lines(before)) {
    EXPECT_FALSE(line.text.contains("the election has made no progress")) << cluster().Tail();
  }
  ASSERT_TRUE(cluster().Start(leader).ok());
  AwaitCaughtUp(leader);
  StopAndCompare();
}

// The new leader's only follower joins its log but receives no entries, so not even the term's
// first entry is committed. The third member returns, and must acknowledge that entry while it is
// still catching up.
TEST_F(ClusterRaftRulesTest, MemberThatCatchesUpCompletesTheMajority) {
  StartTraders();
  const int former = AwaitLeader();
  const int other = Follower(former, 1);
  const int late = Follower(former, 2);
  const int term = TermAt(former);
  cluster().Pause(late);
  ASSERT_TRUE(network().DropLogEntries(former).ok());
  ASSERT_TRUE(network().DropLogEntries(other).ok());
  ASSERT_TRUE(network().CutOff(former).ok());
  ASSERT_TRUE(Await([&] { return MetricOf(former, "lockstep_cluster_leader") == -1; }));
  ASSERT_TRUE(network().EndCuts().ok());
  ASSERT_TRUE(Await([&] { return TermAt(former) > term && TermAt(other) > term; }))
      << cluster().Tail();
  cluster().Resume(late);
  AwaitAcknowledged(100);
  ASSERT_TRUE(network().Heal().ok());
  StopAndCompare();
}

}  // namespace
}  // namespace lockstep::testing_system
