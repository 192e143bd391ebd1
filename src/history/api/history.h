// What gateways can ask of history: orders, fills, trades and candles, including those that the
// engine no longer has.
//
// HistoryRecorder implements it.
// Threads: Ask: any. The question runs on history's own thread. It sees a state that includes
// everything up to `position` and does not change during the question. So a client that has
// received an answer finds its order here.
// Every question is called exactly once. If `position` cannot be reached (the disk fails, or
// history stops), it sees the present state, and HistoryView::status says so.
#pragma once

#include <cstdint>
#include <functional>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "base/status.h"
#include "base/strong_id.h"
#include "lockstep_sbe/ContingencyType.h"
#include "lockstep_sbe/EndReason.h"
#include "lockstep_sbe/ExecType.h"
#include "lockstep_sbe/HoldingSide.h"
#include "lockstep_sbe/OrderStatus.h"
#include "lockstep_sbe/OrderType.h"
#include "lockstep_sbe/SelfTradePrevention.h"
#include "lockstep_sbe/Side.h"
#include "lockstep_sbe/TimeInForce.h"
#include "lockstep_sbe/TransferState.h"
#include "protocol/candle.h"

namespace lockstep {

// The present state of an open or ended order. Numbers are in the units of the schema's
// ExecutionReport.
struct StoredOrder {
  AccountId account;
  SymbolId symbol;
  OrderId order_id;
  std::string client_order_id;         // the order's own; after an amend, the newest one
  std::string cancel_client_order_id;  // id of the request that cancelled the order, if it had one
  sbe::Side::Value side = sbe::Side::NONE;
  sbe::OrderType::Value type = sbe::OrderType::NONE;
  sbe::TimeInForce::Value time_in_force = sbe::TimeInForce::NONE;
  sbe::SelfTradePrevention::Value self_trade_prevention = sbe::SelfTradePrevention::NONE;
  sbe::OrderStatus::Value status = sbe::OrderStatus::NONE;
  sbe::EndReason::Value end_reason = sbe::EndReason::NONE;
  std::int64_t price = 0;
  std::int64_t quantity = 0;
  std::int64_t quote_quantity = 0;
  std::int64_t leaves_quantity = 0;
  std::int64_t cumulative_quantity = 0;
  std::int64_t cumulative_quote = 0;
  std::int64_t prevented_quantity = 0;
  std::int64_t stop_price = 0;  // the trigger; 0: it has none
  // Of an order with a trigger or in a list, of an iceberg, and of a pegged one: since when it may trade; 0: not
  // yet.
  std::int64_t working_ns = 0;
  std::int64_t trailing_ns = 0;      // since when its trigger follows the price; 0: it does not now
  std::uint32_t trailing_delta = 0;  // in basis points; 0: it never does
  std::uint64_t list_id = 0;         // 0: it belongs to none
  std::int64_t display_quantity = 0;  // the most that the book shows of an iceberg; 0: it is none
  std::uint8_t peg = 0;               // Peg::Byte; 0: it does not take its price from the book
  std::int64_t named_price = 0;       // of a pegged order: the price in its command; 0: none
  bool in_contract = false;           // a perpetual one, for which the next five count
  sbe::HoldingSide::Value holding_side = sbe::HoldingSide::BOTH;
  bool reduce_only = false;
  bool on_mark = false;    // its trigger waits for the mark
  bool is_forced = false;  // by a liquidation or a fund
  OrderId other_order_id;  // with a trigger: the order that it has become. Of that one: the first
  std::int64_t created_ns = 0;  // engine time of its entry
  std::int64_t updated_ns = 0;  // of the order's last event
  bool is_open = false;

  [[nodiscard]] bool HasTrigger() const { return stop_price != 0 || trailing_delta != 0; }
  [[nodiscard]] bool HasTerms() const {
    return HasTrigger() || list_id != 0 || display_quantity != 0 || peg != 0 || in_contract;
  }
  // The price that its owner has named; 0: none.
  [[nodiscard]] std::int64_t NamedPrice() const {
    return peg != 0 ? named_price : type == sbe::OrderType::MARKET ? 0 : price;
  }
  // Whether it can trade, and since when.
  [[nodiscard]] bool IsWorking() const { return !HasTerms() || working_ns != 0; }
  [[nodiscard]] std::int64_t WorkingNs() const { return HasTerms() ? working_ns : created_ns; }

