#include "engine/perpetual/pricing/feed_index.h"

#include <gtest/gtest.h>

#include <cstdint>
#include <initializer_list>
#include <utility>
#include <vector>

#include "base/limits.h"
#include "base/time_units.h"

namespace lockstep {
namespace {

constexpr std::int64_t kStart = 1'000 * kNsPerSecond;

// Feeds 1, 2, 3 … with these weights. The first one is our own market if `has_own` is set.
std::vector<FeedSpec> Feeds(std::initializer_list<std::uint32_t> weights, bool has_own = false) {
  std::vector<FeedSpec> feeds;
  for (const std::uint32_t weight : weights) {
    const auto id = static_cast<std::uint32_t>(feeds.size() + 1);
    feeds.push_back({.feed = id, .weight = weight, .is_own_market = has_own && id == 1});
  }
  return feeds;
}

class Index {
 public:
  explicit Index(const std::vector<FeedSpec>& feeds) { index.SetFeeds(feeds); }

  void Post(std::uint32_t feed, std::int64_t price, std::int64_t time_ns) {
    ++number_;
    ASSERT_EQ(index.Check(feed, number_, time_ns, price), PostError::kNone);
    index.Post(feed, number_, time_ns, time_ns, price);
  }
  // Feeds 1, 2, 3 … post these prices.
  void PostAll(std::initializer_list<std::int64_t> prices, std::int64_t time_ns) {
    std::uint32_t feed = 0;
    for (const std::int64_t price : prices) {
      Post(++feed, price, time_ns);
    }
  }
  std::int64_t At(std::int64_t now_ns) {
    index.Update(now_ns);
    return index.index();
  }

  FeedIndex index{};

