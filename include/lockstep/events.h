// The event stream: every committed event of one cluster, exactly once, from a cursor.
// docs/trade/events.md describes the stream, and what to do after each outcome.
//
// Use: construct a Reader and call Next in a loop. Store each complete page together with its cursor.
// Threads: one at a time for a Reader; the other types are values.
#pragma once

#include <chrono>
#include <cstdint>
#include <memory>
#include <string>
#include <variant>
#include <vector>

#include "lockstep/decimal.h"
#include "lockstep/orders.h"

namespace lockstep::sdk::events {

// The events from here to StateEnd are the cluster's whole state; they replace the reader's copy.
struct StateBegin {};
struct StateEnd {};

// A new or renamed asset.
struct Asset {
  std::uint64_t asset_id = 0;
  std::int64_t decimals = 0;
  std::string asset;
};

// A new market, or a change of its status or rules.
struct Symbol {
  Decimal maker_fee;  // a fraction of the traded amount
  Decimal taker_fee;
  bool is_perpetual = false;
  std::string symbol;
  std::string base_asset;
  std::string quote_asset;
  std::string status;  // on this cluster, such as TRADING or HALT
};

// An account that is new on this cluster, or that has been frozen or unfrozen.
struct Account {
  std::uint64_t account = 0;
  bool is_frozen = false;
};

enum class OrderChange : std::uint8_t {
  kNew = 1,
  kTrade = 2,
  kCanceled = 3,
  kReplaced = 4,
  kExpired = 5,
  kTradePrevention = 6,
  kStatus = 7,  // no change: an open order after StateBegin, or one that has migrated here
};

// An order after a change. Its symbol and order_id identify it on all clusters.
struct Order {
  std::uint64_t account = 0;
  std::uint64_t customer = 0;  // the main account of the account's owner
  std::uint64_t order_id = 0;
  std::uint64_t version = 0;  // never decreases from one event of the order to the next
  std::uint64_t list_id = 0;  // 0: not in an order list
  std::int64_t created_ns = 0;
  Decimal price;  // 0: none
  Decimal stop_price;
  Decimal quantity;
  Decimal open_quantity;
  Decimal executed_quantity;
  Decimal executed_quote;
  OrderChange change = OrderChange::kNew;
  OrderStatus status = OrderStatus::kUnknown;
  Side side = Side::kBuy;
  OrderType order_type = OrderType::kLimit;
  TimeInForce time_in_force = TimeInForce::kGoodTillCancel;
  bool is_liquidation = false;
  std::string symbol;
  std::string client_order_id;
  std::string reason;  // why it ended or shrank without a trade, such as CANCEL; otherwise NONE
};

// Its symbol and trade_id identify a trade on all clusters.
struct Trade {
  std::uint64_t trade_id = 0;
  std::uint64_t buyer = 0;  // an account
  std::uint64_t buyer_customer = 0;
  std::uint64_t buy_order_id = 0;
  std::uint64_t seller = 0;
  std::uint64_t seller_customer = 0;
  std::uint64_t sell_order_id = 0;
  Decimal price;
  Decimal quantity;
  Decimal quote_quantity;  // the buyer's cost
  Decimal buyer_fee;       // negative: a rebate
  Decimal seller_fee;
  Side taker_side = Side::kBuy;
  std::string symbol;
  std::string buyer_fee_asset;
  std::string seller_fee_asset;
};

enum class Wallet : std::uint8_t { kSpot = 1, kFutures = 2 };

// A balance on this cluster at the end of a log entry that may have changed it.
struct Balance {
  std::uint64_t account = 0;
  std::uint64_t asset_id = 0;
  Decimal free;    // for futures: the wallet without isolated margins and unrealised PnL
  Decimal locked;  // by open orders; for futures: the isolated margins
  Wallet wallet = Wallet::kSpot;
  std::string asset;
};

// A position in a perpetual contract after a change. Amounts are in the contract's quote asset.
struct Position {
  std::uint64_t account = 0;
  std::uint64_t trade_id = 0;  // 0: no trade
  std::int64_t leverage = 0;
  Decimal quantity;  // negative: short
  Decimal cost;      // the notional at entry; negative: short
  Decimal isolated_margin;
  // What this change has booked; negative: paid.
  Decimal realised_pnl;
  Decimal funding;
  Decimal amount;  // a fee, or a transfer of margin
  HoldingSide side = HoldingSide::kBoth;
  bool is_isolated = false;
  std::string symbol;
  std::string change;  // such as TRADE, FUNDING or DELEVERAGING; NONE within a whole state
};

// A step of a deposit, a withdrawal or a transfer between sub-accounts.
struct Payment {
  std::uint64_t account = 0;
  std::uint64_t payment_id = 0;
  std::uint64_t receiver = 0;  // of a transfer
  Decimal amount;              // without the fee
  Decimal fee;
  std::string asset;
  std::string kind;   // DEPOSIT, WITHDRAWAL or INTERNAL
  std::string state;  // such as HELD or CONFIRMED
  std::string network;
  std::string address;
  std::string tag;
  std::string external_id;
  std::string client_id;
};

// A row of the ledger (docs/operate/ledger.md) that follows neither from a trade nor from a
// position.
struct Posting {
  std::uint64_t account = 0;  // 0: a house book
  std::uint64_t reference = 0;
  Decimal amount;  // credited to `book`, and debited to `counter_book`
  std::string asset;
  std::string book;
  std::string counter_book;
  std::string reason;
  std::string note;
};

// A command that an operator may send.
struct Action {
  std::uint64_t account = 0;  // the sender's, or the one in whose name it acts
  std::string action;         // the first word of `command`
  std::string result;         // DONE, or the reason for its rejection
  std::string command;        // as `lockstep inspect log` prints it
};

// A symbol has left this cluster, or has arrived. Its open orders follow an arrival.
struct Migration {
  std::uint64_t number = 0;  // increases with each migration of the symbol
  bool has_left = false;
  std::string symbol;
  std::string cluster;  // where the symbol continues, or where it came from
};

// The cluster continues after it may have lost entries (docs/recover/timelines.md).
struct Timeline {
  std::uint64_t timeline = 0;
  std::int64_t lost_after = 0;  // a log position
  std::string cause;
};

// Ends a page. A Reader returns it as Page::end.
struct Cursor {
  bool is_complete = false;   // the page does not end inside a whole state or a log entry
  bool is_caught_up = false;  // the node has no later event
  std::string cursor;
  std::string cluster;
};

struct Event {
  std::int64_t position = 0;  // of the log entry
  std::int64_t time_ns = 0;   // exchange time, since 1970-01-01 UTC
  std::variant<StateBegin, StateEnd, Asset, Symbol, Account, Order, Trade, Balance, Position,
               Payment, Posting, Action, Migration, Timeline, Cursor>
      body;
};

enum class PageOutcome : std::uint8_t {
  kDone,
  kUnavailable,  // no node has responded in time; call Next again
  kRefused,      // the key or the cursor is invalid, or the server offers no event stream
  // With the next two, Page::end has a cursor that begins with the whole state. The reader does not
  // move until you pass that cursor to Seek.
  kTooOld,  // no node has the events after the cursor any more
  kForked,  // the cluster has lost the events after Page::position
};

struct Page {
  PageOutcome outcome = PageOutcome::kUnavailable;
  std::string reason;  // empty for kDone
  std::vector<Event> events;
  // The last log entry that the page has reached.
  std::int64_t position = 0;
  std::int64_t time_ns = 0;
  Cursor end;

  [[nodiscard]] bool ok() const { return outcome == PageOutcome::kDone; }
};

struct ReaderOptions {
  // The HTTP ports of one cluster's nodes and standby: host:port, or https://host:port. The reader
  // begins with the first, and changes to the next one after a failure.
  std::vector<std::string> nodes;
  std::string api_key;  // needs the role EVENTS
  std::string api_secret;
  // A stored cursor. "newest" and "oldest" begin with the state at that snapshot of a node.
  std::string cursor = "newest";
  // How long a node waits for an event before it sends an empty page; at most 10 s.
  std::chrono::milliseconds wait{1'000};
  // How long Next goes on trying the nodes.
  std::chrono::milliseconds deadline{30'000};
};

class Reader {
 public:
  explicit Reader(ReaderOptions options);
  ~Reader();
  Reader(const Reader&) = delete;
  Reader& operator=(const Reader&) = delete;

  // Returns the events after the reader's cursor, and moves past them. Blocks.
  [[nodiscard]] Page Next();
  void Seek(std::string cursor);

 private:
  class Impl;
  std::unique_ptr<Impl> impl_;
};

}  // namespace lockstep::sdk::events