  friend bool operator==(const StoredOrder&, const StoredOrder&) = default;
};

// Orders that were placed together. Their ids follow each other.
struct StoredOrderList {
  AccountId account;
  SymbolId symbol;
  std::uint64_t list_id = 0;
  std::string client_id;
  sbe::ContingencyType::Value contingency = sbe::ContingencyType::NONE;
  bool is_done = false;
  OrderId first_order_id;
  std::vector<std::string> order_client_ids;  // one for each order
  std::int64_t created_ns = 0;
  std::int64_t updated_ns = 0;

  friend bool operator==(const StoredOrderList&, const StoredOrderList&) = default;
};

// Whether history stores this report as a StoredChange.
[[nodiscard]] constexpr bool IsKeptChange(sbe::ExecType::Value type,
                                          sbe::EndReason::Value end_reason) {
  return type == sbe::ExecType::REPLACED ||
         (type == sbe::ExecType::CANCELED && end_reason != sbe::EndReason::CANCEL);
}

// One side of a trade.
struct StoredFill {
  AccountId account;
  SymbolId symbol;
  OrderId order_id;
  TradeId trade_id;
  std::int64_t price = 0;
  std::int64_t quantity = 0;
  std::int64_t quote = 0;  // what this side paid or received, before its fee
  std::int64_t fee = 0;
  AssetId fee_asset;
  bool is_buyer = false;
  bool is_maker = false;
  std::int64_t time_ns = 0;
  std::int64_t position = 0;        // of the log entry that caused the fill
  std::uint16_t command_index = 0;  // the command in that entry
  std::uint64_t list_id = 0;        // of the order; 0: it belongs to none
  // In a perpetual contract: the holding, and what the fill has realised.
  sbe::HoldingSide::Value holding_side = sbe::HoldingSide::BOTH;
  std::int64_t profit = 0;

  friend bool operator==(const StoredFill&, const StoredFill&) = default;
};

// The state of an order after a later command changed it: an amend or replacement, or a cancel that
// did not name only this order.
struct StoredChange {
  // cancel_client_order_id: after an amend that changed the order's client id, the old one.
  StoredOrder order;
  std::uint64_t execution_id = 0;

  friend bool operator==(const StoredChange&, const StoredChange&) = default;
};

// An AmendOrder that has made an order smaller.
struct StoredAmendment {
  std::uint64_t execution_id = 0;
  std::string old_client_order_id;  // the same as the new one if the order had none
  std::string new_client_order_id;
  std::int64_t old_quantity = 0;
  std::int64_t new_quantity = 0;
  std::int64_t time_ns = 0;

  friend bool operator==(const StoredAmendment&, const StoredAmendment&) = default;
};

// What one of the two orders reports of a match that self-trade prevention has stopped.
struct StoredPrevention {
  std::uint64_t match = 0;  // id
  OrderId order_id;
  OrderId counter_order_id;
  bool is_maker = false;
  sbe::SelfTradePrevention::Value mode = sbe::SelfTradePrevention::NONE;  // the order's
  std::int64_t price = 0;
  std::int64_t quantity = 0;      // what the order has lost
  std::uint32_t trade_group = 0;  // 0: both orders are of one account
  std::int64_t time_ns = 0;

  friend bool operator==(const StoredPrevention&, const StoredPrevention&) = default;
};

struct StoredTrade {
  TradeId trade_id;
  std::uint64_t aggregate_trade_id = 0;
  std::int64_t price = 0;
  std::int64_t quantity = 0;
  std::int64_t time_ns = 0;
  bool taker_is_buyer = false;

