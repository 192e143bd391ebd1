// The part of a MarketHub that serves trading states and mark prices. It needs no book: it keeps the
// feed's latest message, and passes each new one to the subscribers.
//
// Cost: a feed subscription is never ended, because it brings about one message a second at most.
// Threads: the loop thread.
#pragma once

#include <cstddef>
#include <map>
#include <set>
#include <span>
#include <utility>
#include <vector>

#include "base/strong_id.h"
#include "market_data/feed.h"

namespace lockstep::fix {

class PlainSession;
struct Services;
struct Subscription;

class StateHub {
 public:
  // `sink` must pass the feed's messages to OnFeedMessage.
  StateHub(Services& services, SubscriberId id, MarketDataSink& sink)
      : services_(services), id_(id), sink_(sink) {}

  // See the functions of the same names in MarketHub.
  [[nodiscard]] bool Fetch(const Subscription& subscription);
  void SendCurrent(const Subscription& subscription) const;
  void Subscribe(Subscription& subscription);
  void Unsubscribe(Subscription& subscription);
  [[nodiscard]] bool HasDepartedSymbol() const;

  // Returns false if the message concerns a book or trades.
  bool OnFeedMessage(std::span<const std::byte> message);
  // Writes what OnFeedMessage has queued. Call this before any session can end.
  void Flush();

 private:
  using Key = std::pair<SymbolId, FeedKind>;
  struct Stream {
    bool is_acknowledged = false;
    std::vector<std::byte> latest;  // empty: a contract has no mark price yet
    std::vector<Subscription*> subscriptions;
  };

  [[nodiscard]] static Key KeyOf(const Subscription& subscription);
  void Publish(FeedKind kind, std::span<const std::byte> message);

  Services& services_;
  const SubscriberId id_;
  MarketDataSink& sink_;
  std::map<Key, Stream> streams_;
  std::set<PlainSession*> unflushed_;
};

}  // namespace lockstep::fix
