// One cluster's order-by-order books.
//
// A book starts with an ORDERS subscription. Once the node's UDP packets arrive, the feed ends that
// subscription, and the packets continue after the sequence in its last acknowledgement. After any
// gap the book starts again, so a user gets a new snapshot rather than a wrong book.
// Threads: the caller holds the session's lock.
#pragma once

#include <cstddef>
#include <cstdint>
#include <functional>
#include <map>
#include <memory>
#include <set>
#include <span>
#include <vector>

#include "lockstep/market_data.h"
#include "protocol/reference_data.h"
#include "sdk/feeds/feed_link.h"
#include "sdk/feeds/received_packet.h"

namespace lockstep {

class OrderFeed {
 public:
  using Handler = std::function<void(const sdk::OrderBookChange&)>;
  using Subscribers = std::map<std::uint64_t, Handler>;  // by subscription id

  explicit OrderFeed(FeedLink& link) : link_(link) {}

  // All subscribers of the symbol get a snapshot.
  void Add(const std::shared_ptr<const SymbolInfo>& symbol, const Subscribers& subscribers);
  void Remove(std::uint64_t id);
  // Removes and returns a symbol's subscribers.
  [[nodiscard]] Subscribers Detach(std::uint32_t symbol);
  [[nodiscard]] bool empty() const { return streams_.empty(); }

  // Call when the subscriptions have moved to another connection.
  void Reset();
  void HandleMessage(std::span<const std::byte> message);
  // Packets must come without gaps, unless HandleBreak is called between them.
  void HandlePacket(const ReceivedPacket& packet);
  void HandleBreak();

  [[nodiscard]] std::uint64_t udp_updates() const { return udp_updates_; }

 private:
  enum class Phase : std::uint8_t { kAwaitingAck, kInSnapshot, kOnTcp, kLeavingTcp, kOnUdp };
  struct Stream {
    std::shared_ptr<const SymbolInfo> symbol;
    Subscribers subscribers;
    Phase phase = Phase::kAwaitingAck;
    std::uint64_t sequence = 0;  // of the book that subscribers have received
    std::vector<sdk::BookOrder> snapshot;
    std::vector<std::vector<std::byte>> held;  // the packets' messages during kLeavingTcp
  };

  [[nodiscard]] Stream* Find(std::uint32_t symbol);
  void Resubscribe(Stream& stream);
  void HandleAck(std::span<const std::byte> message);
  void HandleSnapshot(std::span<const std::byte> message);
  void ApplyFromPacket(Stream& stream, std::span<const std::byte> message);
  // Returns false if the event changes no order.
  bool DeliverEvent(const Stream& stream, std::span<const std::byte> message);
  void Deliver(const Stream& stream, bool is_snapshot, std::vector<sdk::BookOrder> orders);

  FeedLink& link_;
  std::map<std::uint32_t, Stream> streams_;  // by symbol; each has a subscriber
  std::set<std::uint32_t> on_tcp_;           // the symbols with a snapshot since the last packet
  std::uint64_t udp_updates_ = 0;
};

}  // namespace lockstep
