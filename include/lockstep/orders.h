// Orders, the answers to requests, and later events of orders.
//
// Prices are in the symbol's quote asset, quantities in its base asset.
// Threads: any; these are values.
#pragma once

#include <cstdint>
#include <map>
#include <optional>
#include <string>
#include <vector>

#include "lockstep/decimal.h"

namespace lockstep::sdk {

enum class Side : std::uint8_t { kBuy = 1, kSell = 2 };

enum class OrderType : std::uint8_t {
  kLimit = 1,
  kMarket = 2,
  kLimitMaker = 3,  // rejected if it would trade at once
  // They wait until a trade reaches their trigger. The last price must not have reached it yet.
  kStopLoss = 4,         // a purchase waits for a higher price, a sale for a lower one
  kStopLossLimit = 5,    // the same, with a price of its own
  kTakeProfit = 6,       // a purchase waits for a lower price, a sale for a higher one
  kTakeProfitLimit = 7,  // the same, with a price of its own
};

enum class TimeInForce : std::uint8_t {
  kGoodTillCancel = 1,
  kImmediateOrCancel = 2,
  kFillOrKill = 3,
};

enum class SelfTradePrevention : std::uint8_t {
  kNone = 0,
  kExpireTaker = 1,
  kExpireMaker = 2,
  kExpireBoth = 3,
  kDecrement = 4,
};

enum class OrderStatus : std::uint8_t {
  kUnknown = 0,
  kNew = 1,
  kPartiallyFilled = 2,
  kFilled = 3,
  kCanceled = 4,
  kExpired = 5,
  kExpiredInMatch = 6,  // by self-trade prevention
  kRejected = 7,
  kPendingNew = 8,  // waits until another order of its list is filled
};

// Identifies a request. If it is sent again with the same id within 120 s, to any node, it is
// executed only once.
struct RequestId {
  std::uint64_t high = 0;
  std::uint64_t low = 0;

  [[nodiscard]] bool IsNone() const { return (high | low) == 0; }
  friend bool operator==(const RequestId&, const RequestId&) = default;
};

// From which side of the book a pegged order takes its price, once, when it comes in.
enum class PegPrice : std::uint8_t {
  kNone = 0,
  kOwnSide = 1,    // the best price of orders like it
  kOtherSide = 2,  // the best price at which it would trade
};

// In a perpetual contract: which holding an order belongs to. Hedge mode has kLong and kShort.
enum class HoldingSide : std::uint8_t { kBoth = 0, kLong = 1, kShort = 2 };

struct NewOrder {
  std::string symbol = {};  // such as "BTCUSDT"
  Side side = Side::kBuy;
  OrderType type = OrderType::kLimit;
  TimeInForce time_in_force = TimeInForce::kGoodTillCancel;  // only for types with a limit
  Decimal price = {};  // only for types with a limit, and kLimitMaker
  // For kMarket: either this or quote_quantity.
  Decimal quantity = {};
  Decimal quote_quantity = {};  // how much of the quote asset to spend or to receive
  SelfTradePrevention self_trade_prevention = SelfTradePrevention::kNone;
  // Up to 36 characters of A-Z a-z 0-9 . : / _ -, unique among the account's open orders. Empty:
  // none.
  std::string client_order_id = {};
  // None: the client generates an id. With an id of your own, you can repeat the request after your
  // program was restarted.
  RequestId request_id = {};
  Decimal trigger = {};  // only for the types that wait for one
  // The trigger follows the price at this distance, in hundredths of a percent: 10 to 2,000. It begins
  // at `trigger`, or at once if there is none. 0: the trigger stays.
  std::uint32_t trailing_delta = 0;
  // An iceberg: the book never shows more than this of the order. 0: it shows all. Only for types that may
  // rest.
  Decimal display_quantity = {};
  // Only for types with a limit. `price` is then the worst price; 0: any.
  PegPrice peg = PegPrice::kNone;
  std::uint32_t peg_offset = 0;  // so many price levels behind the best one, up to 100
  // Only in a perpetual contract.
  HoldingSide holding_side = HoldingSide::kBoth;
  bool reduce_only = false;      // it never opens a holding; not in hedge mode
  bool trigger_on_mark = false;  // the trigger waits for the mark instead of a trade
  // For a reducing order with a trigger, instead of a quantity: all that is held when it is reached.
  bool closes_holding = false;
};

// Orders that are placed together, for one symbol. To cancel one of them cancels all.
struct OrderList {
  // Two: the first is a stop, the second a kLimitMaker or a take-profit, both with the same side and
  // quantity. When one of them trades or its trigger is reached, the other one expires. They lock their
  // amount only once. One: only together with `working`. If `working` buys, orders without a quantity sell
  // what it has brought in after the fee. One that waits for `working` may be a kMarket by quantity.
  std::vector<NewOrder> orders = {};
  // A kLimit or kLimitMaker that must be filled before the others come in. None: they come in at once.
  std::optional<NewOrder> working = {};
  std::string client_list_id = {};  // as NewOrder::client_order_id
  RequestId request_id = {};        // the same; those of the orders are not used
};

// An open order, identified by either id. If both are given, they must belong to the same order.
struct OrderRef {
  std::uint64_t order_id = 0;
  std::string client_order_id;
};

enum class Outcome : std::uint8_t {
  kDone,         // committed: no failure of the exchange can undo it
  kRejected,     // the exchange has checked the request and changed nothing; see `reason`
  kInvalid,      // the request was invalid, or the key may not send it; nothing has changed
  kNotExecuted,  // no node accepted it before the deadline; it was not executed and never will be
  // No answer before the deadline: it may have been executed. Send it again with its request_id.
  kUnknown,
};

struct OrderAnswer {
  Outcome outcome = Outcome::kUnknown;
  std::string reason;  // a name from the protocol or a sentence; empty for kDone
  RequestId request_id;
  std::uint64_t order_id = 0;  // unique within its symbol
  // The order after this request. A LIMIT order that may rest is answered when it is accepted
  // (kNew), and all its trades, even immediate ones, are Executions. An order that cannot rest is
  // answered when it has ended.
  OrderStatus status = OrderStatus::kUnknown;
  Decimal executed_quantity;
  Decimal executed_quote;
  // For CancelAll: the number of cancelled orders. 0 also if an earlier sending had already
  // cancelled them.
  std::uint64_t cancelled_count = 0;
  // For PlaceOrderList. Its order_id is that of the first order (the working one, if there is one); the
  // ids of the others follow it.
  std::uint64_t list_id = 0;
  // An earlier sending of the same request was executed; order_id, status and quantities are from
  // that time.
  bool is_replayed = false;

