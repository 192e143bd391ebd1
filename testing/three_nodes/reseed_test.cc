// The nodes purge old parts of the log. A node that was absent for too long needs a reseed.

#include <gtest/gtest.h>

#include <algorithm>
#include <cstddef>
#include <cstdint>
#include <filesystem>
#include <optional>
#include <string>
#include <vector>

#include "testing/three_nodes/operations_fixture.h"

namespace lockstep::testing_system {
namespace {

constexpr int kReseedExit = 6;
constexpr std::int64_t kSegmentBytes = 1 << 20;
constexpr double kFast = 2'000;
constexpr double kSlow = 100;

class ReseedTest : public OperationsTest {
 protected:
  // 1 MiB segments, and a one-second absence limit.
  void SetUp() override { StartWith("heal = false\n"); }
  void StartWith(const std::string& more) {
    MakeCluster({.cluster_settings =
                     "log_term_mib = 1\nsegment_mib = 1\nabsence_limit_seconds = 1\n" + more});
    StartCluster();
  }

  // Kills a follower under load and waits until the others have purged the part of the log that it
  // lacks.
  void LoseFollower(int& lost) {
    StartTraders();
    const std::int64_t first = FillSegment(0);
    EXPECT_EQ(SegmentsBefore(first, 0), 1U);
    AwaitPurged(first, {0, 1, 2});
    ASSERT_FALSE(HasFatalFailure());
    EXPECT_TRUE(Await([&] { return SegmentsBefore(first, 0) == 0; }));

    lost = Follower(AwaitLeader());
    cluster().Kill(lost);
    const std::vector<int> others = {Follower(lost), Follower(lost, 2)};
    const std::int64_t second = FillSegment(others.front());
    AwaitPurged(second, others);
  }

  // Fills the log up to the next segment.
  std::int64_t FillSegment(int via_member) {
    SetRate(kFast);
    std::optional<NodeStatus> first;
    EXPECT_TRUE(Await([&] {
      first = StatusOf(via_member);
      return first.has_value();
    })) << cluster().Tail();
    const std::int64_t wanted = ((first ? first->applied : 0) / kSegmentBytes + 1) * kSegmentBytes;
    EXPECT_TRUE(Await([&] {
      const auto status = StatusOf(via_member);
      return status && status->applied > wanted;
    })) << cluster().Tail();
    SetRate(kSlow);
    return wanted;
  }

  // Takes snapshots until the nodes have automatically purged everything before `position`.
  void AwaitPurged(std::int64_t position, const std::vector<int>& members) {
    ASSERT_TRUE(Await([&] {
      Cluster("snapshot", members.front());
      return std::ranges::all_of(members, [&](int member) {
        const auto status = StatusOf(member);
        return status && status->log_start >= position;
      });
    })) << cluster().Tail();
  }

  std::size_t SegmentsBefore(std::int64_t position, int member) {
    std::size_t count = 0;
    for (const auto& file :
         std::filesystem::directory_iterator(cluster().data_directory(member) + "/archive")) {
      const std::string name = file.path().filename().string();
      const std::size_t dash = name.find('-');
      // The log is always the first recording.
      if (name.starts_with("0-") && std::stoll(name.substr(dash + 1)) < position) {
        ++count;
      }
    }
    return count;
  }
};

TEST_F(ReseedTest, OperatorReseedsANodeThatWasAbsentTooLong) {
  int lost = 0;
  LoseFollower(lost);
  ASSERT_FALSE(HasFatalFailure());

  ASSERT_TRUE(cluster().Start(lost).ok());
  const auto code = cluster().AwaitExit(lost);
  ASSERT_TRUE(code) << code.error().message() << cluster().Tail();
  EXPECT_EQ(*code, kReseedExit) << cluster().Tail();
  AwaitLine("this node needs a reseed: the log here ends at position");

  const std::string reseed = "reseed --config " + cluster().settings_path(lost);
  const Finished kept = RunCluster(reseed);
  EXPECT_EQ(kept.exit_code, 1) << kept.output;
  EXPECT_TRUE(kept.output.contains("--replace")) << kept.output;
  // Reseed again after the node has lost its disk.
  std::filesystem::remove_all(cluster().data_directory(lost));
  const std::uint64_t before = Acknowledged();
  const Finished reseeded = RunCluster(reseed);
  ASSERT_EQ(reseeded.exit_code, 0) << reseeded.output << cluster().Tail();
  EXPECT_GT(Acknowledged(), before) << "the donor must continue to serve";
  ASSERT_TRUE(cluster().Start(lost).ok());
  ASSERT_TRUE(cluster().AwaitReady(lost).ok()) << cluster().Tail();
  ASSERT_TRUE(cluster().AwaitAgreement().ok()) << "the node must know the leader";
  AwaitAcknowledged(100);
  StopAndCompare();
}

class HealedReseedTest : public ReseedTest {
 protected:
  void SetUp() override { StartWith(""); }
};

TEST_F(HealedReseedTest, NodeThatWasAbsentTooLongReseedsItself) {
  int lost = 0;
  LoseFollower(lost);
  ASSERT_FALSE(HasFatalFailure());
  ASSERT_TRUE(cluster().Start(lost).ok());
  AwaitLine("this node needs a reseed: the log here ends at position");
  ASSERT_TRUE(cluster().AwaitReady(lost).ok()) << cluster().Tail();
  ASSERT_TRUE(cluster().AwaitAgreement().ok()) << "the node must know the leader";
  AwaitAcknowledged(100);
  StopAndCompare();
}

}  // namespace
}  // namespace lockstep::testing_system
