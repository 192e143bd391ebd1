// A client's market data subscriptions. Each lives in the cluster that owns its symbol, and
// migrates with the symbol.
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

#include "lockstep/client.h"
#include "sdk/cluster_directory.h"
#include "sdk/cluster_view.h"
#include "sdk/feeds/latest_feed.h"
#include "sdk/feeds/order_feed.h"
#include "sdk/market_feed.h"

namespace lockstep {

class Subscriptions {
 public:
  using Id = sdk::Client::SubscriptionId;

  explicit Subscriptions(ClusterDirectory& directory) : directory_(directory) {}

  // Returns 0 if the symbol is unknown.
  Id AddTrades(const std::string& symbol, MarketFeed::TradeHandler handler);
  Id AddDepth(const std::string& symbol, MarketFeed::DepthHandler handler);
  Id AddOrderBook(const std::string& symbol, OrderFeed::Handler handler, bool uses_udp);
  Id AddStatus(const std::string& symbol, StatusFeed::Handler handler);
  // Also returns 0 for a spot symbol.
  Id AddMarkPrice(const std::string& symbol, MarkPriceFeed::Handler handler);
  void Remove(Id id);

  // Migrates each subscription to the cluster that now owns its symbol.
  void FollowMigrations();

 private:
  template <class Subscribe>
  Id Add(const std::string& symbol, const Subscribe& subscribe);
  // `fill` puts the new subscriber into the streams.
  Id AddStreams(const std::string& symbol,
                const std::function<void(MarketFeed::Streams&, Id)>& fill);
  void Migrate(const std::string& symbol, ClusterView& from);
  // Drops the subscriptions that were removed since the migration started, so that their handlers
  // are not called again.
  [[nodiscard]] MarketFeed::Streams WithoutRemoved(MarketFeed::Streams streams);
  // Call this after a migration. Returns the subscriptions that were removed since it started; they
  // may be among the migrated ones.
  [[nodiscard]] std::set<Id> EndMigration();
  void ForgetRemoved();  // requires mutex_

  ClusterDirectory& directory_;
  std::atomic<Id> last_id_{0};
  std::mutex mutex_;               // guards the members below
  std::set<std::string> symbols_;  // every symbol that ever had a subscription
  int migrations_ = 0;             // the number of migrations in progress
  // Subscriptions that are removed, or are being removed (true), but that a migration in progress
  // may still include.
  std::map<Id, bool> removed_;
};

}  // namespace lockstep
