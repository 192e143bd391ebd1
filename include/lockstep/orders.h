// Orders, responses and execution reports. The types here say "answer" for a response and "holding"
// for a position; sdk.h offers each one under its standard name.
//
// Prices are in the symbol's quote asset, quantities in its base asset.
// Threads: any; these are values.
#pragma once

#include <chrono>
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
  kLimitMaker = 3,  // post-only: rejected if it would trade immediately
  // Conditional orders trigger when a trade reaches their trigger price. The last price must not
  // have reached it yet.
  kStopLoss = 4,         // a buy triggers at a higher price, a sell at a lower one
  kStopLossLimit = 5,    // the same, with a limit price
  kTakeProfit = 6,       // a buy triggers at a lower price, a sell at a higher one
  kTakeProfitLimit = 7,  // the same, with a limit price
};

enum class TimeInForce : std::uint8_t {
  kGoodTillCancel = 1,
  kImmediateOrCancel = 2,
  kFillOrKill = 3,
  kGoodTillDate = 4,  // until NewOrder::expire_time; only for perpetual contracts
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
  kPendingNew = 8,  // pending until another order of its order list is filled
};

// Identifies a request. A request that is resent with the same id within 120 s, to any node, is
// executed only once.
struct RequestId {
  std::uint64_t high = 0;
  std::uint64_t low = 0;

  [[nodiscard]] bool IsNone() const { return (high | low) == 0; }
  friend bool operator==(const RequestId&, const RequestId&) = default;
};

// The side of the book that sets a pegged order's price. The price is set once, on arrival.
enum class PegPrice : std::uint8_t {
  kNone = 0,
  kOwnSide = 1,    // the best price on the order's own side
  kOtherSide = 2,  // the best price on the opposite side
  // The same values under their names in FIX and the Binance API.
  kPrimaryPeg = kOwnSide,
  kMarketPeg = kOtherSide,
};

// The position that an order in a perpetual contract belongs to. Hedge mode uses kLong and kShort.
// Standard name: PositionSide.
enum class HoldingSide : std::uint8_t { kBoth = 0, kLong = 1, kShort = 2 };

struct NewOrder {
  std::string symbol = {};  // such as "BTCUSDT"
  Side side = Side::kBuy;
  OrderType type = OrderType::kLimit;
  TimeInForce time_in_force = TimeInForce::kGoodTillCancel;  // only for limit types
  Decimal price = {};                                        // only for limit types and kLimitMaker
  // For kMarket, set either this or quote_quantity.
  Decimal quantity = {};
  Decimal quote_quantity = {};  // how much of the quote asset to spend or to receive
  SelfTradePrevention self_trade_prevention = SelfTradePrevention::kNone;
  // Up to 36 characters of A-Z a-z 0-9 . : / _ -, unique among the account's open orders. Optional.
  std::string client_order_id = {};
  // If unset, the client generates an id. With your own id, you can resend the request after your
  // program restarts.
  RequestId request_id = {};
  Decimal trigger = {};  // the trigger (stop) price; only for conditional orders
  // The trigger price trails the market by this many basis points, 10 to 2,000. Trailing starts at
  // `trigger`, or immediately if that is unset. 0: a fixed trigger price.
  std::uint32_t trailing_delta = 0;
  // For an iceberg order, the max quantity that the book shows. 0: the whole order. Only for types
  // that can rest.
  Decimal display_quantity = {};
  // Only for limit types. `price` is then the worst acceptable price; 0: any.
  PegPrice peg = PegPrice::kNone;
  std::uint32_t peg_offset = 0;  // price levels behind the best one, up to 100
  // The position side. This and the following members apply only to perpetual contracts.
  HoldingSide holding_side = HoldingSide::kBoth;
  bool reduce_only = false;      // never opens a position; not allowed in hedge mode
  bool trigger_on_mark = false;  // triggers on the mark price instead of trades
  // Close-position order: a reducing conditional order without a quantity, which closes the whole
  // position when it triggers.
  bool closes_holding = false;
  // When a kGoodTillDate order expires. A conditional order without a limit price may have one too.
  std::chrono::sys_seconds expire_time = {};
};

// An order list: orders that are placed together on one symbol. Cancelling one cancels all.
struct OrderList {
  // Two orders (OCO): a stop, then a kLimitMaker or a take-profit, with the same side and quantity.
  // When one trades or triggers, the other expires. They lock their funds only once.
  // One order: only together with `working`.
  // If `working` buys, an order without a quantity sells what `working` bought, net of the fee. An
  // order that is pending on `working` may be a kMarket by quantity.
  std::vector<NewOrder> orders = {};
  // A kLimit or kLimitMaker that must be filled before the other orders are placed. If unset, they
  // are placed immediately.
  std::optional<NewOrder> working = {};
  std::string client_list_id = {};  // like NewOrder::client_order_id
  RequestId request_id = {};        // like NewOrder::request_id; the orders' own are ignored
};

// An open order, identified by either id. If both are given, they must belong to the same order.
struct OrderRef {
  std::uint64_t order_id = 0;
  std::string client_order_id;
};

