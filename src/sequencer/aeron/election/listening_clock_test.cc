#include "sequencer/aeron/election/listening_clock.h"

#include <gtest/gtest.h>

#include <cstddef>
#include <cstdint>

#include "base/time_units.h"

namespace lockstep {
namespace {

// Both threads are idle: one runs every 8 ms, the other every 5 ms.
std::int64_t RunIdle(ListeningClock& clock, std::int64_t from_ms, std::int64_t to_ms) {
  std::int64_t uncounted_ns = 0;
  for (std::int64_t ms = from_ms; ms < to_ms; ++ms) {
    if (ms % 8 == 0) {
      clock.OnIoCycle(ms * kNsPerMs, false);
    }
    if (ms % 5 == 0) {
      uncounted_ns = clock.OnDutyCycle(ms * kNsPerMs);
    }
  }
  return uncounted_ns;
}

TEST(ListeningClockTest, AllTimeCountsWhileBothThreadsRun) {
  ListeningClock clock;
  RunIdle(clock, 1'000, 1'050);
  for (std::int64_t ms = 1'050; ms < 1'500; ms += 5) {
    EXPECT_EQ(RunIdle(clock, ms, ms + 5), 0) << ms;
  }
}

TEST(ListeningClockTest, AfterAStallMessagesAreReadBeforeTheTimeCounts) {
  ListeningClock clock;
  RunIdle(clock, 1'000, 1'101);
  // The consensus module wakes up first, 400 ms later.
  EXPECT_GE(clock.OnDutyCycle(1'500 * kNsPerMs), 360 * kNsPerMs);
  clock.OnIoCycle(1'501 * kNsPerMs, true);
  EXPECT_GE(clock.OnDutyCycle(1'502 * kNsPerMs), 360 * kNsPerMs)
      << "the I/O thread has not finished this cycle";
  clock.OnIoCycle(1'503 * kNsPerMs, false);
  EXPECT_GE(clock.OnDutyCycle(1'504 * kNsPerMs), 360 * kNsPerMs)
      << "the module reads the messages in this cycle";
  EXPECT_EQ(clock.OnDutyCycle(1'505 * kNsPerMs), 0) << "the silence is real";
}

TEST(ListeningClockTest, AWaitForPacketsCountsButAStallAfterItDoesNot) {
  ListeningClock clock;
  std::int64_t now_ns = kNsPerSecond;
  const auto cycle_after_wait = [&](std::int64_t stall_ms) {
    now_ns += (60 + stall_ms) * kNsPerMs;
    clock.OnWait(60 * kNsPerMs);
    const std::int64_t uncounted_ns = clock.OnDutyCycle(now_ns);
    clock.OnIoCycle(now_ns, false);
    return uncounted_ns;
  };
  clock.OnIoCycle(now_ns, false);
  EXPECT_EQ(clock.OnDutyCycle(now_ns), 0);
  for (int wait = 0; wait < 5; ++wait) {
    EXPECT_EQ(cycle_after_wait(0), 0) << wait;
  }
  EXPECT_EQ(cycle_after_wait(400), 400 * kNsPerMs - ListeningClock::kUsualLagNs);
}

TEST(ListeningClockTest, ABacklogOfPacketsDelaysTheClockButCannotStopIt) {
  ListeningClock clock;
  RunIdle(clock, 1'000, 1'101);
  std::int64_t now_ns = 1'500 * kNsPerMs;
  for (std::size_t cycle = 0; cycle <= ListeningClock::kMaxBacklogCycles; ++cycle) {
    clock.OnIoCycle(++now_ns, true);
    EXPECT_GE(clock.OnDutyCycle(++now_ns), 360 * kNsPerMs) << cycle;
  }
  EXPECT_EQ(clock.OnDutyCycle(++now_ns), 0);
}

TEST(ListeningClockTest, TimeDoesNotCountWhileOnlyOneThreadRuns) {
  ListeningClock clock;
  RunIdle(clock, 1'000, 1'101);
  std::int64_t uncounted_ns = 0;
  for (std::int64_t ms = 1'105; ms < 1'500; ms += 5) {
    const std::int64_t now_uncounted_ns = clock.OnDutyCycle(ms * kNsPerMs);
    EXPECT_GE(now_uncounted_ns, uncounted_ns) << "the time that counts never goes back";
    uncounted_ns = now_uncounted_ns;
  }
  EXPECT_GE(uncounted_ns, 360 * kNsPerMs);
}

}  // namespace
}  // namespace lockstep
