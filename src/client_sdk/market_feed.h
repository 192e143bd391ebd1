// Market data of one cluster for the SDK's users: joins the data of several nodes into one stream
// without gaps or repetitions.
//
// Trades that were missed between two nodes are fetched over REST (trade_fetcher.h); newer trades
// wait meanwhile. A book starts again with the next node's snapshot, but never goes back to an
// older state than the user has received. The same is true when a symbol moves to another cluster,
// whose feed then takes over the subscriptions.
// Threads: call all functions with the lock of the cluster's session held, except Subscribe… and
// Unsubscribe, which take it.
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
#include "client_sdk/trade_fetcher.h"
#include "lockstep/client.h"
#include "lockstep/market_data.h"
#include "lockstep_sbe/DepthUpdate.h"
#include "protocol/reference_data.h"

namespace lockstep {

class ClusterSession;

class MarketFeed {
 public:
  using SubscriptionId = sdk::Client::SubscriptionId;
  using TradeHandler = std::function<void(const sdk::Trade&)>;
  using DepthHandler = std::function<void(const sdk::DepthChange&)>;

  // `session`: called for the first subscription.
  explicit MarketFeed(std::function<ClusterSession&()> session) : session_(std::move(session)) {}

  void SubscribeTrades(SubscriptionId id, std::shared_ptr<const SymbolInfo> symbol,
                       TradeHandler handler);
  void SubscribeDepth(SubscriptionId id, std::shared_ptr<const SymbolInfo> symbol,
                      DepthHandler handler);
  void Unsubscribe(SubscriptionId id);

  // The subscriptions to one symbol, and what their users have received.
  struct Streams;
  // Gives up the subscriptions to a symbol. `arrive` receives them, in the same way as a handler
  // and after everything that must still be delivered. False: there are none.
  bool Depart(const std::string& symbol, std::function<void(const Streams&)> arrive);
  // `symbol`: the symbol in this cluster; null: not known yet.
  void Arrive(const Streams& streams, const std::shared_ptr<const SymbolInfo>& symbol);

  void TakeMessage(std::size_t node, std::span<const std::byte> message);

  [[nodiscard]] std::uint64_t fetched() const { return fetched_; }
  // Call it before the session ends, without its lock.
  void Stop() { fetcher_.Stop(); }

 private:
  struct TradeSubscriber {
    TradeHandler handler;
    // Last trade that it received, or that others had received before it subscribed.
    std::uint64_t last_id = 0;
  };
  struct TradeStream {
    std::shared_ptr<const SymbolInfo> symbol;
    std::map<SubscriptionId, TradeSubscriber> subscribers;
    std::uint64_t last_id = 0;  // last delivered trade; 0: none yet
    std::string rest_address;   // of the node that sends the trades; empty: unknown
    bool is_fetching = false;
    int fruitless = 0;              // number of successive requests that did not close the gap
    std::deque<sdk::Trade> held{};  // trades that arrived while others are being fetched
  };
  struct DepthStream {
    std::shared_ptr<const SymbolInfo> symbol;
    std::map<SubscriptionId, DepthHandler> handlers;
    std::uint64_t told_id = 0;  // of the last delivered change
    // Of the node that sends the changes; 0: its snapshot has not arrived yet.
    std::uint64_t last_id = 0;
    sdk::DepthChange change{};  // a change of which more messages follow
    // The node's book is older than what users have received. `behind` is that book, by side and
    // price, until it has caught up.
    bool is_behind = false;
    std::map<std::pair<std::uint8_t, std::int64_t>, sdk::DepthLevel> behind{};
  };

  // For a new subscriber, which needs the whole book.
  DepthStream& BeginBook(std::shared_ptr<const SymbolInfo> symbol);
  void OnSubscribed(std::size_t node, std::span<const std::byte> message);
  void TakeTrade(std::span<const std::byte> message);
  void TellTrade(TradeStream& stream, const sdk::Trade& trade);
  void Fetch(TradeStream& stream, std::int64_t pause_ms);
  void TakeFetched(std::uint32_t symbol, const Result<std::vector<sdk::Trade>>& trades);
  // Delivers the trades that waited, up to the next gap.
  void Release(TradeStream& stream, bool give_up);
  void TakeDepth(std::span<const std::byte> message);
  void FinishChange(DepthStream& stream);
  void CatchUp(DepthStream& stream);
  void BeginAnew(DepthStream& stream);

  const std::function<ClusterSession&()> session_;
  std::map<std::uint32_t, TradeStream> trades_;  // by symbol
  std::map<std::uint32_t, DepthStream> depths_;
  std::uint64_t fetched_ = 0;
  TradeFetcher fetcher_;
};

struct MarketFeed::Streams {
  std::optional<TradeStream> trades;
  std::optional<DepthStream> depth;
};

}  // namespace lockstep