  [[nodiscard]] bool ok() const { return outcome == Outcome::kDone; }
};

enum class ExecutionType : std::uint8_t {
  kNew = 1,
  kTrade = 2,
  kCanceled = 3,
  kReplaced = 4,
  kExpired = 5,
  kTradePrevention = 6,
};

// An event of one of the account's orders, whatever caused it.
struct Execution {
  // Grows with each event of the account and is equal on all nodes of a cluster. Each cluster has
  // its own numbers. Deposits and withdrawals also use numbers, so there are gaps.
  std::uint64_t sequence = 0;
  std::string cluster;  // the cluster of this event; empty: the cluster of ClientOptions::nodes
  ExecutionType type = ExecutionType::kNew;
  std::string symbol;
  std::uint64_t order_id = 0;
  std::string client_order_id;
  RequestId request_id;  // the request that caused the event; none: an order of another account did
  Side side = Side::kBuy;
  OrderStatus status = OrderStatus::kUnknown;
  Decimal price;
  Decimal quantity;
  Decimal open_quantity;
  Decimal executed_quantity;
  Decimal executed_quote;
  // Only for kTrade.
  std::uint64_t trade_id = 0;
  Decimal last_price;
  Decimal last_quantity;
  Decimal fee;  // below 0: a rebate
  std::string fee_asset;
  bool is_maker = false;
  std::int64_t time_ns = 0;  // the exchange's time, since 1970-01-01 UTC
  Decimal trigger;           // 0: the order has none
  // It cannot trade yet: its trigger was not reached, or another order of its list is not filled. When it
  // can, there is a second kNew, with false.
  bool is_waiting = false;
  std::uint64_t list_id = 0;  // 0: it belongs to none
  // Only in a perpetual contract. There, an order whose trigger is reached expires, and a new one with the same
  // client_order_id takes its place.
  HoldingSide holding_side = HoldingSide::kBoth;
  bool is_liquidation = false;  // the exchange has placed the order
  Decimal profit;               // what a kTrade has realised
};

struct OpenOrder {
  std::string symbol;
  std::uint64_t order_id = 0;
  std::string client_order_id;
  Side side = Side::kBuy;
  OrderStatus status = OrderStatus::kUnknown;
  Decimal price;
  Decimal quantity;
  Decimal executed_quantity;
  Decimal trigger;  // 0: it has none
  bool is_waiting = false;
  std::uint64_t list_id = 0;  // 0: it belongs to none
  Decimal display_quantity;   // 0: it shows all
  HoldingSide holding_side = HoldingSide::kBoth;
  bool reduce_only = false;
};

struct OrdersAnswer {
  Outcome outcome = Outcome::kUnknown;
  std::string reason;
  std::vector<OpenOrder> orders;  // sorted by order id

  [[nodiscard]] bool ok() const { return outcome == Outcome::kDone; }
};

struct Balance {
  std::string asset;
  Decimal free;
  Decimal locked;  // locked by open orders
};

struct BalancesAnswer {
  Outcome outcome = Outcome::kUnknown;
  std::string reason;
  // Those that are not 0; each cluster has its own balance of an asset.
  std::vector<Balance> balances;
  // Clusters that did not answer; their balances are missing. If no cluster answered, `outcome` and
  // `reason` are those of one of them.
  std::vector<std::string> missing;
  // For each cluster, by name: the last Execution::sequence included in its balances.
  std::map<std::string, std::uint64_t> last_sequences;

  [[nodiscard]] bool ok() const { return outcome == Outcome::kDone; }
};

}  // namespace lockstep::sdk
