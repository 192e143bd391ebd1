// The gateways' interface to history: orders, fills, trades and candles, including those that the
// engine no longer holds. HistoryRecorder implements it.
//
// Every query runs exactly once. If `log_position` cannot be reached (the disk fails, or history
// stops), the query sees the current state, and HistoryView::status reports that.
// Threads: any thread may call Ask. The query runs on the history thread and sees a stable state
// that includes everything up to `log_position`. A client that has received a response therefore
// finds its order here.
#pragma once

#include <cstddef>
#include <cstdint>
#include <functional>
#include <optional>
#include <string>
#include <string_view>
#include <utility>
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
#include "protocol/order_attributes.h"

namespace lockstep {

// The current state of an open or closed order, in the units of the schema's ExecutionReport.
struct StoredOrder {
  AccountId account;
  SymbolId symbol;
  OrderId order_id;
  std::string client_order_id;         // after an amend, the latest id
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
  OrderAttributes attributes{};  // without the fields that describe only one report
  std::int64_t created_ns = 0;   // engine time of the log entry that created the order
  std::int64_t updated_ns = 0;   // engine time of the order's last event
  bool is_open = false;

  [[nodiscard]] bool HasTrigger() const { return attributes.HasTrigger(); }
  // The price that the client specified; 0: none.
  [[nodiscard]] std::int64_t NamedPrice() const {
    const bool is_market_stop =
        (type == sbe::OrderType::STOP_LOSS || type == sbe::OrderType::TAKE_PROFIT) &&
        time_in_force == sbe::TimeInForce::IOC;
    if (attributes.peg != 0) {
      return attributes.named_price;
    }
    return type == sbe::OrderType::MARKET || is_market_stop ? 0 : price;
  }
  // Whether the order can trade, and since when.
  [[nodiscard]] bool IsWorking() const {
    return attributes.IsPlain() || attributes.working_ns != 0;
  }
  [[nodiscard]] std::int64_t WorkingNs() const {
    return attributes.IsPlain() ? created_ns : attributes.working_ns;
  }
  // Perpetual contracts only.
  [[nodiscard]] sbe::HoldingSide::Value PositionSide() const {
    return static_cast<sbe::HoldingSide::Value>(attributes.holding_side);
  }

  friend bool operator==(const StoredOrder&, const StoredOrder&) = default;
};

// Orders that were placed together. Their ids are consecutive.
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
  std::int64_t position = 0;        // log position of the entry that caused the fill
  std::uint16_t command_index = 0;  // the command in that entry
  std::uint64_t list_id = 0;        // the order's list; 0: none
  // Perpetual contracts only: the position side and the fill's realised PnL.
  sbe::HoldingSide::Value holding_side = sbe::HoldingSide::BOTH;
  std::int64_t profit = 0;

  friend bool operator==(const StoredFill&, const StoredFill&) = default;
};

// The state of an order after a later command changed it: an amend, a replace or a mass cancel.
struct StoredChange {
  // cancel_client_order_id: after an amend that changed the order's client id, the old one.
  StoredOrder order;
  std::uint64_t execution_id = 0;

  friend bool operator==(const StoredChange&, const StoredChange&) = default;
};

// An AmendOrder that reduced an order's quantity.
struct StoredAmendment {
  std::uint64_t execution_id = 0;
  std::string old_client_order_id;  // the same as the new one if the order had none
  std::string new_client_order_id;
  std::int64_t old_quantity = 0;
  std::int64_t new_quantity = 0;
  std::int64_t time_ns = 0;

  friend bool operator==(const StoredAmendment&, const StoredAmendment&) = default;
};

// One order's view of a match that self-trade prevention blocked.
struct StoredPrevention {
  std::uint64_t match = 0;  // the prevented match id
  OrderId order_id;
  OrderId counter_order_id;
  bool is_maker = false;
  sbe::SelfTradePrevention::Value mode = sbe::SelfTradePrevention::NONE;  // the order's mode
  std::int64_t price = 0;
  std::int64_t quantity = 0;      // the quantity removed from the order
  std::uint32_t trade_group = 0;  // 0: both orders belong to one account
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

// Funds that the account has sent to its wallet on another cluster.
struct StoredTransfer {
  std::uint64_t number = 0;  // sequence number among the transfers to that cluster
  AssetId asset;
  std::int64_t amount = 0;
  std::int64_t time_ns = 0;  // when the transfer was sent
  // SENT: in flight. FINISHED: the other wallet was credited. RETURNED: the transfer was rejected.
  sbe::TransferState::Value state = sbe::TransferState::NONE;
  std::uint16_t timeline_tag = 0;  // with `number`, unique after a loss of log entries; 0: no loss

