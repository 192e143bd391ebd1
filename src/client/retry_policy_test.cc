#include "client/retry_policy.h"

#include <gtest/gtest.h>

#include <cstdint>

#include "base/time_units.h"

namespace lockstep {
namespace {

TEST(RetryPolicyTest, PausesDoubleAndAreDrawnBetweenHalfAndWhole) {
  RetryPolicy policy({}, 1);
  for (const std::int64_t whole_ms : {10, 20, 40, 80, 160, 160}) {
    const std::int64_t pause_ns = policy.NextPauseNs();
    EXPECT_GE(pause_ns, whole_ms * kNsPerMs / 2);
    EXPECT_LE(pause_ns, whole_ms * kNsPerMs);
  }
  policy.NoteResponse();
  EXPECT_LE(policy.NextPauseNs(), 10 * kNsPerMs);
}

TEST(RetryPolicyTest, ClientsDoNotPauseAlike) {
  RetryPolicy one({}, 1);
  RetryPolicy other({}, 2);
  EXPECT_NE(one.NextPauseNs(), other.NextPauseNs());
}

TEST(RetryPolicyTest, AHintIsFollowedThreeTimesForEachTerm) {
  RetryPolicy policy({}, 1);
  for (const std::int64_t term : {5, 6}) {
    EXPECT_TRUE(policy.FollowsHint(term));
    EXPECT_TRUE(policy.FollowsHint(term));
    EXPECT_TRUE(policy.FollowsHint(term));
    EXPECT_FALSE(policy.FollowsHint(term));
  }
  EXPECT_FALSE(policy.FollowsHint(5)) << "who is behind names a leader of the past";
  policy.NoteResponse();
  EXPECT_TRUE(policy.FollowsHint(6));
}

TEST(RetryPolicyTest, ANewLeaderBeginsEverythingAnew) {
  RetryPolicy policy({.attempts = 1}, 1);
  EXPECT_TRUE(policy.FollowsHint(5));
  EXPECT_FALSE(policy.FollowsHint(5));
  EXPECT_TRUE(policy.NoteNewLeader(5)) << "its own term may still be on its way";
  EXPECT_TRUE(policy.FollowsHint(5));
  EXPECT_FALSE(policy.NoteNewLeader(4));
}

}  // namespace
}  // namespace lockstep
