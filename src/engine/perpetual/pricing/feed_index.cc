#include "engine/perpetual/pricing/feed_index.h"

#include <algorithm>
#include <array>
#include <cstddef>
#include <cstdint>
#include <span>

#include "base/assert.h"
#include "base/limits.h"

namespace lockstep {
namespace {

struct Vote {
  std::int64_t price;
  std::uint64_t weight;  // doubled, so that half of another weight is a whole number
};

}  // namespace

bool FeedIndex::AreValid(std::span<const FeedTerms> feeds) {
  if (feeds.size() < kMinLivingFeeds || feeds.size() > kMaxFeeds) {
    return false;
  }
  std::uint64_t total = 0;
  std::uint64_t own = 0;
  std::size_t own_count = 0;
  for (std::size_t i = 0; i < feeds.size(); ++i) {
    const FeedTerms& terms = feeds[i];
    const auto is_same = [&](const FeedTerms& other) { return other.feed == terms.feed; };
    if (terms.feed == 0 || terms.weight == 0 || std::ranges::any_of(feeds.first(i), is_same)) {
      return false;
    }
    total += terms.weight;
    own += terms.is_own_market ? terms.weight : 0;
    own_count += terms.is_own_market ? 1 : 0;
  }
  return own_count <= 1 && 3 * own <= total;
}

void FeedIndex::SetFeeds(std::span<const FeedTerms> feeds) {
  LOCKSTEP_ASSERT(AreValid(feeds));
  std::array<Feed, kMaxFeeds> now{};
  for (std::size_t i = 0; i < feeds.size(); ++i) {
    if (const std::size_t before = Find(feeds[i].feed); before < kMaxFeeds) {
      now[i] = feeds_[before];
    }
    now[i].id = feeds[i].feed;
    now[i].weight = feeds[i].weight;
    now[i].is_own_market = feeds[i].is_own_market ? 1 : 0;
  }
  feeds_ = now;
}

std::size_t FeedIndex::Find(std::uint32_t feed) const {
  std::size_t place = 0;
  while (place < kMaxFeeds && (feeds_[place].id != feed || feed == 0)) {
    ++place;
  }
  return place;
}

PostError FeedIndex::Check(std::uint32_t feed, std::uint64_t number, std::int64_t feed_time_ns,
                           std::int64_t price) const {
  const std::size_t place = Find(feed);
  if (place == kMaxFeeds) {
    return PostError::kUnknownFeed;
  }
  if (number <= feeds_[place].number) {
    return PostError::kOldNumber;
  }
  if (feed_time_ns < 0) {
    return PostError::kBadTime;
  }
  return price < 1 || price > limits::kMaxAmount ? PostError::kBadPrice : PostError::kNone;
}

void FeedIndex::Post(std::uint32_t feed, std::uint64_t number, std::int64_t feed_time_ns,
                     std::int64_t arrival_ns, std::int64_t price) {
  LOCKSTEP_DEBUG_ASSERT(Check(feed, number, feed_time_ns, price) == PostError::kNone);
  Feed& state = feeds_[Find(feed)];
  state.number = number;
  state.price = price;
  state.born_ns = std::min(feed_time_ns, arrival_ns);
}

std::int64_t FeedIndex::MedianAt(std::int64_t now_ns, bool needs_two_feeds) const {
  std::array<Vote, kMaxFeeds> votes;
  std::size_t count = 0;
  std::uint64_t all = 0;
  std::uint64_t living = 0;
  std::uint64_t own = 0;
  std::size_t own_place = kMaxFeeds;
  for (const Feed& feed : feeds_) {
    all += feed.weight;
    if (feed.number == 0 || feed.weight == 0 || now_ns - feed.born_ns >= kFeedLifeNs) {
      continue;
    }
    living += feed.weight;
    if (feed.is_own_market != 0) {
      own = feed.weight;
      own_place = count;
    }
    votes[count++] = {.price = feed.price, .weight = std::uint64_t{2} * feed.weight};
  }
  if (count < kMinLivingFeeds || 2 * living < all) {
    return 0;
  }
  // When outside feeds are missing, our own market must not gain weight: half of all others is a
  // third of the sum.
  std::uint64_t total = 2 * living;
  if (own_place < kMaxFeeds) {
    votes[own_place].weight = std::min(2 * own, living - own);
    total = 2 * (living - own) + votes[own_place].weight;
  }
  const std::span sorted = std::span(votes).first(count);
  std::ranges::sort(sorted, {}, &Vote::price);
  std::uint64_t seen = 0;
  std::size_t middle = 0;
  for (; 2 * (seen + sorted[middle].weight) < total; ++middle) {
    seen += sorted[middle].weight;
  }
  return sorted[needs_two_feeds ? std::clamp<std::size_t>(middle, 1, count - 2) : middle].price;
}

void FeedIndex::Look(std::int64_t now_ns, bool needs_two_feeds) {
  LOCKSTEP_ASSERT(now_ns > 0 && now_ns >= looked_ns_);
  const std::int64_t median = MedianAt(now_ns, needs_two_feeds);
  looked_ns_ = now_ns;
  if (median == 0) {
    lives_since_ns_ = 0;
    return;
  }
  index_ = median;
  lives_since_ns_ = lives_since_ns_ == 0 ? now_ns : lives_since_ns_;
}

}  // namespace lockstep
