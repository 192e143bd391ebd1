#include "gateway/api/redirect_cache.h"

#include <gtest/gtest.h>

#include <cstdint>

namespace lockstep {
namespace {

constexpr RequestId kId = {7, 1};

TEST(RedirectCache, AllowsTwoRedirectsPerRequestAndLeader) {
  RedirectCache cache;
  EXPECT_TRUE(cache.Count(AccountId(1), kId, 2, 0));
  EXPECT_TRUE(cache.Count(AccountId(1), kId, 2, 1));
  EXPECT_FALSE(cache.Count(AccountId(1), kId, 2, 2));
  EXPECT_TRUE(cache.Count(AccountId(2), kId, 2, 2)) << "another account";
  EXPECT_TRUE(cache.Count(AccountId(1), {7, 2}, 2, 2)) << "another request";
  EXPECT_TRUE(cache.Count(AccountId(1), kId, 3, 3));
  EXPECT_TRUE(cache.Count(AccountId(1), kId, 3, 3));
  EXPECT_FALSE(cache.Count(AccountId(1), kId, 3, 3));
}

TEST(RedirectCache, EvictsByAgeAndBySize) {
  RedirectCache cache;
  EXPECT_TRUE(cache.Count(AccountId(1), kId, 2, 0));
  EXPECT_TRUE(cache.Count(AccountId(1), kId, 2, 0));
  EXPECT_FALSE(cache.Count(AccountId(1), kId, 2, RedirectCache::kTtlNs - 1));
  EXPECT_TRUE(cache.Count(AccountId(1), kId, 2, RedirectCache::kTtlNs));
  for (std::uint64_t i = 0; i < 2 * RedirectCache::kMaxRequests; ++i) {
    EXPECT_TRUE(cache.Count(AccountId(1), {i, 8}, 2, RedirectCache::kTtlNs));
  }
  EXPECT_LE(cache.size(), RedirectCache::kMaxRequests);
}

}  // namespace
}  // namespace lockstep