  friend bool operator==(const StoredTrade&, const StoredTrade&) = default;
};

struct StoredAggregateTrade {
  std::uint64_t aggregate_trade_id = 0;
  std::int64_t price = 0;
  std::int64_t quantity = 0;
  TradeId first_trade_id;
  TradeId last_trade_id;
  std::int64_t time_ns = 0;
  bool taker_is_buyer = false;

  friend bool operator==(const StoredAggregateTrade&, const StoredAggregateTrade&) = default;
};

// Money that the account has sent to its wallet on another cluster.
struct StoredTransfer {
  std::uint64_t number = 0;  // of the transfers to that cluster
  AssetId asset;
  std::int64_t amount = 0;
  std::int64_t time_ns = 0;  // when it was sent
  // SENT: on its way. FINISHED: the other wallet has it. RETURNED: it was refused.
  sbe::TransferState::Value state = sbe::TransferState::NONE;

  friend bool operator==(const StoredTransfer&, const StoredTransfer&) = default;
};

// The lists in which an order of a perpetual contract is found. A forced order is also a plain one.
enum class ContractOrders : std::uint8_t { kPlain = 1, kWithTrigger = 2, kForced = 3 };

enum class IncomeKind : std::uint8_t { kTransfer = 1, kProfit, kFunding, kFee, kInsurance };

// One change of an account's money in perpetual contracts.
struct StoredIncome {
  SymbolId symbol;  // none: a transfer
  IncomeKind kind = IncomeKind::kTransfer;
  std::int64_t position = 0;  // of the log entry
  std::int64_t amount = 0;    // in 1e-8; below 0: paid
  TradeId trade_id;           // none: no trade has brought it
  std::int64_t time_ns = 0;

  friend bool operator==(const StoredIncome&, const StoredIncome&) = default;
};

enum class ClosingKind : std::uint8_t { kTakeover = 1, kDeleveraging };

// Lots of a holding that were closed by force, without an order.
struct StoredClosing {
  SymbolId symbol;
  sbe::HoldingSide::Value holding_side = sbe::HoldingSide::BOTH;
  std::int64_t quantity = 0;  // below 0: it was short
  std::int64_t notional = 0;  // in 1e-8
  std::int64_t time_ns = 0;

  friend bool operator==(const StoredClosing&, const StoredClosing&) = default;
};

// One funding of a perpetual contract, in 1e-8.
struct StoredFunding {
  std::int64_t time_ns = 0;
  std::int64_t rate = 0;
  std::int64_t mark = 0;

  friend bool operator==(const StoredFunding&, const StoredFunding&) = default;
};

// What candles are made of. All but trades are of perpetual contracts, in 1e-8 and without volumes, and
// have no candles of a second.
enum class PriceSeries : std::uint8_t { kTrades, kMark, kIndex, kPremium };

// Limits of a question; both ends are included. With a lower limit it returns the oldest `limit`
// rows from there on, otherwise the newest `limit` rows. Answers are always ascending.
struct HistoryRange {
  std::optional<std::uint64_t> from_id;
  std::optional<std::int64_t> start_ns;
  std::optional<std::int64_t> end_ns;
  std::size_t limit = 500;
};

class HistoryView {
 public:
  virtual ~HistoryView() = default;

  // Why the answers so far may be incomplete. kUnavailable: the requested position has not been
  // reached. kIoError, kCorruption, kUnimplemented: a row could not be read. Check it after the
  // last call.
  [[nodiscard]] virtual Status status() const = 0;

