#include "sequencer/snapshot_due.h"

#include <gtest/gtest.h>

#include <cstdint>

#include "base/time_units.h"

namespace lockstep {
namespace {

class SnapshotDueTest : public ::testing::Test {
 protected:
  // Takes a snapshot at position 100 that finishes `took_ns` later.
  void TakeOne(std::int64_t took_ns) {
    due_.OnSnapshot(100, 7 * kNsPerSecond, kBegunNs);
    EXPECT_FALSE(IsDueAfter(took_ns, 0, 100));
  }
  // The entries after the snapshot took `applying_ns` to apply.
  bool IsDueAfter(std::int64_t passed_ns, std::int64_t applying_ns, std::int64_t finished) {
    return due_.IsDue({.applied_position = 101,
                       .applying_ns = 7 * kNsPerSecond + applying_ns,
                       .snapshot_position = finished,
                       .now_ns = kBegunNs + passed_ns});
  }

  static constexpr std::int64_t kBegunNs = 1'000 * kNsPerSecond;
  SnapshotDue due_{SnapshotBounds{}};
};

TEST_F(SnapshotDueTest, IsDueBeforeReplayTimeGrowsTooLong) {
  TakeOne(kNsPerSecond);
  EXPECT_FALSE(IsDueAfter(30 * kNsPerSecond, kNsPerSecond - 1, 100));
  EXPECT_TRUE(IsDueAfter(30 * kNsPerSecond, kNsPerSecond, 100));
}

TEST_F(SnapshotDueTest, KeepsAMinimumGapBetweenSnapshots) {
  TakeOne(kNsPerSecond);
  EXPECT_FALSE(IsDueAfter(10 * kNsPerSecond - 1, 5 * kNsPerSecond, 100));
  EXPECT_TRUE(IsDueAfter(10 * kNsPerSecond, 5 * kNsPerSecond, 100));
}

TEST_F(SnapshotDueTest, SlowSnapshotsAreTakenLessOften) {
  TakeOne(6 * kNsPerSecond);
  EXPECT_FALSE(IsDueAfter(24 * kNsPerSecond - 1, 5 * kNsPerSecond, 100));
  EXPECT_TRUE(IsDueAfter(24 * kNsPerSecond, 5 * kNsPerSecond, 100));
}

TEST_F(SnapshotDueTest, RetriesAFailedSnapshotAfterAMinute) {
  due_.OnSnapshot(100, 7 * kNsPerSecond, kBegunNs);
  EXPECT_FALSE(IsDueAfter(60 * kNsPerSecond - 1, 5 * kNsPerSecond, 0));
  EXPECT_TRUE(IsDueAfter(60 * kNsPerSecond, 5 * kNsPerSecond, 0));
}

}  // namespace
}  // namespace lockstep