  friend bool operator==(const StoredTransfer&, const StoredTransfer&) = default;
};

// The indexes of a perpetual contract's orders. A forced order is also listed under kPlain.
enum class ContractOrders : std::uint8_t { kPlain = 1, kWithTrigger = 2, kForced = 3 };

enum class IncomeKind : std::uint8_t { kTransfer = 1, kProfit, kFunding, kFee, kInsurance };

// One change of an account's futures balance.
struct StoredIncome {
  SymbolId symbol;  // none: a transfer
  IncomeKind kind = IncomeKind::kTransfer;
  std::uint64_t id = 0;     // identifies the row among the account's income; below 2^53
  std::int64_t amount = 0;  // in 1e-8; negative: the account paid
  TradeId trade_id;         // none: not caused by a trade or a closing
  std::int64_t time_ns = 0;

  friend bool operator==(const StoredIncome&, const StoredIncome&) = default;
};

enum class ClosingKind : std::uint8_t { kTakeover = 1, kDeleveraging, kDelisting };

// Lots of a position that were force-closed without an order; see closings.h.
struct StoredClosing {
  SymbolId symbol;
  sbe::HoldingSide::Value holding_side = sbe::HoldingSide::BOTH;
  std::int64_t quantity = 0;  // negative: the position was short
  std::int64_t notional = 0;  // in 1e-8
  std::int64_t time_ns = 0;
  std::int64_t profit = 0;  // realised PnL, in 1e-8
  std::uint64_t id = 0;
  ClosingKind kind = ClosingKind::kTakeover;
  std::uint64_t trade_id = 0;  // 0: from before rules 9, so the trade uses `id` too

  friend bool operator==(const StoredClosing&, const StoredClosing&) = default;
};

// A change of the price or quantity of an order in a perpetual contract.
struct StoredModification {
  std::uint64_t execution_id = 0;
  std::uint32_t count = 0;  // 1: the order's first modification
  std::int64_t old_price = 0;
  std::int64_t new_price = 0;
  std::int64_t old_quantity = 0;
  std::int64_t new_quantity = 0;
  std::int64_t time_ns = 0;

  friend bool operator==(const StoredModification&, const StoredModification&) = default;
};

enum class MarginDirection : std::uint8_t { kAdded = 1, kRemoved };

// Margin that the account moved between its wallet and an isolated position.
struct StoredMarginChange {
  sbe::HoldingSide::Value holding_side = sbe::HoldingSide::BOTH;
  std::int64_t amount = 0;  // in 1e-8; negative: removed from the position
  std::int64_t time_ns = 0;

  friend bool operator==(const StoredMarginChange&, const StoredMarginChange&) = default;
};

// A perpetual contract's open interest at the end of a period.
struct StoredOpenInterest {
  std::int64_t time_ns = 0;   // the end of the period
  std::int64_t quantity = 0;  // lots of all long positions
  std::int64_t mark = 0;      // in 1e-8

  friend bool operator==(const StoredOpenInterest&, const StoredOpenInterest&) = default;
};

// One funding event of a perpetual contract. Rate and mark price are in 1e-8.
struct StoredFunding {
  std::int64_t time_ns = 0;
  std::int64_t rate = 0;
  std::int64_t mark = 0;

  friend bool operator==(const StoredFunding&, const StoredFunding&) = default;
};

struct ContractFunding {
  SymbolId symbol;
  StoredFunding funding;

  friend bool operator==(const ContractFunding&, const ContractFunding&) = default;
};

// The prices from which candles are built. All series but kTrades belong to perpetual contracts,
// are in 1e-8, and have neither volumes nor one-second candles.
enum class PriceSeries : std::uint8_t { kTrades, kMark, kIndex, kPremium };

// A row's id, and its number among the rows that share the id.
using RowPlace = std::pair<std::uint64_t, std::uint32_t>;

// The max rows that one query steps over, because history's writes and other queries must wait.
inline constexpr std::size_t kRowsPerStep = 2'000;

// The inclusive bounds of a query. With a lower bound the query returns the oldest `limit` rows
// from there on, otherwise the newest `limit` rows. Results are always in ascending order.
struct HistoryRange {
  std::optional<std::uint64_t> from_id;
  std::optional<std::int64_t> start_ns;
  std::optional<std::int64_t> end_ns;
  std::size_t limit = 500;
  // Rows to pass over first, at the end where the query starts. Only for Incomes, and for OrdersIn
  // of conditional orders.
  std::size_t skip = 0;
  // The row at which the query starts, once SkipIncomes or SkipConditionalOrders has moved it.
  std::optional<RowPlace> resume_at = std::nullopt;

  [[nodiscard]] bool HasLowerBound() const { return from_id || start_ns; }
};

// The open orders that one endpoint lists. kLists selects the spot orders that belong to a list.
enum class OpenSelection : std::uint8_t { kSpot, kLists, kContract, kConditional };

struct OpenQuery {
  AccountId account;
  OpenSelection selection = OpenSelection::kSpot;
  std::optional<SymbolId> symbol = std::nullopt;  // empty: all symbols; must be empty for kLists

