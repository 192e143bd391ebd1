// The index of a contract: the weighted median of what feeds say about its price.
//
// A feed posts prices with growing numbers. Its price lives for 10 s after the feed's own time, or
// after its arrival if that was earlier. The index needs at least three living feeds with half of
// the weight of all feeds. Our own market is a feed too, and counts for at most a third.
//
// The index becomes stale when too few feeds live. It is trusted again after it has lived for 3 s
// on end.
//
// Shape: fixed, without padding, so that a snapshot may copy its bytes. All zeros: no feeds, stale.
// Units: prices in 1e-8 of the quote asset, from 1 to limits::kMaxAmount; engine time above 0.
// Cost: each function visits at most kMaxFeeds feeds.
#pragma once

#include <array>
#include <cstddef>
#include <cstdint>
#include <span>
#include <type_traits>

#include "base/time_units.h"

namespace lockstep {

// A feed of a contract, as the contract's definition names it.
struct FeedTerms {
  std::uint32_t feed;  // id; above 0
  std::uint32_t weight;
  bool is_own_market;
};

// Why a price of a feed is refused.
enum class PostError : std::uint8_t {
  kNone = 0,
  kUnknownFeed,  // the contract has no such feed
  kOldNumber,    // not above the feed's last number
  kBadTime,      // negative
  kBadPrice,     // below 1 or above limits::kMaxAmount
};

class FeedIndex {
 public:
  static constexpr std::size_t kMaxFeeds = 16;
  static constexpr std::size_t kMinLivingFeeds = 3;
  static constexpr std::int64_t kFeedLifeNs = 10 * kNsPerSecond;
  static constexpr std::int64_t kRecoveryNs = 3 * kNsPerSecond;

  // From three to kMaxFeeds feeds with different ids and weights above 0. At most one is our own
  // market, with at most a third of all weight.
  [[nodiscard]] static bool AreValid(std::span<const FeedTerms> feeds);
  // Requires AreValid(feeds). A feed that was there before keeps its number and its price.
  void SetFeeds(std::span<const FeedTerms> feeds);

  // A feed's time may go back, because the clock of its machine may have been corrected.
  [[nodiscard]] PostError Check(std::uint32_t feed, std::uint64_t number, std::int64_t feed_time_ns,
                                std::int64_t price) const;
  // Requires that Check has returned kNone.
  void Post(std::uint32_t feed, std::uint64_t number, std::int64_t feed_time_ns,
            std::int64_t arrival_ns, std::int64_t price);

  // Calculates the index. The engine calls it once each engine second, before the commands of the
  // entry. Requires that time does not go back. `needs_two_feeds`: the index is neither below the
  // second lowest nor above the second highest living price, whatever the weights are.
  void Look(std::int64_t now_ns, bool needs_two_feeds = false);
  // Makes the index stale, as if too few feeds had lived at the last Look.
  void Freeze() { lives_since_ns_ = 0; }

  // As of the last Look. 0: the index has never lived. While it is stale: its last value.
  [[nodiscard]] std::int64_t index() const { return index_; }
  [[nodiscard]] bool is_stale() const {
    return lives_since_ns_ == 0 || looked_ns_ - lives_since_ns_ < kRecoveryNs;
  }
  // 0: there was none yet.
  [[nodiscard]] std::int64_t last_look_ns() const { return looked_ns_; }

 private:
  struct Feed {
    std::uint64_t number;  // 0: it has not posted yet
    std::int64_t price;
    std::int64_t born_ns;  // the feed's time, or the arrival if that was earlier
    std::uint32_t id;      // 0: no feed
    std::uint32_t weight;
    std::uint64_t is_own_market;
  };

  [[nodiscard]] std::size_t Find(std::uint32_t feed) const;
  // 0: too few feeds live.
  [[nodiscard]] std::int64_t MedianAt(std::int64_t now_ns, bool needs_two_feeds) const;

  std::array<Feed, kMaxFeeds> feeds_;
  std::int64_t index_;
  std::int64_t looked_ns_;
  std::int64_t lives_since_ns_;  // 0: too few feeds lived at the last look
};

static_assert(std::is_trivially_copyable_v<FeedIndex>);
static_assert(std::has_unique_object_representations_v<FeedIndex>);

}  // namespace lockstep
