#include "base/os/smooth_clock.h"

#include <gtest/gtest.h>

#include <cstdint>
#include <string>

#include "base/time_units.h"

namespace lockstep {
namespace {

constexpr std::int64_t kHour = 3'600 * kNsPerSecond;
// How long a forward step is ignored.
constexpr std::int64_t kForwardStepDelay = 600 * kNsPerSecond;

class SmoothClockTest : public testing::Test {
 protected:
  SimulatedClock machine_{1'000'000 * kNsPerSecond};
  SmoothClock clock_{machine_};
};

TEST_F(SmoothClockTest, MatchesTheSystemClockWithoutSteps) {
  for (int i = 0; i < 10; ++i) {
    machine_.AdvanceNs(kHour + i);
    EXPECT_EQ(clock_.WallNs(), machine_.WallNs());
  }
}

TEST_F(SmoothClockTest, RunsAtHalfSpeedAfterABackwardStep) {
  const std::int64_t before = clock_.WallNs();
  machine_.StepWallNs(-600 * kNsPerSecond);
  EXPECT_EQ(clock_.WallNs(), before);
  EXPECT_EQ(clock_.MachineNs(), before - 600 * kNsPerSecond);
  machine_.AdvanceNs(100 * kNsPerSecond);
  EXPECT_EQ(clock_.WallNs(), before + 50 * kNsPerSecond);
  machine_.AdvanceNs(1'098 * kNsPerSecond);
  EXPECT_EQ(clock_.WallNs(), before + 599 * kNsPerSecond);
  machine_.AdvanceNs(2 * kNsPerSecond);
  EXPECT_EQ(clock_.WallNs(), machine_.WallNs());
  machine_.AdvanceNs(kNsPerSecond);
  EXPECT_EQ(clock_.WallNs(), machine_.WallNs());
}

TEST_F(SmoothClockTest, WaitsThenCatchesUpAfterAForwardStep) {
  const std::int64_t before = clock_.WallNs();
  machine_.StepWallNs(kHour / 2);
  EXPECT_EQ(clock_.WallNs(), before);
  machine_.AdvanceNs(kForwardStepDelay);
  EXPECT_EQ(clock_.WallNs(), before + kForwardStepDelay);
  machine_.AdvanceNs(60 * kNsPerSecond);
  EXPECT_EQ(clock_.WallNs(), before + kForwardStepDelay + 114 * kNsPerSecond);
  machine_.AdvanceNs(kHour * 5 / 9);
  EXPECT_EQ(clock_.WallNs(), machine_.WallNs());
}

TEST_F(SmoothClockTest, EventuallyJumpsAfterAHugeForwardStep) {
  const std::int64_t before = clock_.WallNs();
  machine_.StepWallNs(9'000 * kHour);
  EXPECT_EQ(clock_.WallNs(), before);
  machine_.AdvanceNs(kForwardStepDelay);
  machine_.AdvanceNs(SmoothClock::kMaxCatchUpNs - kNsPerSecond);
  EXPECT_EQ(clock_.WallNs(),
            before + kForwardStepDelay + (SmoothClock::kMaxCatchUpNs - kNsPerSecond) / 10 * 19);
  machine_.AdvanceNs(kNsPerSecond);
  EXPECT_EQ(clock_.WallNs(), machine_.WallNs());
}

TEST_F(SmoothClockTest, HidesAStepThatIsSoonReverted) {
  machine_.StepWallNs(kHour);
  const std::int64_t stepped = clock_.WallNs();
  EXPECT_EQ(stepped, machine_.WallNs() - kHour);
  machine_.AdvanceNs(kForwardStepDelay);
  EXPECT_EQ(clock_.WallNs(), stepped + kForwardStepDelay);
  machine_.StepWallNs(-kHour);
  EXPECT_EQ(clock_.WallNs(), machine_.WallNs());
}

TEST_F(SmoothClockTest, RestartedProcessResumesTheSlew) {
  EXPECT_EQ(clock_.SlewText(), "");
  machine_.StepWallNs(kHour / 2);
  machine_.AdvanceNs(kForwardStepDelay + 60 * kNsPerSecond);
  const std::int64_t before = clock_.WallNs();
  EXPECT_LT(before, machine_.WallNs());
  const std::string slew = clock_.SlewText();
  const SmoothClock next(machine_, nullptr, slew);
  EXPECT_EQ(next.WallNs(), before);
  machine_.AdvanceNs(60 * kNsPerSecond);
  EXPECT_EQ(next.WallNs(), clock_.WallNs());

  const SmoothClock after_reboot(machine_, nullptr, "another" + slew);
  EXPECT_EQ(after_reboot.WallNs(), machine_.WallNs());
  machine_.StepWallNs(-kHour / 2);
  const SmoothClock stepped_again(machine_, nullptr, slew);
  EXPECT_EQ(stepped_again.WallNs(), machine_.WallNs());
  machine_.StepWallNs(kHour / 2);
  machine_.AdvanceNs(kHour);
  EXPECT_EQ(clock_.WallNs(), machine_.WallNs());
  EXPECT_EQ(clock_.SlewText(), "");
}

TEST_F(SmoothClockTest, FollowsSmallStepsImmediately) {
  machine_.StepWallNs(-SmoothClock::kIgnoredNs / 2);
  EXPECT_EQ(clock_.WallNs(), machine_.WallNs());
  machine_.StepWallNs(SmoothClock::kIgnoredNs / 2);
  EXPECT_EQ(clock_.WallNs(), machine_.WallNs());
}

}  // namespace
}  // namespace lockstep
