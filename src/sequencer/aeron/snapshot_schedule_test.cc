#include "sequencer/aeron/snapshot_schedule.h"

#include <gtest/gtest.h>

#include "base/time_units.h"

namespace lockstep {
namespace {

constexpr SnapshotScheduleOptions kOptions = {
    .bounds = {.log_bytes = 1'000, .interval_ns = 600 * kNsPerSecond},
    .settle_ns = 5 * kNsPerSecond};

TEST(SnapshotScheduleTest, IsDueByTimeOrByLogGrowth) {
  SnapshotSchedule schedule(kOptions);
  schedule.OnSnapshot(100, kNsPerSecond, 0);
  schedule.OnLead(2 * kNsPerSecond);
  EXPECT_FALSE(schedule.IsDue({.applied_position = 1'099, .now_ns = 10 * kNsPerSecond}));
  EXPECT_TRUE(schedule.IsDue({.applied_position = 1'100, .now_ns = 10 * kNsPerSecond}));
  EXPECT_FALSE(schedule.IsDue({.applied_position = 101, .now_ns = 600 * kNsPerSecond}));
  EXPECT_TRUE(schedule.IsDue({.applied_position = 101, .now_ns = 601 * kNsPerSecond}));
  EXPECT_FALSE(schedule.IsDue({.applied_position = 100, .now_ns = 601 * kNsPerSecond}))
      << "there is nothing new";
}

TEST(SnapshotScheduleTest, ANewLeaderContinuesThePreviousLeadersSchedule) {
  SnapshotSchedule schedule(kOptions);
  schedule.OnSnapshot(100, 0, 0);
  schedule.OnSnapshot(5'000, 900 * kNsPerSecond, 0);
  schedule.OnLead(1'000 * kNsPerSecond);
  EXPECT_FALSE(schedule.IsDue({.applied_position = 5'900, .now_ns = 1'010 * kNsPerSecond}));
  EXPECT_TRUE(schedule.IsDue({.applied_position = 5'900, .now_ns = 1'500 * kNsPerSecond}));
}

TEST(SnapshotScheduleTest, ANewLeadersFirstOrdersDoNotWaitForASnapshot) {
  SnapshotSchedule schedule(kOptions);
  schedule.OnSnapshot(100, 0, 0);
  schedule.OnLead(1'000 * kNsPerSecond);
  EXPECT_FALSE(schedule.IsDue({.applied_position = 9'000, .now_ns = 1'004 * kNsPerSecond}));
  EXPECT_TRUE(schedule.IsDue({.applied_position = 9'000, .now_ns = 1'005 * kNsPerSecond}));
}

}  // namespace
}  // namespace lockstep
