// The committed log, as a reader outside the cluster gets it.

#include <gtest/gtest.h>

#include <cstdint>
#include <string>
#include <vector>

#include "base/digest_trail.h"
#include "base/status.h"
#include "recovery/backup/log_chunk.h"
#include "recovery/backup/log_follower.h"
#include "sequencer/members/node_status.h"
#include "testing/three_nodes/operations_fixture.h"

namespace lockstep::testing_system {
namespace {

class LogFeedTest : public OperationsTest {
 protected:
  void SetUp() override {
    MakeCluster({.cluster_settings = "log_term_mib = 1\nsegment_mib = 1\n"});
    StartCluster();
    // A new cluster gets its id only while all members run, and serves no log without one.
    for (int member = 0; member < kNodes; ++member) {
      ASSERT_TRUE(Await([&] { return !LastStatus(member).cluster_id.empty(); }));
    }
  }

  [[nodiscard]] LogFollower ReaderOf(const std::vector<int>& members) const {
    std::vector<std::string> addresses;
    addresses.reserve(members.size());
    for (const int member : members) {
      addresses.push_back(cluster().http_address(member));
    }
    return {addresses, keys().admin, "test"};
  }

  // Returns a hash of the entries in (from, until].
  static std::uint64_t HashOfLog(LogFollower& reader, std::int64_t from, std::int64_t until) {
    std::uint64_t hash = 0;
    const auto add = [&hash, until](const LogEntry& entry) {
      hash += entry.position <= until ? HashOfEntry(entry.position, entry.time_ns, entry.bytes) : 0;
    };
    std::string last_error;
    EXPECT_TRUE(Await([&] {
      if (const auto chunk = reader.Read(from)) {
        EXPECT_TRUE(chunk->Visit(add).ok());
        from = chunk->header().to;
      } else {
        last_error = chunk.error().message();
      }
      return from >= until;
    })) << last_error;
    return hash;
  }

  [[nodiscard]] NodeStatus LastStatus(int member) const {
    return StatusOf(member).value_or(NodeStatus());
  }

  void SnapshotUntilPurged(int member) {
    ASSERT_TRUE(Await([&] {
      Cluster("snapshot");
      return LastStatus(member).log_start > 0;
    })) << cluster().Tail();
  }
};

TEST_F(LogFeedTest, AReaderGetsExactlyWhatTheNodesExecutedAcrossALeaderChange) {
  StartTraders();
  const int leader = AwaitLeader();
  const int survivor = Follower(leader);
  cluster().Kill(leader);
  AwaitAcknowledged(100);
  const std::vector<DigestAt> trail = LastStatus(survivor).digests;
  ASSERT_FALSE(trail.empty());
  LogFollower reader = ReaderOf({leader, survivor});
  for (const DigestAt& at : trail) {
    ASSERT_EQ(1 + HashOfLog(reader, 0, at.position), at.log) << at.position;  // sums start at 1
  }
  EXPECT_FALSE(reader.Read(trail.front().position + 8)) << "no entry ends there";
  EXPECT_FALSE(LogFollower({reader.source()}, keys().maker, "trader").Read(0));
  AbandonTraders();
}

TEST_F(LogFeedTest, AMemberKeepsTheLogUntilItsReaderHasMovedOn) {
  LogFollower slow = ReaderOf({0});
  ASSERT_TRUE(Await([&] { return slow.Read(0).has_value(); }));
  StartTraders(2'000);
  ASSERT_TRUE(Await([&] { return LastStatus(0).applied > (1 << 20); }));
  SetRate(10);
  SnapshotUntilPurged(1);
  SnapshotUntilPurged(2);
  const auto gone = ReaderOf({1, 2}).Read(0);
  ASSERT_FALSE(gone);
  EXPECT_EQ(gone.error().code(), StatusCode::kNotFound);

  LogFollower searching = ReaderOf({1, 2, 0});
  const std::int64_t end = LastStatus(0).applied;
  EXPECT_NE(HashOfLog(searching, 0, end), 0U);
  ASSERT_TRUE(slow.Read(end));
  SnapshotUntilPurged(0);
  AbandonTraders();
}

}  // namespace
}  // namespace lockstep::testing_system