  [[nodiscard]] virtual std::optional<StoredOrder> Order(AccountId account, SymbolId symbol,
                                                         OrderId order_id) const = 0;
  // The newest order with this client order id, open or not.
  [[nodiscard]] virtual std::optional<StoredOrder> OrderByClientId(
      AccountId account, SymbolId symbol, std::string_view client_order_id) const = 0;
  // Sorted by order id; times are those of the orders' creation.
  [[nodiscard]] virtual std::vector<StoredOrder> Orders(AccountId account, SymbolId symbol,
                                                        const HistoryRange& range) const = 0;
  // Open orders, sorted by symbol and order id. Without `symbol`: of all symbols.
  [[nodiscard]] virtual std::vector<StoredOrder> OpenOrders(
      AccountId account, std::optional<SymbolId> symbol) const = 0;
  // Sorted by trade id. With `order_id`: only of this order. A self-trade has two rows.
  [[nodiscard]] virtual std::vector<StoredFill> Fills(AccountId account, SymbolId symbol,
                                                      std::optional<OrderId> order_id,
                                                      const HistoryRange& range) const = 0;
  [[nodiscard]] virtual std::optional<StoredOrderList> OrderList(AccountId account,
                                                                 std::uint64_t list_id) const = 0;
  // The newest one with this client id, open or not.
  [[nodiscard]] virtual std::optional<StoredOrderList> OrderListByClientId(
      AccountId account, std::string_view client_id) const = 0;
  // Sorted by id; times are those of their creation.
  [[nodiscard]] virtual std::vector<StoredOrderList> OrderLists(
      AccountId account, const HistoryRange& range) const = 0;
  [[nodiscard]] virtual std::vector<StoredOrderList> OpenOrderLists(AccountId account) const = 0;
  // One or two of each match, sorted by its id. Without `order_id`: of the match `range.from_id`.
  [[nodiscard]] virtual std::vector<StoredPrevention> Preventions(
      AccountId account, SymbolId symbol, std::optional<OrderId> order_id,
      const HistoryRange& range) const = 0;
  // Sorted by execution id.
  [[nodiscard]] virtual std::vector<StoredAmendment> Amendments(
      AccountId account, SymbolId symbol, OrderId order_id, const HistoryRange& range) const = 0;
  // What the command at this place of the log changed, sorted by order id. Stored for amends,
  // replacements, cancelReplaces and cancels of several orders.
  [[nodiscard]] virtual std::vector<StoredChange> Changes(AccountId account, SymbolId symbol,
                                                          std::int64_t position,
                                                          std::uint16_t command_index) const = 0;
  // Transfers to one other cluster, sorted by number.
  [[nodiscard]] virtual std::vector<StoredTransfer> Transfers(AccountId account,
                                                              std::string_view cluster,
                                                              const HistoryRange& range) const = 0;
  [[nodiscard]] virtual std::vector<StoredTrade> Trades(SymbolId symbol,
                                                        const HistoryRange& range) const = 0;
  [[nodiscard]] virtual std::vector<StoredAggregateTrade> AggregateTrades(
      SymbolId symbol, const HistoryRange& range) const = 0;
  // Sorted by time; ignores from_id. Intervals without a trade are included too, between others and
  // after the last trade up to `now_ns`: they have the previous close and no volume.
  [[nodiscard]] virtual std::vector<Candle> Candles(SymbolId symbol, CandleInterval interval,
                                                    const HistoryRange& range,
                                                    std::int64_t now_ns) const = 0;

  // ---- perpetual contracts ----

  // As Candles.
  [[nodiscard]] virtual std::vector<Candle> CandlesOf(PriceSeries series, SymbolId symbol,
                                                      CandleInterval interval,
                                                      const HistoryRange& range,
                                                      std::int64_t now_ns) const = 0;
  // As Orders.
  [[nodiscard]] virtual std::vector<StoredOrder> OrdersIn(ContractOrders list, AccountId account,
                                                          SymbolId symbol,
                                                          const HistoryRange& range) const = 0;
  // These three are sorted by time, and ignore from_id.
  [[nodiscard]] virtual std::vector<StoredClosing> Closings(AccountId account, SymbolId symbol,
                                                            ClosingKind kind,
                                                            const HistoryRange& range) const = 0;
  [[nodiscard]] virtual std::vector<StoredIncome> Incomes(AccountId account, SymbolId symbol,
                                                          IncomeKind kind,
                                                          const HistoryRange& range) const = 0;
  [[nodiscard]] virtual std::vector<StoredFunding> Fundings(SymbolId symbol,
                                                            const HistoryRange& range) const = 0;
};

class History {
 public:
  virtual ~History() = default;
  virtual void Ask(std::int64_t position, std::function<void(const HistoryView&)> question) = 0;
};

}  // namespace lockstep