  [[nodiscard]] bool Selects(const StoredOrder& order) const {
    using enum OpenSelection;
    if (order.attributes.in_contract != 0) {
      return selection == (order.HasTrigger() ? kConditional : kContract);
    }
    return selection == kSpot || (selection == kLists && order.attributes.list_id != 0);
  }
};

// A piece of the result of an OpenQuery: lists for kLists, otherwise orders. It may be empty.
struct OpenPiece {
  std::vector<StoredOrder> orders = {};     // by symbol and order id
  std::vector<StoredOrderList> lists = {};  // by id
  std::size_t max_remaining = 0;            // rows in later pieces; 0 only in the last piece
  Status status = {};                       // as HistoryView::status; an error ends the result
};

class BooksView;

class HistoryView {
 public:
  virtual ~HistoryView() = default;

  // Why the results so far may be incomplete. kUnavailable: the requested log position has not been
  // reached. kIoError, kCorruption, kUnimplemented: a row is unreadable. Check after the last call.
  [[nodiscard]] virtual Status status() const = 0;

  [[nodiscard]] virtual const BooksView& books() const = 0;

  // Also finds the order of a closing.
  [[nodiscard]] virtual std::optional<StoredOrder> Order(AccountId account, SymbolId symbol,
                                                         OrderId order_id) const = 0;
  // The newest order with this client order id, open or not.
  [[nodiscard]] virtual std::optional<StoredOrder> OrderByClientId(
      AccountId account, SymbolId symbol, std::string_view client_order_id) const = 0;
  // Also finds an order whose client order id a replace or an amend has since changed.
  [[nodiscard]] virtual std::optional<StoredOrder> OrderOnceNamed(
      AccountId account, SymbolId symbol, std::string_view client_order_id) const {
    return OrderByClientId(account, symbol, client_order_id);
  }
  // Sorted by order id. The time bounds apply to the creation time.
  [[nodiscard]] virtual std::vector<StoredOrder> Orders(AccountId account, SymbolId symbol,
                                                        const HistoryRange& range) const = 0;
  // Sorted by symbol and order id. Covers all symbols if `symbol` is empty.
  [[nodiscard]] virtual std::vector<StoredOrder> OpenOrders(
      AccountId account, std::optional<SymbolId> symbol) const = 0;
  // Sorted by trade id, and limited to `order_id` if given. A self-trade has two rows.
  [[nodiscard]] virtual std::vector<StoredFill> Fills(AccountId account, SymbolId symbol,
                                                      std::optional<OrderId> order_id,
                                                      const HistoryRange& range) const = 0;
  [[nodiscard]] virtual std::optional<StoredOrderList> OrderList(AccountId account,
                                                                 std::uint64_t list_id) const = 0;
  // The newest order list with this client id, open or not.
  [[nodiscard]] virtual std::optional<StoredOrderList> OrderListByClientId(
      AccountId account, std::string_view client_id) const = 0;
  // Sorted by id. The time bounds apply to the creation time.
  [[nodiscard]] virtual std::vector<StoredOrderList> OrderLists(
      AccountId account, const HistoryRange& range) const = 0;
  [[nodiscard]] virtual std::vector<StoredOrderList> OpenOrderLists(AccountId account) const = 0;
  // One or two rows per match, by match id. Without `order_id`, reads the match `range.from_id`.
  [[nodiscard]] virtual std::vector<StoredPrevention> Preventions(
      AccountId account, SymbolId symbol, std::optional<OrderId> order_id,
      const HistoryRange& range) const = 0;
  // Sorted by execution id.
  [[nodiscard]] virtual std::vector<StoredAmendment> Amendments(
      AccountId account, SymbolId symbol, OrderId order_id, const HistoryRange& range) const = 0;
  // The orders that one command in the log changed, sorted by order id. Stored for amends,
  // replacements, cancelReplaces and mass cancels.
  [[nodiscard]] virtual std::vector<StoredChange> Changes(AccountId account, SymbolId symbol,
                                                          std::int64_t log_position,
                                                          std::uint16_t command_index) const = 0;
  // Transfers to one other cluster, sorted by number.
  [[nodiscard]] virtual std::vector<StoredTransfer> Transfers(AccountId account,
                                                              std::string_view cluster,
                                                              const HistoryRange& range) const = 0;
  [[nodiscard]] virtual std::vector<StoredTrade> Trades(SymbolId symbol,
                                                        const HistoryRange& range) const = 0;
  [[nodiscard]] virtual std::vector<StoredAggregateTrade> AggregateTrades(
      SymbolId symbol, const HistoryRange& range) const = 0;
  // Sorted by time; ignores from_id. Intervals without trades, between trades or after the last
  // trade up to `now_ns`, appear with the previous close and no volume.
  [[nodiscard]] virtual std::vector<Candle> Candles(SymbolId symbol, CandleInterval interval,
                                                    const HistoryRange& range,
                                                    std::int64_t now_ns) const = 0;

