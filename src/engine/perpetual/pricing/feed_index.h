// A contract's index price: the weighted median of its feeds' prices.
//
// A feed posts prices with increasing sequence numbers. A price is live for 10 s from the feed's
// timestamp, or from its arrival if that was earlier. The index needs at least three live feeds
// with half of the total weight. Our own market is a feed too, with at most a third of the weight.
//
// The index becomes stale when too few feeds are live. It recovers once enough feeds have been live
// for 3 s without interruption.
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

struct FeedSpec {
  std::uint32_t feed;  // id; above 0
  std::uint32_t weight;
  bool is_own_market;
};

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
  static constexpr std::size_t kMinLiveFeeds = 3;
  static constexpr std::int64_t kFeedTimeoutNs = 10 * kNsPerSecond;
  static constexpr std::int64_t kRecoveryNs = 3 * kNsPerSecond;

  // Valid means three to kMaxFeeds feeds, with distinct ids and positive weights. At most one is
  // our own market, with at most a third of the total weight.
  [[nodiscard]] static bool AreValid(std::span<const FeedSpec> feeds);
  // Requires AreValid(feeds). An existing feed keeps its sequence number and its price.
  void SetFeeds(std::span<const FeedSpec> feeds);

  // A feed's timestamp may go backwards, because its clock may have been corrected.
  [[nodiscard]] PostError Check(std::uint32_t feed, std::uint64_t number, std::int64_t feed_time_ns,
                                std::int64_t price) const;
  // Requires that Check has returned kNone.
  void Post(std::uint32_t feed, std::uint64_t number, std::int64_t feed_time_ns,
            std::int64_t arrival_ns, std::int64_t price);

  // Recalculates the index. The engine calls it once per engine second, before the entry's
  // commands. Requires that time does not go backwards. With `needs_two_feeds`, the index stays
  // between the second lowest and the second highest live price, whatever the weights.
  void Update(std::int64_t now_ns, bool needs_two_feeds = false);
  // Makes the index stale, as if too few feeds had been live at the last Update.
  void Freeze() { live_since_ns_ = 0; }

  // The index as of the last Update; 0 if it has never been live. A stale index keeps its value.
  [[nodiscard]] std::int64_t index() const { return index_; }
  [[nodiscard]] bool is_stale() const {
    return live_since_ns_ == 0 || updated_ns_ - live_since_ns_ < kRecoveryNs;
  }
  // 0 before the first Update.
  [[nodiscard]] std::int64_t last_update_ns() const { return updated_ns_; }

 private:
  struct Feed {
    std::uint64_t number;  // 0: it has not posted yet
    std::int64_t price;
    std::int64_t timestamp_ns;  // the feed's time, or the arrival if that was earlier
    std::uint32_t id;           // 0: no feed
    std::uint32_t weight;
    std::uint64_t is_own_market;
  };

  [[nodiscard]] std::size_t Find(std::uint32_t feed) const;
  // Returns 0 if too few feeds are live.
  [[nodiscard]] std::int64_t MedianAt(std::int64_t now_ns, bool needs_two_feeds) const;

  std::array<Feed, kMaxFeeds> feeds_;
  std::int64_t index_;
  std::int64_t updated_ns_;
  std::int64_t live_since_ns_;  // 0: too few feeds were live at the last update
};

static_assert(std::is_trivially_copyable_v<FeedIndex>);
static_assert(std::has_unique_object_representations_v<FeedIndex>);

}  // namespace lockstep
