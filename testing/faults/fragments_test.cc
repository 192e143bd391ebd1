// A large entry travels in several datagrams. A leader may die when a follower has only the first ones.

#include <fmt/format.h>
#include <gtest/gtest.h>

#include <cstdint>
#include <fstream>
#include <initializer_list>
#include <ios>
#include <string>

#include "sequencer/aeron/recording/aeron_frame.h"
#include "testing/faults/fault_fixture.h"

namespace lockstep::testing_system {
namespace {

class FragmentsTest : public FaultTest {
 protected:
  // The long timeouts keep the leader in place until the test kills it.
  void SetUp() override {
    StartHosts({.cluster_settings = "file_sync = 1\nheartbeat_timeout_ms = 1000"});
  }

  struct Recorded {
    bool ends_in_entry = false;
    int abandoned = 0;  // entries whose last fragment never came
  };
  Recorded LogOf(int member) const {
    std::ifstream file(cluster().data_directory(member) + "/archive/0-0.rec", std::ios::binary);
    Recorded log;
    AeronFrame frame{};
    for (std::int64_t at = 0;
         file.seekg(at).read(reinterpret_cast<char*>(&frame), sizeof(frame)) && frame.length > 0;
         at += frame.AlignedLength()) {
      log.abandoned += log.ends_in_entry && (frame.flags & AeronFrame::kFirstFragment) != 0 ? 1 : 0;
      log.ends_in_entry = (frame.flags & AeronFrame::kLastFragment) == 0;
    }
    return log;
  }

  // Returns once the logs of these followers end between two fragments.
  void CutEntryFor(int leader, std::initializer_list<int> followers) {
    for (const int follower : followers) {
      // The flags are the sixth byte after the UDP header.
      const Status dropped =
          network().Drop(follower, fmt::format("ip saddr {} udp dport 9103 @th,104,8 {}",
                                               MemberHost(leader), AeronFrame::kLastFragment));
      ASSERT_TRUE(dropped.ok()) << dropped.message();
    }
    for (const int follower : followers) {
      ASSERT_TRUE(Await([&] {
        Burst();
        return LogOf(follower).ends_in_entry;
      }));
    }
  }

  // Every node replays the log from its start.
  void RestartAllAndCompare() {
    AwaitTrading(200);
    AwaitCompleteLogs();
    StopAndCompare();
    LosePowerEverywhere();
    for (int member = 0; member < kNodes; ++member) {
      Start(member);
    }
    AwaitLeader();
    ResumeTraders();
    AwaitTrading();
    AwaitCompleteLogs();
    StopAndCompare();
  }
};

TEST_F(FragmentsTest, AnEntryThatNoFollowerHasWholeIsAbandoned) {
  StartTraders(25);
  const int leader = AwaitLeader();
  ASSERT_NO_FATAL_FAILURE(CutEntryFor(leader, {Follower(leader, 1), Follower(leader, 2)}));
  cluster().Kill(leader);
  const int next = AwaitLeader(leader);
  ASSERT_TRUE(network().Heal().ok());
  AwaitTrading();
  EXPECT_EQ(LogOf(next).abandoned, 1);
  Start(leader);
  RestartAllAndCompare();
}

TEST_F(FragmentsTest, AFollowerGetsTheRestOfAnEntryFromTheNextLeader) {
  StartTraders(25);
  for (const bool restarts : {false, true}) {
    const int leader = AwaitLeader();
    const int follower = Follower(leader);
    ASSERT_NO_FATAL_FAILURE(CutEntryFor(leader, {follower}));
    AwaitAcknowledged(300);
    cluster().Kill(leader);
    if (restarts) {
      LosePower(follower);
      Start(follower);
    }
    ASSERT_TRUE(network().Heal().ok());
    Start(leader);
    AwaitTrading();
    ASSERT_NO_FATAL_FAILURE(AwaitCompleteLogs());
  }
  RestartAllAndCompare();
}

}  // namespace
}  // namespace lockstep::testing_system
