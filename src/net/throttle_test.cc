#include "net/throttle.h"

#include <gtest/gtest.h>

#include "base/time_units.h"

namespace lockstep {
namespace {

int TakeAll(Throttle& throttle, std::int64_t now_ns) {
  int taken = 0;
  while (taken < 1'000 && throttle.Take(now_ns)) {
    ++taken;
  }
  return taken;
}

TEST(Throttle, AllowsAOneSecondBurstThenTheSteadyRate) {
  Throttle throttle(10);
  EXPECT_EQ(TakeAll(throttle, kNsPerSecond), 10);
  EXPECT_EQ(throttle.RetryAfterMs(kNsPerSecond), 100U);
  EXPECT_EQ(TakeAll(throttle, kNsPerSecond + kNsPerSecond / 2), 5);
  EXPECT_EQ(TakeAll(throttle, 100 * kNsPerSecond), 10);
}

TEST(Throttle, ZeroMeansUnlimited) {
  Throttle throttle(0);
  EXPECT_EQ(TakeAll(throttle, 0), 1'000);
}

}  // namespace
}  // namespace lockstep
