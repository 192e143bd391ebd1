#include "sequencer/aeron/election/listening_clock.h"

#include <gtest/gtest.h>

#include <cstdint>

#include "base/time_units.h"

namespace lockstep {
namespace {

// Both threads are idle: one has a turn every 8 ms, the other every 5 ms.
std::int64_t RunIdly(ListeningClock& hearing, std::int64_t from_ms, std::int64_t to_ms) {
  std::int64_t uncounted_ns = 0;
  for (std::int64_t ms = from_ms; ms < to_ms; ++ms) {
    if (ms % 8 == 0) {
      hearing.OnIoTurn(ms * kNsPerMs);
    }
    if (ms % 5 == 0) {
      uncounted_ns = hearing.OnTurn(ms * kNsPerMs);
    }
  }
  return uncounted_ns;
}

TEST(ListeningClockTest, AllTimeCountsWhileBothThreadsHaveTurns) {
  ListeningClock hearing;
  RunIdly(hearing, 1'000, 1'050);
  for (std::int64_t ms = 1'050; ms < 1'500; ms += 5) {
    EXPECT_EQ(RunIdly(hearing, ms, ms + 5), 0) << ms;
  }
}

TEST(ListeningClockTest, AfterAStandstillMessagesAreReadBeforeTheTimeCounts) {
  ListeningClock hearing;
  RunIdly(hearing, 1'000, 1'101);
  // The consensus module wakes up first, 400 ms later.
  EXPECT_GE(hearing.OnTurn(1'500 * kNsPerMs), 360 * kNsPerMs);
  hearing.OnIoTurn(1'501 * kNsPerMs);
  EXPECT_GE(hearing.OnTurn(1'502 * kNsPerMs), 360 * kNsPerMs)
      << "this turn of the I/O thread is not over";
  hearing.OnIoTurn(1'503 * kNsPerMs);
  EXPECT_GE(hearing.OnTurn(1'504 * kNsPerMs), 360 * kNsPerMs)
      << "it reads the messages in this turn";
  EXPECT_EQ(hearing.OnTurn(1'505 * kNsPerMs), 0) << "the silence is real";
}

TEST(ListeningClockTest, OneThreadAloneHearsNothing) {
  ListeningClock hearing;
  RunIdly(hearing, 1'000, 1'101);
  std::int64_t uncounted_ns = 0;
  for (std::int64_t ms = 1'105; ms < 1'500; ms += 5) {
    const std::int64_t now_uncounted_ns = hearing.OnTurn(ms * kNsPerMs);
    EXPECT_GE(now_uncounted_ns, uncounted_ns) << "the time that counts never goes back";
    uncounted_ns = now_uncounted_ns;
  }
  EXPECT_GE(uncounted_ns, 360 * kNsPerMs);
}

}  // namespace
}  // namespace lockstep