// A cancel of an order in any other status is rejected with CANCEL_RESTRICTED.
enum class OrderCancelRestriction : std::uint8_t {
  kNone = 0,
  kOnlyNew = 1,
  kOnlyPartiallyFilled = 2
};

// Cancels a spot order and places another on the same symbol. No other request runs in between.
struct OrderCancelReplace {
  OrderRef cancel = {};
  NewOrder order = {};  // its request_id identifies the whole request
  OrderCancelRestriction restriction = OrderCancelRestriction::kNone;
  bool allow_failure = false;  // places the new order even if the cancel fails
};

enum class Outcome : std::uint8_t {
  kDone,         // committed: no failure of the exchange can undo it
  kRejected,     // the exchange rejected the request and changed nothing; see `reason`
  kInvalid,      // the request is invalid, or the key lacks the permission; nothing changed
  kNotExecuted,  // no node accepted it before the deadline; it was not executed and never will be
  // No response before the deadline: the request may have been executed. Resend it with its
  // request_id.
  kUnknown,
};

// Standard name: OrderResponse.
struct OrderAnswer {
  Outcome outcome = Outcome::kUnknown;
  std::string reason;  // a name from the protocol or a sentence; empty for kDone
  RequestId request_id;
  std::uint64_t order_id = 0;  // unique within its symbol
  // The order's status after this request. A LIMIT order that can rest gets its response when it is
  // accepted (kNew); all its trades, even immediate ones, arrive as Executions. An order that
  // cannot rest gets its response when it reaches a final status.
  OrderStatus status = OrderStatus::kUnknown;
  Decimal executed_quantity;
  Decimal executed_quote;
  // For CancelAll: the number of cancelled orders. For CancelReplace: 1 if the old order was
  // cancelled, which can also be so with kRejected.
  std::uint64_t cancelled_count = 0;
  // For PlaceOrderList. `order_id` is then the id of the first order (the working order, if any);
  // the other orders have the following ids.
  std::uint64_t list_id = 0;
  // An earlier attempt of the same request was executed; order_id, status and quantities date from
  // that attempt.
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

// An execution report: an event of one of the account's orders, whatever caused it.
struct Execution {
  // Increases with each event of the account, and is the same on all nodes of a cluster. Each
  // cluster has its own sequence. Deposits and withdrawals also use numbers, so there are gaps.
  std::uint64_t sequence = 0;
  std::string cluster;  // the source cluster; empty: the cluster of ClientOptions::nodes
  ExecutionType type = ExecutionType::kNew;
  std::string symbol;
  std::uint64_t order_id = 0;
  std::string client_order_id;
  RequestId request_id;  // the request that caused the event; none: another account's order did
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
  Decimal fee;  // negative: a rebate
  std::string fee_asset;
  bool is_maker = false;
  std::int64_t time_ns = 0;  // exchange time, since 1970-01-01 UTC
  Decimal trigger;           // the trigger price; 0: none
  // The order is not working yet: it has not triggered, or another order of its list is not filled.
  // When it starts working, a second kNew arrives with this flag false.
  bool is_waiting = false;
  std::uint64_t list_id = 0;  // 0: not in an order list
  // The position side. This and the following members apply only to perpetual contracts. There, a
  // triggered order expires, and a new order with the same client_order_id replaces it.
  HoldingSide holding_side = HoldingSide::kBoth;
  bool is_liquidation = false;  // the exchange placed the order
  Decimal profit;               // the realised PnL of a kTrade
  // Why the order expired: a name from the protocol, such as FILL_LIMIT. Otherwise empty.
  std::string expiry_reason = {};
  // Why the order was cancelled, such as CANCEL, DISCONNECT or MIGRATION. Otherwise empty.
  std::string cancel_reason = {};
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
  Decimal trigger;                                // the trigger price; 0: none
  bool is_waiting = false;                        // not working yet, as in Execution
  std::uint64_t list_id = 0;                      // 0: not in an order list
  Decimal display_quantity;                       // 0: not an iceberg order
  HoldingSide holding_side = HoldingSide::kBoth;  // the position side
  bool reduce_only = false;
};

// Standard name: OrdersResponse.
struct OrdersAnswer {
  Outcome outcome = Outcome::kUnknown;
  std::string reason;
  std::vector<OpenOrder> orders;  // sorted by order id

  [[nodiscard]] bool ok() const { return outcome == Outcome::kDone; }
};

struct Balance {
  std::string asset;
  Decimal free;
  Decimal locked;            // locked by open orders
  std::string cluster = {};  // empty: the cluster of ClientOptions::nodes
};

// Standard name: BalancesResponse.
struct BalancesAnswer {
  Outcome outcome = Outcome::kUnknown;
  std::string reason;
  // The non-zero balances. Each cluster keeps its own balance of an asset.
  std::vector<Balance> balances;
  // Clusters that did not respond, so their balances are missing. If none responded, `outcome` and
  // `reason` describe one of the failures.
  std::vector<std::string> missing;
  // For each cluster, by name: the last Execution::sequence included in its balances.
  std::map<std::string, std::uint64_t> last_sequences;

  [[nodiscard]] bool ok() const { return outcome == Outcome::kDone; }
};

}  // namespace lockstep::sdk