  // ---- perpetual contracts ----

  // Returns `contracts`, but may leave out those on which the account has no order and no closing.
  [[nodiscard]] virtual std::vector<SymbolId> UsedContracts(AccountId /*account*/,
                                                            std::vector<SymbolId> contracts) const {
    return contracts;
  }
  // Like Candles.
  [[nodiscard]] virtual std::vector<Candle> CandlesOf(PriceSeries series, SymbolId symbol,
                                                      CandleInterval interval,
                                                      const HistoryRange& range,
                                                      std::int64_t now_ns) const = 0;
  // Like Orders. kPlain includes the orders of closings, each before the other orders of its time.
  [[nodiscard]] virtual std::vector<StoredOrder> OrdersIn(ContractOrders list, AccountId account,
                                                          SymbolId symbol,
                                                          const HistoryRange& range) const = 0;
  // Like Fills, with the fills of closings, each before the other fills of its time. A page with a
  // lower bound exceeds the limit by one row rather than split a self-trade, whose rows share an id.
  [[nodiscard]] virtual std::vector<StoredFill> ContractFills(AccountId account, SymbolId symbol,
                                                              std::optional<OrderId> order_id,
                                                              const HistoryRange& range) const = 0;
  // Sorted by execution id.
  [[nodiscard]] virtual std::vector<StoredModification> Modifications(
      AccountId account, SymbolId symbol, OrderId order_id, const HistoryRange& range) const = 0;

  // The rest are sorted by time, and ignore from_id. An empty filter selects all rows.
  [[nodiscard]] virtual std::vector<StoredClosing> Closings(AccountId account, SymbolId symbol,
                                                            std::optional<ClosingKind> kind,
                                                            const HistoryRange& range) const = 0;
  // Rows of equal time keep the order in which they were booked.
  [[nodiscard]] virtual std::vector<StoredIncome> Incomes(AccountId account,
                                                          std::optional<SymbolId> symbol,
                                                          std::optional<IncomeKind> kind,
                                                          const HistoryRange& range) const = 0;
  [[nodiscard]] virtual std::vector<StoredMarginChange> MarginChanges(
      AccountId account, SymbolId symbol, MarginDirection direction,
      const HistoryRange& range) const = 0;
  [[nodiscard]] virtual std::vector<StoredFunding> Fundings(SymbolId symbol,
                                                            const HistoryRange& range) const = 0;
  // The fundings of all contracts, sorted by time and symbol. A view without contracts has none.
  [[nodiscard]] virtual std::vector<ContractFunding> AllFundings(
      const HistoryRange& /*range*/) const {
    return {};
  }
  // One row for each period that has ended by `now_ns` and in which the contract had a mark price.
  // `period` is between 5 minutes and a day.
  [[nodiscard]] virtual std::vector<StoredOpenInterest> OpenInterests(
      SymbolId symbol, CandleInterval period, const HistoryRange& range,
      std::int64_t now_ns) const = 0;

  // These two skip to a distant page in steps, one per query. Each call lowers `range.skip` by
  // kRowsPerStep, and `range` still selects the same page. They return false, and change nothing,
  // once the page is near enough to read.
  [[nodiscard]] virtual bool SkipIncomes(AccountId /*account*/, std::optional<SymbolId> /*symbol*/,
                                         std::optional<IncomeKind> /*kind*/,
                                         HistoryRange& /*range*/) const {
    return false;
  }
  [[nodiscard]] virtual bool SkipConditionalOrders(AccountId /*account*/, SymbolId /*symbol*/,
                                                   HistoryRange& /*range*/) const {
    return false;
  }
};

class History {
 public:
  virtual ~History() = default;
  virtual void Ask(std::int64_t log_position, std::function<void(const HistoryView&)> query) = 0;

  // Reads an account's open orders, of which there may be millions. Other queries run between the
  // pieces, but all pieces show one state. This default returns a single piece.
  virtual void ReadOpen(std::int64_t log_position, const OpenQuery& query,
                        std::function<void(OpenPiece)> on_piece) {
    Ask(log_position, [query, on_piece = std::move(on_piece)](const HistoryView& view) {
      OpenPiece piece;
      if (query.selection == OpenSelection::kLists) {
        piece.lists = view.OpenOrderLists(query.account);
      } else {
        piece.orders = view.OpenOrders(query.account, query.symbol);
        std::erase_if(piece.orders,
                      [&](const StoredOrder& order) { return !query.Selects(order); });
      }
      piece.status = view.status();
      on_piece(std::move(piece));
    });
  }
};

}  // namespace lockstep
