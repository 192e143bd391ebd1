#include "gateway/fix/session/heartbeat_timer.h"

#include <gtest/gtest.h>

#include "base/time_units.h"

namespace lockstep::fix {
namespace {

using Due = HeartbeatTimer::Due;

TEST(HeartbeatTimerTest, SilentPeerIsTestedAndThenTimesOut) {
  HeartbeatTimer timer(10, 0);
  EXPECT_EQ(timer.Poll(10 * kNsPerSecond - 1), Due::kNothing);
  EXPECT_EQ(timer.Poll(10 * kNsPerSecond), Due::kHeartbeat);
  EXPECT_EQ(timer.Poll(12 * kNsPerSecond - 1), Due::kNothing);
  EXPECT_EQ(timer.Poll(12 * kNsPerSecond), Due::kTestRequest);
  EXPECT_EQ(timer.Poll(24 * kNsPerSecond - 1), Due::kNothing);
  EXPECT_EQ(timer.Poll(24 * kNsPerSecond), Due::kTimeout);
}

TEST(HeartbeatTimerTest, PeerMayRespondAfterTheServerHasStalled) {
  HeartbeatTimer timer(10, 0);
  EXPECT_EQ(timer.Poll(100 * kNsPerSecond), Due::kTestRequest);
  EXPECT_EQ(timer.Poll(101 * kNsPerSecond), Due::kNothing);
  timer.OnReceived(102 * kNsPerSecond);
  EXPECT_EQ(timer.Poll(113 * kNsPerSecond), Due::kHeartbeat);
}

}  // namespace
}  // namespace lockstep::fix
