// Public market data, as subscribers receive it.
//
// Threads: any; these are values.
#pragma once

#include <cstdint>
#include <string>
#include <vector>

#include "lockstep/decimal.h"
#include "lockstep/orders.h"

namespace lockstep::sdk {

struct Trade {
  std::string symbol;
  std::uint64_t trade_id = 0;  // 1, 2, 3 … for each symbol
  Decimal price;
  Decimal quantity;  // 0: a placeholder for a position that was closed off the book
  Side taker_side = Side::kBuy;
  // Since 1970-01-01 UTC; in whole milliseconds if the trade was fetched later.
  std::int64_t time_ns = 0;
  // How many trades before this one were missed and could not be fetched; almost always 0.
  std::uint64_t missed_before = 0;
};

struct DepthLevel {
  Side side = Side::kBuy;
  Decimal price;
  Decimal quantity;  // the total at this price; 0: the level was removed
};

// An update of a symbol's book by price level.
struct DepthChange {
  std::string symbol;
  // The levels are the whole book and replace everything received before. True for the first
  // update, and whenever the client resubscribes.
  bool is_snapshot = false;
  std::uint64_t last_update_id = 0;  // increasing; successive updates have no gap
  std::vector<DepthLevel> levels;
};

enum class BookAction : std::uint8_t {
  kAdd,     // the order joins the back of the queue at its price
  kReduce,  // the order keeps its queue position
  kRemove,
  kMove,  // the order leaves its queue, and joins the back of the queue at `price`
  kFill,  // the order has traded. It keeps its queue position, or is gone if `quantity` is 0
};

struct BookOrder {
  BookAction action = BookAction::kAdd;
  std::uint64_t order_id = 0;
  Side side = Side::kBuy;
  Decimal price;     // for kFill, the trade's price
  Decimal quantity;  // the visible open quantity after the change
};

// An update of a symbol's book, order by order.
struct OrderBookChange {
  std::string symbol;
  // The orders are the whole book in priority order, and replace everything received before. True
  // for the first update, and whenever the client resubscribes.
  bool is_snapshot = false;
  // Increases with each update, except that another node's snapshot may be slightly older.
  std::uint64_t sequence = 0;
  std::vector<BookOrder> orders;
};

enum class MarketStatus : std::uint8_t {
  kTrading = 1,
  kPostOnly = 2,
  kCancelOnly = 3,
  kHalt = 4,
  kClosed = 5,
  kAuction = 6,
  kMigrating = 100,  // a short pause; the client follows the symbol to its next cluster
};

enum class AuctionPhase : std::uint8_t { kNone, kStarted, kCollecting, kExtended, kDone };

// The indicative result of an auction, or its final result in phase kDone.
struct AuctionInfo {
  AuctionPhase phase = AuctionPhase::kNone;
  Decimal price;  // 0: nothing would trade
  Decimal quantity;
  Decimal surplus;  // unmatched buy quantity minus unmatched sell quantity
  std::int64_t earliest_end_ns = 0;

  friend bool operator==(const AuctionInfo&, const AuctionInfo&) = default;
};

// A symbol's whole trading state. Times count from 1970-01-01 UTC.
struct StatusChange {
  std::string symbol;
  MarketStatus status = MarketStatus::kClosed;
  AuctionInfo auction;
  std::int64_t delist_ns = 0;  // when the symbol closes permanently; 0: it is not delisted
  std::int64_t time_ns = 0;
};

// A perpetual contract's prices and funding in one second.
struct MarkPriceChange {
  std::string symbol;
  Decimal mark_price;
  Decimal index_price;        // 0: there has been no index yet
  Decimal funding_rate;       // of the last funding
  Decimal next_funding_rate;  // an estimate
  std::int64_t next_funding_ns = 0;
  bool is_stale = false;   // too few price feeds are live, so orders may only reduce positions
  bool is_funded = false;  // `funding_rate` was due in this second
  std::int64_t time_ns = 0;
};

// Where nodes send their UDP feed.
struct UdpFeedAddress {
  // An IPv4 multicast group and a port, or an address of this machine and a port.
  std::string address;
  // This machine's IPv4 address on the group's network. Empty: the routing table decides.
  std::string interface = {};
};

}  // namespace lockstep::sdk
