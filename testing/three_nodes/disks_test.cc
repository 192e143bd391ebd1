// Disks that are full or slow.

#include <fmt/format.h>
#include <gtest/gtest.h>

#include <cstdint>
#include <cstdlib>
#include <filesystem>
#include <fstream>
#include <memory>
#include <optional>
#include <string>
#include <utility>

#include "sequencer/aeron/recording/torn_write_for_test.h"
#include "testing/support/directories.h"
#include "testing/three_nodes/cluster_fixture.h"
#include "testing/three_nodes/small_disks.h"

namespace lockstep::testing_system {
namespace {

constexpr int kCannotContinueExit = 4;
constexpr std::int64_t kFillEveryMs = 100;

class ClusterFullDiskTest : public ClusterTest {
 protected:
  void SetUp() override {
    auto created =
        SmallDisks::Make({directory() + "/node0", directory() + "/node1", directory() + "/node2"});
    if (!created) {
      GTEST_SKIP() << "cannot create disks: " << created.error().message();
    }
    disks_ = std::move(*created);
    MakeCluster();
    StartCluster();
    StartTraders();
    AwaitLeader();
  }

  // The node exits and reports why, while the other nodes continue to trade. Once there is free
  // space again, a restart is sufficient.
  void FillAndRecover(int member) {
    // Fill the disk repeatedly: a file that the node removes or truncates frees enough space for
    // several minutes.
    std::optional<int> code;
    ASSERT_TRUE(Await([&] {
      EXPECT_TRUE(disks_->Fill(member).ok());
      const auto ended = cluster().AwaitExit(member, kFillEveryMs);
      code = ended ? std::optional(*ended) : std::nullopt;
      return code.has_value();
    })) << cluster().Tail();
    EXPECT_EQ(*code, kCannotContinueExit) << cluster().Tail();
    AwaitLine("No space left on device");
    AwaitLeader(member);
    AwaitAcknowledged(100);
    ASSERT_TRUE(disks_->FreeSpace(member).ok());
    ASSERT_TRUE(cluster().Start(member).ok());
    AwaitCaughtUp(member);
    AwaitAcknowledged(100);
    StopAndCompare();
  }

 private:
  std::unique_ptr<SmallDisks> disks_;
};

TEST_F(ClusterFullDiskTest, FollowerExitsAndRecovers) { FillAndRecover(Follower(AwaitLeader())); }

TEST_F(ClusterFullDiskTest, LeaderExitsAndRecovers) { FillAndRecover(AwaitLeader()); }

class ClusterSlowDiskTest : public ClusterTest {
 protected:
  // From the node's next start, each of its file writes takes this much longer.
  void SlowDown(int member, int milliseconds) {
    const std::string path = directory() + "/slow-lockstep";
    std::ofstream script(path);
    script << fmt::format(
        "#!/bin/sh\nexec strace -D -f --seccomp-bpf -qq -o /dev/null -e "
        "trace=pwrite64,fdatasync,fsync "
        "-e inject=pwrite64,fdatasync,fsync:delay_enter={} {}/lockstep \"$@\"\n",
        milliseconds * 1'000, testing_support::BuildDirectory());
    script.close();
    std::filesystem::permissions(path, std::filesystem::perms::owner_all);
    cluster().SetExecutable(member, path);
  }
};

TEST_F(ClusterSlowDiskTest, SlowFollowerDoesNotStallTrading) {
  if (std::system("strace -qq -o /dev/null true") != 0) {
    GTEST_SKIP() << "cannot slow down a disk: strace is missing or not permitted";
  }
  const int follower = Follower(AwaitLeader());
  ASSERT_TRUE(cluster().Terminate(follower));
  SlowDown(follower, 10);
  ASSERT_TRUE(cluster().Start(follower).ok());
  ASSERT_TRUE(cluster().AwaitReady(follower).ok());
  StartTraders();
  AwaitAcknowledged(1'000);
  StopAndCompare();
}

// A single thread writes to a node's disk and sends to the other nodes, so a slow disk matters more
// on the leader.
TEST_F(ClusterSlowDiskTest, SlowLeaderDoesNotStopTrading) {
  if (std::system("strace -qq -o /dev/null true") != 0) {
    GTEST_SKIP() << "cannot slow down a disk: strace is missing or not permitted";
  }
  const int leader = AwaitLeader();
  const int next = (leader + 1) % kNodes;
  ASSERT_TRUE(cluster().Terminate(next));
  SlowDown(next, 10);
  ASSERT_TRUE(cluster().Start(next).ok());
  ASSERT_TRUE(cluster().AwaitReady(next).ok());
  ASSERT_TRUE(cluster().AwaitAgreement().ok());
  StartTraders();
  // The node after the last leader in the list is elected first.
  ASSERT_TRUE(cluster().Terminate(leader));
  fmt::print("member {} leads, {} has the slow disk\n", AwaitLeader(leader), next);
  ASSERT_TRUE(cluster().Start(leader).ok());
  AwaitCaughtUp(leader);
  AwaitAcknowledged(1'000);
  StopAndCompare();
}

class ClusterSyncedDiskTest : public ClusterTest {
 protected:
  void SetUp() override {
    MakeCluster({.cluster_settings = "file_sync = 1"});
    StartCluster();
  }
};

TEST_F(ClusterSyncedDiskTest, TradingResumesAfterAllNodesAreKilled) {
  StartTraders();
  AwaitAcknowledged(200);
  for (int member = 0; member < kNodes; ++member) {
    cluster().Kill(member);
  }
  ASSERT_TRUE(cluster().StartAll().ok()) << cluster().Tail();
  AwaitAcknowledged(200);
  StopAndCompare();
}

class ClusterTornLogTest : public ClusterTest {
 protected:
  // The log is the longest recording. A node that does not join immediately starts another
  // recording, and snapshots are recorded too.
  [[nodiscard]] std::string LogOf(int member) {
    std::string log;
    std::int64_t longest = 0;
    for (const auto& file :
         std::filesystem::directory_iterator(cluster().data_directory(member) + "/archive")) {
      if (file.path().extension() == ".rec") {
        const auto frames = FramesOf(file.path());
        if (!frames.empty() && frames.back().end > longest) {
          longest = frames.back().end;
          log = file.path();
        }
      }
    }
    return log;
  }
};

// A kill can tear a write at a page boundary. Aeron's archive does not detect that in every frame.
TEST_F(ClusterTornLogTest, TornWriteIsRepairedAtStartup) {
  constexpr double kFast = 2'000;
  StartTraders(kFast);
  const int follower = Follower(AwaitLeader());
  // Such frames occur only after the first MiB of the log, which takes minutes on a busy machine.
  while (FramesThatAeronMisjudges(LogOf(follower)).empty()) {
    ASSERT_NO_FATAL_FAILURE(AwaitAcknowledged(1'000));
  }
  cluster().Kill(follower);
  const std::string log = LogOf(follower);
  EndWriteAt(log, FramesThatAeronMisjudges(log).back().PageBoundary());
  ASSERT_TRUE(cluster().Start(follower).ok());
  AwaitLine("was cut short: it is left out");
  AwaitCaughtUp(follower);
  StopAndCompare();
}

}  // namespace
}  // namespace lockstep::testing_system
