// Subscriptions in which each message has the whole value: statuses and mark prices. A subscriber
// never gets the same value twice in a row, or an older value from a node that lags.
//
// Threads: the caller holds the session's lock.
#pragma once

#include <cstddef>
#include <cstdint>
#include <functional>
#include <map>
#include <memory>
#include <optional>
#include <span>

#include "lockstep/market_data.h"
#include "protocol/reference_data.h"
#include "sdk/feeds/feed_link.h"

namespace lockstep {

template <class Value>
class LatestFeed {
 public:
  using Handler = std::function<void(const Value&)>;
  struct Subscriber {
    Handler handler;
    std::optional<Value> delivered = {};
  };
  using Subscribers = std::map<std::uint64_t, Subscriber>;  // by subscription id

  explicit LatestFeed(FeedLink& link) : link_(link) {}

  void Add(const std::shared_ptr<const SymbolInfo>& symbol, const Subscribers& subscribers);
  void Remove(std::uint64_t id);
  // Removes and returns a symbol's subscribers.
  [[nodiscard]] Subscribers Detach(std::uint32_t symbol);

  void HandleUpdate(std::span<const std::byte> message);

 private:
  struct Stream {
    std::shared_ptr<const SymbolInfo> symbol;
    Subscribers subscribers;
    std::optional<Value> latest;
  };

  void DeliverLatest(Stream& stream);

  FeedLink& link_;
  std::map<std::uint32_t, Stream> streams_;  // by symbol; each has a subscriber
};

using StatusFeed = LatestFeed<sdk::StatusChange>;
using MarkPriceFeed = LatestFeed<sdk::MarkPriceChange>;

}  // namespace lockstep
