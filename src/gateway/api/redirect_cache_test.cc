#include "gateway/api/redirect_cache.h"

#include <gtest/gtest.h>

#include <cstdint>

namespace lockstep {
namespace {

constexpr RequestId kId = {7, 1};

TEST(RedirectCache, ARequestGoesToALeaderTwiceAndToAnotherAnew) {
  RedirectCache memory;
  EXPECT_TRUE(memory.Count(AccountId(1), kId, 2, 0));
  EXPECT_TRUE(memory.Count(AccountId(1), kId, 2, 1));
  EXPECT_FALSE(memory.Count(AccountId(1), kId, 2, 2));
  EXPECT_TRUE(memory.Count(AccountId(2), kId, 2, 2)) << "another account's";
  EXPECT_TRUE(memory.Count(AccountId(1), {7, 2}, 2, 2)) << "another request";
  EXPECT_TRUE(memory.Count(AccountId(1), kId, 3, 3));
  EXPECT_TRUE(memory.Count(AccountId(1), kId, 3, 3));
  EXPECT_FALSE(memory.Count(AccountId(1), kId, 3, 3));
}

TEST(RedirectCache, ForgetsByTimeAndByNumber) {
  RedirectCache memory;
  EXPECT_TRUE(memory.Count(AccountId(1), kId, 2, 0));
  EXPECT_TRUE(memory.Count(AccountId(1), kId, 2, 0));
  EXPECT_FALSE(memory.Count(AccountId(1), kId, 2, RedirectCache::kMemoryNs - 1));
  EXPECT_TRUE(memory.Count(AccountId(1), kId, 2, RedirectCache::kMemoryNs));
  for (std::uint64_t i = 0; i < 2 * RedirectCache::kMaxRequests; ++i) {
    EXPECT_TRUE(memory.Count(AccountId(1), {i, 8}, 2, RedirectCache::kMemoryNs));
  }
  EXPECT_LE(memory.size(), RedirectCache::kMaxRequests);
}

}  // namespace
}  // namespace lockstep
