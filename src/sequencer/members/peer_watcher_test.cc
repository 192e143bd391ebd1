#include "sequencer/members/peer_watcher.h"

#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include "base/clock.h"

namespace lockstep {
namespace {

TEST(PeerWatcherTest, ReportsAMemberWhoseHostNameDoesNotResolve) {
  const SystemClock clock;
  PeerWatcher watcher({{.id = 2, .rest = "nobody.invalid:8080", .sbe = {}}}, clock);
  testing::internal::CaptureStderr();
  watcher.Start();
  watcher.Stop();  // each peer is polled at least once
  EXPECT_THAT(testing::internal::GetCapturedStderr(),
              testing::StartsWith("cluster: member 2: nobody.invalid:8080: the name "));
}

}  // namespace
}  // namespace lockstep
