// The subscriptions of a client's users. Each is at the cluster that has its symbol, and moves with
// the symbol.
//
// Threads: any.
// Lifetime: must outlive the directory, whose threads use it.
#pragma once

#include <atomic>
#include <functional>
#include <map>
#include <mutex>
#include <set>
#include <string>

#include "client_sdk/cluster_directory.h"
#include "client_sdk/cluster_view.h"
#include "client_sdk/market_feed.h"
#include "lockstep/client.h"

namespace lockstep {

class Subscriptions {
 public:
  using Id = sdk::Client::SubscriptionId;

  explicit Subscriptions(ClusterDirectory& directory) : directory_(directory) {}

  // Returns 0 if the symbol is unknown.
  Id AddTrades(const std::string& symbol, MarketFeed::TradeHandler handler);
  Id AddDepth(const std::string& symbol, MarketFeed::DepthHandler handler);
  void Remove(Id id);

  // Moves each subscription to the cluster that now has its symbol.
  void Settle();

 private:
  template <class Subscribe>
  Id Add(const std::string& symbol, const Subscribe& subscribe);
  void Move(const std::string& symbol, ClusterView& from);
  // The handlers of subscriptions that were removed since the move began are not called again.
  [[nodiscard]] MarketFeed::Streams WithoutRemoved(MarketFeed::Streams streams);
  // Call it after a move. Returns the subscriptions that were removed since it began; they may be
  // among the moved ones.
  [[nodiscard]] std::set<Id> EndMove();
  void ForgetRemoved();  // requires mutex_

  ClusterDirectory& directory_;
  std::atomic<Id> last_id_{0};
  std::mutex mutex_;               // guards the members below
  std::set<std::string> symbols_;  // every symbol that ever had a subscription
  int under_way_ = 0;              // number of unfinished moves
  // Subscriptions that unfinished moves may include although they are removed, or are being removed now (true).
  std::map<Id, bool> removed_;
};

}  // namespace lockstep
