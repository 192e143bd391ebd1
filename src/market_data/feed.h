// The interface between the gateways' sessions and market data: requests go one way, encoded
// messages the other.
//
// EventsRouter implements MarketDataFeed on its own thread. Each gateway with subscribers
// implements MarketDataSink. Neither side ever blocks on the other.
#pragma once

#include <compare>
#include <cstddef>
#include <cstdint>
#include <memory>
#include <span>
#include <vector>

#include "base/strong_id.h"

namespace lockstep {

// Identifies a connection that may have subscriptions. Its gateway assigns the id, which is never 0
// and never reused within a process.
using SubscriberId = StrongId<struct SubscriberIdTag, std::uint64_t>;

// The values of the schema's MarketDataKind, so that this header needs no generated code.
enum class FeedKind : std::uint8_t {
  kTrades = 1,
  kDepth = 2,
  kOrders = 3,
  kStatus = 4,
  kMarkPrice = 5
};

// Receives encoded messages. Must outlive the feed's last Deliver: join the feed's thread before
// destroying the sink.
class MarketDataSink {
 public:
  virtual ~MarketDataSink() = default;

  // Sends one buffer to all `subscribers`. The buffer is immutable and holds one or more whole
  // messages, each with its Simple Open Framing Header. Each socket receives the buffers unchanged,
  // in call order.
  // Never blocks, and buffers nothing for a subscriber that is gone or too slow; the gateway closes
  // such a connection and calls Disconnected.
  // Threads: the feed thread.
  virtual void Deliver(std::span<const SubscriberId> subscribers,
                       std::shared_ptr<const std::vector<std::byte>> framed_messages) = 0;
};

// Accepts subscription requests, and sends the responses to the subscriber's sink.
// Threads: the gateway's I/O thread makes the calls, which wait at most for a short lock. The feed
// thread handles each subscriber's requests in call order, and the subscribers in turn.
class MarketDataFeed {
 public:
  virtual ~MarketDataFeed() = default;

  // Responds with a SubscribeAck carrying `request_id`, then a snapshot (except for kTrades), then
  // gapless updates. An unknown symbol gets SessionReject UNKNOWN_SYMBOL (closing 0, templateId of
  // Subscribe). Subscribing twice resends the ack and the snapshot, but leaves one subscription.
  // The same reject answers kOrders for a symbol that a migration is still copying.
  // For kStatus and kMarkPrice, the ack and the snapshot share one buffer.
  // `sink` must outlive the feed thread.
  virtual void Subscribe(SubscriberId subscriber, MarketDataSink& sink, SymbolId symbol,
                         FeedKind kind, RequestId request_id) = 0;

  // Responds with a SubscribeAck with unsubscribe = 1, even if there was no such subscription. No
  // message of the subscription follows the ack.
  virtual void Unsubscribe(SubscriberId subscriber, MarketDataSink& sink, SymbolId symbol,
                           FeedKind kind, RequestId request_id) = 0;

  // Removes all subscriptions and waiting requests of a closed connection.
  virtual void Disconnected(SubscriberId subscriber) = 0;

  // How many of the subscriber's requests the feed has yet to handle.
  [[nodiscard]] virtual std::size_t WaitingRequests(SubscriberId /*subscriber*/) { return 0; }
};

}  // namespace lockstep