 private:
  std::uint64_t number_ = 0;
};

TEST(FeedIndex, IsTheWeightedMedian) {
  Index three(Feeds({1, 1, 1}));
  three.PostAll({100, 900, 101}, kStart);
  EXPECT_EQ(three.At(kStart), 101);

  Index heavy(Feeds({5, 1, 1, 1}));
  heavy.PostAll({7, 1, 2, 3}, kStart);
  EXPECT_EQ(heavy.At(kStart), 7);

  // Half of the weight is on each side: the lower price.
  Index even(Feeds({1, 1, 1, 1}));
  even.PostAll({40, 10, 30, 20}, kStart);
  EXPECT_EQ(even.At(kStart), 20);
}

TEST(FeedIndex, NeedsThreeFeedsWithHalfOfAllWeight) {
  Index index(Feeds({5, 1, 1, 1}));
  index.PostAll({100, 101, 102, 103}, kStart);
  index.index.Update(kStart);
  EXPECT_EQ(index.At(kStart + FeedIndex::kRecoveryNs), 100);
  EXPECT_FALSE(index.index.is_stale());
  // The heavy feed is silent. Three others are live, with a weight of 3 out of 8.
  const std::int64_t later = kStart + FeedIndex::kFeedTimeoutNs;
  for (std::uint32_t feed = 2; feed <= 4; ++feed) {
    index.Post(feed, 200, later - 1);
  }
  EXPECT_EQ(index.At(later), 100);
  EXPECT_TRUE(index.index.is_stale());
}

TEST(FeedIndex, APriceIsLiveForTenSecondsFromTheEarlierTimestamp) {
  const auto lives = [](std::int64_t feed_time_ns, std::int64_t arrival_ns, std::int64_t now_ns) {
    Index index(Feeds({1, 1, 1}));
    index.Post(1, 100, now_ns);
    index.Post(2, 100, now_ns);
    index.index.Post(3, 9, feed_time_ns, arrival_ns, 100);
    return index.At(now_ns) != 0;
  };
  constexpr std::int64_t kTimeout = FeedIndex::kFeedTimeoutNs;
  EXPECT_TRUE(lives(kStart, kStart, kStart + kTimeout - 1));
  EXPECT_FALSE(lives(kStart, kStart, kStart + kTimeout));
  EXPECT_FALSE(lives(kStart - 1, kStart, kStart + kTimeout - 1));
  // A clock that is an hour fast does not keep a price live for longer.
  EXPECT_FALSE(lives(kStart + 3'600 * kNsPerSecond, kStart, kStart + kTimeout));
  EXPECT_FALSE(lives(0, kStart, kStart));
}

TEST(FeedIndex, OurOwnMarketCountsForAThirdAtMost) {
  // 2 of 6 while all are live. With two others silent it would be 2 of 4, but counts as 1 of 3.
  Index index(Feeds({2, 1, 1, 1, 1}, true));
  index.PostAll({500, 100, 101, 102, 103}, kStart);
  EXPECT_EQ(index.At(kStart), 102);
  const std::int64_t later = kStart + FeedIndex::kFeedTimeoutNs;
  index.Post(1, 500, later);
  index.Post(2, 100, later);
  index.Post(3, 101, later);
  EXPECT_EQ(index.At(later), 101);
  // As an external feed it would have half of the weight, and be the lower median.
  Index outside(Feeds({2, 1, 1, 1, 1}));
  outside.PostAll({50, 100, 101}, kStart);
  EXPECT_EQ(outside.At(kStart), 50);
  Index own(Feeds({2, 1, 1, 1, 1}, true));
  own.PostAll({50, 100, 101}, kStart);
  EXPECT_EQ(own.At(kStart), 100);
}

TEST(FeedIndex, IsStaleUntilLiveForThreeSeconds) {
  Index index(Feeds({1, 1, 1}));
  EXPECT_TRUE(index.index.is_stale());
  EXPECT_EQ(index.At(kStart), 0);
  const auto second = [&](std::int64_t number, bool posts) {
    const std::int64_t now_ns = kStart + number * kNsPerSecond;
    if (posts) {
      index.PostAll({100 + number, 100 + number, 100 + number}, now_ns);
    }
    index.index.Update(now_ns);
    return index.index.is_stale();
  };
  EXPECT_TRUE(second(1, true));
  EXPECT_TRUE(second(2, true));
  EXPECT_TRUE(second(3, true));
  EXPECT_FALSE(second(4, true));
  // All feeds are silent. The last value remains visible.
  EXPECT_FALSE(second(13, false));
  EXPECT_TRUE(second(14, false));
  EXPECT_EQ(index.index.index(), 104);
  // The feeds return, but one fails again: the 3 s restart.
  EXPECT_TRUE(second(15, true));
  EXPECT_EQ(index.index.index(), 115);
  EXPECT_TRUE(second(25, false));
  EXPECT_TRUE(second(26, true));
  EXPECT_TRUE(second(28, true));
  EXPECT_FALSE(second(29, false));
}

TEST(FeedIndex, RejectsOldOrInvalidPrices) {
  Index index(Feeds({1, 1, 1}));
  index.index.Post(1, 7, kStart, kStart, 100);
  const auto check = [&](std::uint32_t feed, std::uint64_t number, std::int64_t time_ns,
                         std::int64_t price) {
    return index.index.Check(feed, number, time_ns, price);
  };
  EXPECT_EQ(check(0, 8, kStart, 100), PostError::kUnknownFeed);
  EXPECT_EQ(check(4, 8, kStart, 100), PostError::kUnknownFeed);
  EXPECT_EQ(check(1, 7, kStart, 100), PostError::kOldNumber);
  EXPECT_EQ(check(1, 6, kStart, 100), PostError::kOldNumber);
  EXPECT_EQ(check(2, 0, kStart, 100), PostError::kOldNumber);
  EXPECT_EQ(check(1, 8, -1, 100), PostError::kBadTime);
  EXPECT_EQ(check(1, 8, kStart, 0), PostError::kBadPrice);
  EXPECT_EQ(check(1, 8, kStart, -5), PostError::kBadPrice);
  EXPECT_EQ(check(1, 8, kStart, limits::kMaxAmount + 1), PostError::kBadPrice);
  EXPECT_EQ(check(1, 8, kStart, limits::kMaxAmount), PostError::kNone);
  EXPECT_EQ(check(1, UINT64_MAX, INT64_MAX, 1), PostError::kNone);
  // The feed's clock was corrected: its newer number counts.
  EXPECT_EQ(check(1, 8, kStart - 1, 100), PostError::kNone);
}

TEST(FeedIndex, ValidatesTheFeedsOfAContract) {
  EXPECT_TRUE(FeedIndex::AreValid(Feeds({1, 1, 1}, true)));
  EXPECT_FALSE(FeedIndex::AreValid(Feeds({1, 1})));
  EXPECT_FALSE(FeedIndex::AreValid(Feeds({1, 0, 1})));
  EXPECT_FALSE(FeedIndex::AreValid(Feeds({2, 1, 1, 1}, true)));
  EXPECT_TRUE(FeedIndex::AreValid(Feeds({1, 1, 1, 1, 1, 1, 1, 1, 1, 1, 1, 1, 1, 1, 1, 1})));
  EXPECT_FALSE(FeedIndex::AreValid(Feeds({1, 1, 1, 1, 1, 1, 1, 1, 1, 1, 1, 1, 1, 1, 1, 1, 1})));
  EXPECT_TRUE(FeedIndex::AreValid(Feeds({UINT32_MAX, UINT32_MAX, UINT32_MAX}, true)));
  std::vector<FeedSpec> feeds = Feeds({1, 1, 1});
  feeds[2].feed = 1;
  EXPECT_FALSE(FeedIndex::AreValid(feeds));
  feeds[2].feed = 0;
  EXPECT_FALSE(FeedIndex::AreValid(feeds));
  feeds = Feeds({1, 1, 1, 1, 1, 1}, true);
  feeds[1].is_own_market = true;
  EXPECT_FALSE(FeedIndex::AreValid(feeds));
}

TEST(FeedIndex, ARetainedFeedKeepsItsPrice) {
  Index index(Feeds({1, 1, 1}));
  index.PostAll({100, 200, 300}, kStart);
  std::vector<FeedSpec> feeds = Feeds({1, 1, 1, 1});
  std::swap(feeds[0], feeds[3]);
  feeds[2].weight = 5;
  index.index.SetFeeds(feeds);
  EXPECT_EQ(index.At(kStart), 300);
  EXPECT_EQ(index.index.Check(1, 1, kStart, 100), PostError::kOldNumber);
  EXPECT_EQ(index.index.Check(4, 1, kStart, 100), PostError::kNone);
}

TEST(FeedIndex, HandlesMaxPricesAndWeights) {
  Index index(Feeds({UINT32_MAX, UINT32_MAX, UINT32_MAX}, true));
  index.PostAll({limits::kMaxAmount, limits::kMaxAmount, 1}, kStart);
  EXPECT_EQ(index.At(kStart), limits::kMaxAmount);
}

}  // namespace
}  // namespace lockstep
