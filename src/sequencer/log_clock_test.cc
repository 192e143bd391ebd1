#include "sequencer/log_clock.h"

#include <gtest/gtest.h>

#include <array>
#include <cstddef>
#include <cstdint>
#include <functional>
#include <utility>

#include "base/clock.h"
#include "base/leadership.h"
#include "base/limits.h"
#include "base/time_units.h"
#include "sequencer/sequencer_for_test.h"

namespace lockstep {
namespace {

constexpr std::int64_t kStart = 1'000'000 * kNsPerSecond;

class LogClockTest : public testing::Test {
 protected:
  static constexpr std::uint16_t kThisNode = 7;

  LogClockTest() { leadership_.SetLeader(0); }

  void ApplyAt(std::int64_t time_ns, std::uint16_t node = 1) {
    std::array<std::byte, limits::kMinBatchBytes> buffer{};
    EntryBuilder builder(buffer.data(), buffer.size());
    builder.Begin(node, 2, 3);
    ASSERT_TRUE(builder.Add(CommandBytes("a command")));
    driver_.Apply(position_ += 100, time_ns, builder.Finish());
  }

  SimulatedClock machine_{kStart};
  SmoothClock clock_{machine_};
  EventRing events_{65'536, 1'000'000'000, [] {}};
  CommandRecorder state_;
  Leadership leadership_;
  StateMachineDriver driver_{
      state_, events_, clock_, {.node = kThisNode, .leadership = &leadership_}};
  LogClock log_{clock_, driver_};
  std::int64_t position_ = 0;
};

TEST_F(LogClockTest, IsTheWallClockWhileTheLogIsBehind) {
  ApplyAt(kStart - 600 * kNsPerSecond);
  EXPECT_EQ(log_.WallNs(), kStart);
  machine_.AdvanceNs(5);
  EXPECT_EQ(log_.WallNs(), kStart + 5);
  EXPECT_EQ(log_.AheadNs(), 0);
}

TEST_F(LogClockTest, ContinuesFromALogThatIsAheadUntilTheTwoAgree) {
  ApplyAt(kStart + 600 * kNsPerSecond);
  EXPECT_EQ(log_.WallNs(), kStart + 600 * kNsPerSecond);
  EXPECT_EQ(log_.AheadNs(), 600 * kNsPerSecond);
  std::int64_t newest_ns = log_.WallNs();
  for (int i = 1; i <= 100; ++i) {  // rounding errors must not add up
    machine_.AdvanceNs(kNsPerSecond);
    EXPECT_GT(log_.WallNs(), newest_ns);
    newest_ns = log_.WallNs();
    ApplyAt(newest_ns);  // applies the leader's own entry
  }
  EXPECT_EQ(newest_ns, kStart + 650 * kNsPerSecond);
  machine_.AdvanceNs(1'100 * kNsPerSecond);
  EXPECT_EQ(log_.WallNs(), kStart + 1'200 * kNsPerSecond);
  machine_.AdvanceNs(kNsPerSecond);
  EXPECT_EQ(log_.WallNs(), machine_.WallNs());
}

// This happens when the previous leader's clock was set back, or this node's was set forward.
TEST_F(LogClockTest, ContinuesFromThePreviousLeadersTime) {
  const auto follow = [&](int seconds, std::int64_t behind_ns) {
    for (int i = 0; i < seconds; ++i) {
      machine_.AdvanceNs(kNsPerSecond);
      ApplyAt(machine_.WallNs() - behind_ns);
    }
  };
  follow(10, 190 * kNsPerSecond);
  std::int64_t newest_ns = machine_.WallNs() - 190 * kNsPerSecond;
  EXPECT_EQ(log_.WallNs(), newest_ns);
  for (int i = 0; i < 200; ++i) {
    machine_.AdvanceNs(kNsPerSecond);
    const std::int64_t now_ns = log_.WallNs();
    EXPECT_GT(now_ns, newest_ns);
    EXPECT_LE(now_ns, newest_ns + 2 * kNsPerSecond);
    newest_ns = now_ns;
    ApplyAt(newest_ns, kThisNode);
  }
  EXPECT_LT(newest_ns, machine_.WallNs());
  machine_.AdvanceNs(20 * kNsPerSecond);
  EXPECT_EQ(log_.WallNs(), machine_.WallNs());
}

// All nodes were down for an hour, and this node receives the last entries from another node.
TEST_F(LogClockTest, ReplayingAnOldLogDoesNotHoldTimeBack) {
  constexpr std::int64_t kHour = 3'600 * kNsPerSecond;
  for (int i = 100; i > 0; --i) {
    machine_.AdvanceNs(50 * kNsPerMs);
    ApplyAt(kStart - kHour - i * kNsPerSecond);
  }
  EXPECT_EQ(log_.WallNs(), machine_.WallNs());
}

// A node applies the end of its own log only during the election, after a pause.
TEST_F(LogClockTest, APauseInTheReplayDoesNotHoldTimeBack) {
  leadership_.SetLeader(Leadership::kNoLeader);
  ApplyAt(kStart - 301 * kNsPerSecond);
  machine_.AdvanceNs(kNsPerSecond);
  ApplyAt(kStart - 300 * kNsPerSecond);
  EXPECT_EQ(log_.WallNs(), machine_.WallNs());
}

TEST_F(LogClockTest, IsNeverBehindTheSnapshotTime) {
  log_.Observe(kStart + kNsPerSecond);
  EXPECT_EQ(log_.WallNs(), kStart + kNsPerSecond);
  machine_.AdvanceNs(10);
  EXPECT_EQ(log_.WallNs(), kStart + kNsPerSecond + 5);
}

// Runs `meanwhile` once, as if the caller were preempted right after it has read the wall clock.
struct PreemptedClock final : Clock {
  explicit PreemptedClock(const Clock& real) : machine(real) {}

  [[nodiscard]] std::int64_t WallNs() const override {
    const std::int64_t wall_ns = machine.WallNs();
    std::exchange(meanwhile, [] {})();
    return wall_ns;
  }
  [[nodiscard]] std::int64_t MonotonicNs() const override { return machine.MonotonicNs(); }

  const Clock& machine;
  mutable std::function<void()> meanwhile = [] {};
};

TEST_F(LogClockTest, APreemptedReaderDoesNotSetTimeBack) {
  const PreemptedClock preempted(machine_);
  const SmoothClock smooth(preempted);
  const LogClock log(smooth, driver_);
  preempted.meanwhile = [&] {
    machine_.AdvanceNs(kNsPerMs);
    ApplyAt(log.WallNs(), kThisNode);
    machine_.AdvanceNs(kNsPerSecond);
  };
  EXPECT_GE(log.WallNs(), kStart);
  EXPECT_EQ(log.WallNs(), kStart + kNsPerMs + kNsPerSecond);
}

TEST_F(LogClockTest, ConvergesDuringASuspend) {
  static std::int64_t since_boot_ns = 0;
  const SmoothClock smooth(machine_, [] { return since_boot_ns; });
  LogClock log(smooth, driver_);
  log.Observe(kStart + kNsPerSecond);
  EXPECT_EQ(log.AheadNs(), kNsPerSecond);
  since_boot_ns += 600 * kNsPerSecond;
  machine_.StepWallNs(600 * kNsPerSecond);
  EXPECT_EQ(log.AheadNs(), 0);
}

}  // namespace
}  // namespace lockstep
