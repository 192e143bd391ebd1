// One stream of binary messages with its subscribers.
// Threads: one.
#pragma once

#include "market_data/feed.h"
#include "market_data/feed_messages.h"
#include "market_data/subscribers.h"

namespace lockstep {

class Topic {
 public:
  // Returns false if the subscriber was already present.
  bool Add(SubscriberId subscriber, MarketDataSink& sink) {
    return subscribers_.Add(subscriber, sink);
  }
  // Returns false if the subscriber was not present.
  bool Remove(SubscriberId subscriber) { return subscribers_.Remove(subscriber); }

  // Sends the contents of `buffer`, if any, to all subscribers and empties it.
  void Publish(FrameBuffer& buffer) const;

  [[nodiscard]] bool empty() const { return subscribers_.empty(); }

 private:
  Subscribers<MarketDataSink> subscribers_;
};

}  // namespace lockstep
