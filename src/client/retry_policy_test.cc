#include "client/retry_policy.h"

#include <gtest/gtest.h>

#include <cstdint>

#include "base/time_units.h"

namespace lockstep {
namespace {

TEST(RetryPolicyTest, BackoffDoublesAndHasJitter) {
  RetryPolicy policy({}, 1);
  for (const std::int64_t whole_ms : {10, 20, 40, 80, 160, 160}) {
    const std::int64_t pause_ns = policy.NextPauseNs();
    EXPECT_GE(pause_ns, whole_ms * kNsPerMs / 2);
    EXPECT_LE(pause_ns, whole_ms * kNsPerMs);
  }
  policy.RecordResponse();
  EXPECT_LE(policy.NextPauseNs(), 10 * kNsPerMs);
}

TEST(RetryPolicyTest, ClientsBackOffForDifferentTimes) {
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
  EXPECT_FALSE(policy.FollowsHint(5)) << "a lagging node names a former leader";
  policy.RecordResponse();
  EXPECT_TRUE(policy.FollowsHint(6));
}

TEST(RetryPolicyTest, ANewLeaderResetsThePolicy) {
  RetryPolicy policy({.attempts = 1}, 1);
  EXPECT_TRUE(policy.FollowsHint(5));
  EXPECT_FALSE(policy.FollowsHint(5));
  EXPECT_TRUE(policy.OnNewLeader(5)) << "a hint may have named this term first";
  EXPECT_TRUE(policy.FollowsHint(5));
  EXPECT_FALSE(policy.OnNewLeader(4));
}

}  // namespace
}  // namespace lockstep
