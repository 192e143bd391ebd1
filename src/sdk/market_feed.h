// One cluster's market data for SDK users: merges the data of several nodes into one stream without
// gaps or duplicates.
//
// Trades missed during a switch between nodes are fetched over REST (trade_fetcher.h), while newer
// trades are buffered. A book restarts from the next node's snapshot, but never goes back behind
// the state that the user has received. The same holds when a symbol migrates: the new cluster's
// feed takes over the subscriptions.
// Threads: call all functions with the lock of the cluster's session held, except Subscribe…,
// Unsubscribe, Detach, Attach and HandlePackets, which take it.
#pragma once

#include <cstddef>
#include <cstdint>
#include <deque>
#include <functional>
#include <map>
#include <memory>
#include <optional>
#include <span>
#include <string>
#include <utility>
#include <vector>

#include "base/status.h"
#include "lockstep/client.h"
#include "lockstep/market_data.h"
#include "lockstep_sbe/DepthUpdate.h"
#include "protocol/reference_data.h"
#include "sdk/feeds/feed_link.h"
#include "sdk/feeds/latest_feed.h"
#include "sdk/feeds/order_feed.h"
#include "sdk/feeds/packet_sequencer.h"
#include "sdk/feeds/received_packet.h"
#include "sdk/trade_fetcher.h"

namespace lockstep {

class ClusterSession;

class MarketFeed final : private FeedLink {
 public:
  using SubscriptionId = sdk::Client::SubscriptionId;
  using TradeHandler = std::function<void(const sdk::Trade&)>;
  using DepthHandler = std::function<void(const sdk::DepthChange&)>;

  // `session` is first called for the first subscription.
  explicit MarketFeed(std::function<ClusterSession&()> session) : session_(std::move(session)) {}

  void SubscribeTrades(SubscriptionId id, std::shared_ptr<const SymbolInfo> symbol,
                       TradeHandler handler);
  void SubscribeDepth(SubscriptionId id, std::shared_ptr<const SymbolInfo> symbol,
                      DepthHandler handler);
  void Unsubscribe(SubscriptionId id);

  // The subscriptions to one symbol, and what their users have received.
  struct Streams;
  // Removes the subscriptions to a symbol. `attach` receives them like a handler, after all pending
  // deliveries. Returns false if there are none.
  bool Detach(const std::string& symbol, std::function<void(const Streams&)> attach);
  // `symbol`: the symbol in this cluster; null: not known yet.
  void Attach(const Streams& streams, const std::shared_ptr<const SymbolInfo>& symbol);

  void HandleMessage(std::size_t node, std::span<const std::byte> message);
  // See PacketSequencer::HandlePackets.
  void HandlePackets(std::span<const ReceivedPacket> packets, std::int64_t now_ns);

  void AddStatistics(sdk::ClientStatistics& statistics) const;
  // Call this without the session's lock, before the session stops.
  void Stop() { fetcher_.Stop(); }

 private:
  struct TradeSubscriber {
    TradeHandler handler;
    // The last trade that this subscriber received, or that others received before it subscribed.
    std::uint64_t last_id = 0;
  };
  struct TradeStream {
    std::shared_ptr<const SymbolInfo> symbol;
    std::map<SubscriptionId, TradeSubscriber> subscribers;
    std::uint64_t last_id = 0;  // last delivered trade; 0: none yet
    std::string rest_address;   // of the node that publishes the trades; empty: unknown
    bool is_fetching = false;
    int failed_fetches = 0;             // consecutive fetches that did not close the gap
    std::deque<sdk::Trade> buffered{};  // trades buffered during a fetch
  };
  struct DepthStream {
    std::shared_ptr<const SymbolInfo> symbol;
    std::map<SubscriptionId, DepthHandler> handlers;
    std::uint64_t delivered_id = 0;
    // The last update id from the publishing node; 0: its snapshot has not arrived yet.
    std::uint64_t last_id = 0;
    sdk::DepthChange change{};  // a partial update; more messages follow
    // The node's book is older than the one that users have received. `behind` holds the node's
    // book, by side and price, until it catches up.
    bool is_behind = false;
    std::map<std::pair<std::uint8_t, std::int64_t>, sdk::DepthLevel> behind{};
  };

  void Join(std::uint32_t symbol, std::uint8_t kind) override;
  void Leave(std::uint32_t symbol, std::uint8_t kind) override;
  void RequestPackets(std::uint64_t feed_id, std::uint64_t first, std::uint32_t count) override;
  void Defer(std::function<void()> call) override;
  // Restarts the order books if the subscriptions have moved to another connection.
  void FollowConnection();

  // Resets the stream for a new subscriber, which needs the whole book.
  DepthStream& ResetBook(std::shared_ptr<const SymbolInfo> symbol);
  void OnSubscribed(std::size_t node, std::span<const std::byte> message);
  void HandleTrade(std::span<const std::byte> message);
  void DeliverTrade(TradeStream& stream, const sdk::Trade& trade);
  void Fetch(TradeStream& stream, std::int64_t pause_ms);
  void HandleFetched(std::uint32_t symbol, const Result<std::vector<sdk::Trade>>& trades);
  // Delivers the buffered trades, up to the next gap.
  void Release(TradeStream& stream, bool give_up);
  void HandleDepth(std::span<const std::byte> message);
  void FinishChange(DepthStream& stream);
  void CatchUp(DepthStream& stream);
  void Resubscribe(DepthStream& stream);

  const std::function<ClusterSession&()> session_;
  std::map<std::uint32_t, TradeStream> trades_;  // by symbol
  std::map<std::uint32_t, DepthStream> depths_;
  std::map<std::string, std::shared_ptr<const SymbolInfo>> attached_;  // by name
  StatusFeed statuses_{*this};
  MarkPriceFeed mark_prices_{*this};
  OrderFeed orders_{*this};
  PacketSequencer packets_{*this,
                           [this](const ReceivedPacket& packet) { orders_.HandlePacket(packet); },
                           [this] { orders_.HandleBreak(); }};
  std::uint64_t connection_ = 0;  // see FeedSubscriptions::connection
  std::uint64_t fetched_ = 0;
  TradeFetcher fetcher_;
};

struct MarketFeed::Streams {
  std::optional<TradeStream> trades;
  std::optional<DepthStream> depth;
  std::shared_ptr<const SymbolInfo> symbol;  // set if one of the following has a subscriber
  StatusFeed::Subscribers statuses;
  MarkPriceFeed::Subscribers mark_prices;
  OrderFeed::Subscribers orders;
};

}  // namespace lockstep
