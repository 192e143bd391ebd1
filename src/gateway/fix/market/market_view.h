// One symbol's market data as seen by all subscriptions with the same terms. A view collects
// changes, and encodes each message once for its subscribers.
//
// Lifetime: the symbol and the book outlive the view. A subscription stays at its address from Add
// to Remove.
// Threads: the loop thread.
#pragma once

#include <cstdint>
#include <memory>
#include <span>
#include <string_view>
#include <vector>

#include "gateway/fix/codec/message_writer.h"
#include "gateway/fix/codec/tags.h"
#include "gateway/fix/market/market_entries.h"
#include "market_data/depth_fold.h"
#include "market_data/depth_replica.h"
#include "market_data/price_levels.h"
#include "protocol/reference_data.h"

namespace lockstep::fix {

class PlainSession;

enum class ViewKind : std::uint8_t {
  kTrades,
  kAllChanges,    // changes of every level; the depth limits only the snapshot
  kTopChanges,    // changes that keep exactly the best levels
  kTopSnapshots,  // a snapshot whenever the best levels change
  // StateHub serves these, without a MarketView:
  kStatus,
  kPriceUpdates,
  kPriceSnapshots,
};

struct ViewTerms {
  Dialect dialect = Dialect::kStandard;
  ViewKind kind = ViewKind::kTrades;
  BookScope scope = {};
  bool has_index = false;
  bool has_mark = false;

  [[nodiscard]] bool HasPrices() const { return has_index || has_mark; }
  [[nodiscard]] bool IsState() const { return kind == ViewKind::kStatus || HasPrices(); }
  bool operator==(const ViewTerms&) const = default;
};

struct Subscription {
  PlainSession* session;
  std::string_view request_id;  // MDReqID
  const SymbolInfo* symbol;
  ViewTerms terms;
  std::uint64_t last_update_id = 0;  // of the last message
};

// Sends the book as it is now. Does nothing for a subscription to trades.
void SendSnapshot(Subscription& subscription, const DepthReplica& book);

class MarketView {
 public:
  // Make, Add, Publish and Restart require a whole book.
  [[nodiscard]] static std::unique_ptr<MarketView> Make(const Subscription& first,
                                                        const DepthReplica& book);
  MarketView(const Subscription& first, const DepthReplica& book);
  virtual ~MarketView() = default;

  [[nodiscard]] bool Serves(ViewTerms wanted) const;
  // Sends the snapshot that later updates continue.
  void Add(Subscription& subscription);
  void Remove(Subscription& subscription) { std::erase(subscriptions_, &subscription); }
  [[nodiscard]] bool empty() const { return subscriptions_.empty(); }

  virtual void OnTrade(const TradeEntry& /*trade*/) {}
  // Called while the book still has the level's old state.
  virtual void BeforeChange(BookSide /*side*/, std::int64_t /*price_ticks*/) {}
  // Queues the collected changes in each subscriber's session.
  virtual void Publish() = 0;
  // The book has been replaced: queues new snapshots.
  void Restart();
  // Writes what Publish and Restart have queued.
  void Flush();

  // Binance's depth stream is published on a timer, and all other views at once.
  [[nodiscard]] bool IsPaced() const {
    return is_binance() && terms_.kind == ViewKind::kAllChanges;
  }

 protected:
  // Discards the collected changes, because the subscribers now have the current book.
  virtual void ForgetChanges() {}

  void SendLevels(std::span<const LevelEntry> entries);
  void SendTrades(std::span<const TradeEntry> entries);
  void SendSharedSnapshot();
  // Whether the dialect shows a difference. Binance's has no order counts.
  [[nodiscard]] bool Differ(const DepthLevel& one, const DepthLevel& other) const {
    return is_binance() ? one.quantity_lots != other.quantity_lots : one != other;
  }
  [[nodiscard]] bool is_binance() const { return terms_.dialect == Dialect::kBinance; }

  const ViewTerms terms_;
  const DepthReplica& book_;

 private:
  void SendShared();

  const SymbolInfo& symbol_;
  std::vector<Subscription*> subscriptions_;
  MessageWriter shared_;  // the fields after MDReqID
  bool has_queued_ = false;
};

}  // namespace lockstep::fix
