#include "engine/perpetual/pricing/feed_index.h"

#include <algorithm>

#include "base/assert.h"
#include "base/limits.h"

namespace lockstep {
namespace {

struct Vote {
  std::int64_t price;
  std::uint64_t weight;  // doubled, so that half of another weight is a whole number
};

}  // namespace

bool FeedIndex::AreValid(std::span<const FeedSpec> feeds) {
  if (feeds.size() < kMinLiveFeeds || feeds.size() > kMaxFeeds) {
    return false;
  }
  std::uint64_t total = 0;
  std::uint64_t own = 0;
  std::size_t own_count = 0;
  for (std::size_t i = 0; i < feeds.size(); ++i) {
    const FeedSpec& spec = feeds[i];
    const auto is_same = [&](const FeedSpec& other) { return other.feed == spec.feed; };
    if (spec.feed == 0 || spec.weight == 0 || std::ranges::any_of(feeds.first(i), is_same)) {
      return false;
    }
    total += spec.weight;
    own += spec.is_own_market ? spec.weight : 0;
    own_count += spec.is_own_market ? 1 : 0;
  }
  return own_count <= 1 && 3 * own <= total;
}

void FeedIndex::SetFeeds(std::span<const FeedSpec> feeds) {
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
  std::size_t slot = 0;
  while (slot < kMaxFeeds && (feeds_[slot].id != feed || feed == 0)) {
    ++slot;
  }
  return slot;
}

PostError FeedIndex::Check(std::uint32_t feed, std::uint64_t number, std::int64_t feed_time_ns,
                           std::int64_t price) const {
  const std::size_t slot = Find(feed);
  if (slot == kMaxFeeds) {
    return PostError::kUnknownFeed;
  }
  if (number <= feeds_[slot].number) {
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
  state.timestamp_ns = std::min(feed_time_ns, arrival_ns);
}

std::int64_t FeedIndex::MedianAt(std::int64_t now_ns, bool needs_two_feeds) const {
  std::array<Vote, kMaxFeeds> votes;
  std::size_t count = 0;
  std::uint64_t all = 0;
  std::uint64_t live_weight = 0;
  std::uint64_t own = 0;
  std::size_t own_index = kMaxFeeds;
  for (const Feed& feed : feeds_) {
    all += feed.weight;
    if (feed.number == 0 || feed.weight == 0 || now_ns - feed.timestamp_ns >= kFeedTimeoutNs) {
      continue;
    }
    live_weight += feed.weight;
    if (feed.is_own_market != 0) {
      own = feed.weight;
      own_index = count;
    }
    votes[count++] = {.price = feed.price, .weight = std::uint64_t{2} * feed.weight};
  }
  if (count < kMinLiveFeeds || 2 * live_weight < all) {
    return 0;
  }
  // Our own market must not gain weight when external feeds are missing. Half of the others' weight
  // is a third of the total.
  std::uint64_t total = 2 * live_weight;
  if (own_index < kMaxFeeds) {
    votes[own_index].weight = std::min(2 * own, live_weight - own);
    total = 2 * (live_weight - own) + votes[own_index].weight;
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

void FeedIndex::Update(std::int64_t now_ns, bool needs_two_feeds) {
  LOCKSTEP_ASSERT(now_ns > 0 && now_ns >= updated_ns_);
  const std::int64_t median = MedianAt(now_ns, needs_two_feeds);
  updated_ns_ = now_ns;
  if (median == 0) {
    live_since_ns_ = 0;
    return;
  }
  index_ = median;
  live_since_ns_ = live_since_ns_ == 0 ? now_ns : live_since_ns_;
}

}  // namespace lockstep
