#include "sdk/subscriptions.h"

#include <memory>
#include <utility>

namespace lockstep {

template <class Subscribe>
Subscriptions::Id Subscriptions::Add(const std::string& symbol, const Subscribe& subscribe) {
  const Listing listing = directory_.Find(symbol);
  if (listing.symbol == nullptr) {
    return 0;
  }
  {
    const std::lock_guard lock(mutex_);
    symbols_.insert(symbol);
  }
  const Id id = ++last_id_;
  subscribe(listing.cluster->market_feed(), id, listing.symbol);
  if (directory_.OwnerOf(symbol) != listing.cluster) {
    FollowMigrations();  // the symbol migrated in the meantime
  }
  return id;
}

Subscriptions::Id Subscriptions::AddTrades(const std::string& symbol,
                                           MarketFeed::TradeHandler handler) {
  return Add(symbol, [&](MarketFeed& feed, Id id, std::shared_ptr<const SymbolInfo> info) {
    feed.SubscribeTrades(id, std::move(info), std::move(handler));
  });
}

Subscriptions::Id Subscriptions::AddDepth(const std::string& symbol,
                                          MarketFeed::DepthHandler handler) {
  return Add(symbol, [&](MarketFeed& feed, Id id, std::shared_ptr<const SymbolInfo> info) {
    feed.SubscribeDepth(id, std::move(info), std::move(handler));
  });
}

Subscriptions::Id Subscriptions::AddStreams(
    const std::string& symbol, const std::function<void(MarketFeed::Streams&, Id)>& fill) {
  return Add(symbol, [&](MarketFeed& feed, Id id, const std::shared_ptr<const SymbolInfo>& info) {
    MarketFeed::Streams streams;
    streams.symbol = info;
    fill(streams, id);
    feed.Attach(streams, info);
  });
}

Subscriptions::Id Subscriptions::AddOrderBook(const std::string& symbol, OrderFeed::Handler handler,
                                              bool uses_udp) {
  return AddStreams(symbol, [&](MarketFeed::Streams& streams, Id id) {
    streams.orders[id] = std::move(handler);
    if (uses_udp) {
      // A book on UDP has no subscription of its own that a failover or a migration would move.
      streams.statuses[id].handler = [](const auto& /*status*/) {};
    }
  });
}

Subscriptions::Id Subscriptions::AddStatus(const std::string& symbol, StatusFeed::Handler handler) {
  return AddStreams(symbol, [&](MarketFeed::Streams& streams, Id id) {
    streams.statuses[id].handler = std::move(handler);
  });
}

Subscriptions::Id Subscriptions::AddMarkPrice(const std::string& symbol,
                                              MarkPriceFeed::Handler handler) {
  if (const Listing listing = directory_.Find(symbol);
      listing.symbol == nullptr || !listing.symbol->perpetual) {
    return 0;
  }
  return AddStreams(symbol, [&](MarketFeed::Streams& streams, Id id) {
    streams.mark_prices[id].handler = std::move(handler);
  });
}

void Subscriptions::Remove(Id id) {
  {
    const std::lock_guard lock(mutex_);
    removed_[id] = true;
  }
  for (ClusterView* cluster : directory_.all_clusters()) {
    cluster->market_feed().Unsubscribe(id);
  }
  const std::lock_guard lock(mutex_);
  removed_[id] = false;
  ForgetRemoved();
}

void Subscriptions::FollowMigrations() {
  std::set<std::string> symbols;
  {
    const std::lock_guard lock(mutex_);
    symbols = symbols_;
  }
  for (const std::string& symbol : symbols) {
    const ClusterView* const owner = directory_.OwnerOf(symbol);
    for (ClusterView* cluster : directory_.all_clusters()) {
      if (owner != nullptr && cluster != owner) {
        Migrate(symbol, *cluster);
      }
    }
  }
}

void Subscriptions::Migrate(const std::string& symbol, ClusterView& from) {
  {
    const std::lock_guard lock(mutex_);
    ++migrations_;
  }
  const auto attach = [this, symbol](const MarketFeed::Streams& streams) {
    ClusterView* const owner = directory_.OwnerOf(symbol);
    owner->market_feed().Attach(WithoutRemoved(streams), owner->FindSymbol(symbol));
    for (const Id id : EndMigration()) {
      owner->market_feed().Unsubscribe(id);
    }
    if (directory_.OwnerOf(symbol) != owner) {
      FollowMigrations();
    }
  };
  if (!from.market_feed().Detach(symbol, attach)) {
    static_cast<void>(EndMigration());
  }
}

MarketFeed::Streams Subscriptions::WithoutRemoved(MarketFeed::Streams streams) {
  const std::lock_guard lock(mutex_);
  for (const auto& [id, is_being_removed] : removed_) {
    streams.statuses.erase(id);
    streams.mark_prices.erase(id);
    streams.orders.erase(id);
    if (streams.trades && streams.trades->subscribers.erase(id) > 0 &&
        streams.trades->subscribers.empty()) {
      streams.trades.reset();
    }
    if (streams.depth && streams.depth->handlers.erase(id) > 0 && streams.depth->handlers.empty()) {
      streams.depth.reset();
    }
  }
  return streams;
}

std::set<Subscriptions::Id> Subscriptions::EndMigration() {
  const std::lock_guard lock(mutex_);
  std::set<Id> removed;
  for (const auto& [id, is_being_removed] : removed_) {
    removed.insert(id);
  }
  --migrations_;
  ForgetRemoved();
  return removed;
}

void Subscriptions::ForgetRemoved() {
  if (migrations_ == 0) {
    std::erase_if(removed_, [](const auto& one) { return !one.second; });
  }
}

}  // namespace lockstep
