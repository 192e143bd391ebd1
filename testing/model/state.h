// The state of docs/reference/matching.md §1 in simple containers.
#pragma once

#include <algorithm>
#include <cstdint>
#include <list>
#include <map>
#include <optional>
#include <set>
#include <string>
#include <utility>
#include <vector>

#include "lockstep_sbe/AccountStatus.h"
#include "lockstep_sbe/HoldingSide.h"
#include "lockstep_sbe/OrderStatus.h"
#include "lockstep_sbe/OrderType.h"
#include "lockstep_sbe/RejectReason.h"
#include "lockstep_sbe/SelfTradePrevention.h"
#include "lockstep_sbe/Side.h"
#include "lockstep_sbe/TimeInForce.h"
#include "lockstep_sbe/TradingStatus.h"
#include "protocol/order_attributes.h"
#include "protocol/symbol_limits.h"
#include "testing/model/arithmetic.h"
#include "testing/model/session_state.h"

namespace lockstep::model {

using Side = sbe::Side::Value;
using OrderType = sbe::OrderType::Value;
using TimeInForce = sbe::TimeInForce::Value;
using StpMode = sbe::SelfTradePrevention::Value;
using OrderStatus = sbe::OrderStatus::Value;
using TradingStatus = sbe::TradingStatus::Value;
using AccountStatus = sbe::AccountStatus::Value;
using Reason = sbe::RejectReason::Value;

struct Asset {
  std::string name;
  int scale = 0;
  Wide fee_account = 0;
  Wide deposits_less_withdrawals = 0;
  std::vector<std::string> former_names{};  // oldest first

  [[nodiscard]] bool IsKnownAs(const std::string& other) const {
    return name == other || std::ranges::count(former_names, other) != 0;
  }
};

struct Filters {
  std::int64_t min_price = 0;
  std::int64_t max_price = 0;
  std::int64_t tick_multiple = 0;
  std::int64_t min_quantity = 0;
  std::int64_t max_quantity = 0;
  std::int64_t lot_multiple = 0;
  std::int64_t min_notional = 0;
  std::int64_t max_notional = 0;
  std::uint32_t bid_up_ppm = 0;
  std::uint32_t bid_down_ppm = 0;
  std::uint32_t ask_up_ppm = 0;
  std::uint32_t ask_down_ppm = 0;
  std::uint32_t max_open_orders = 0;
  std::uint32_t price_range_ppm = 0;
  SymbolLimits limits{};
};

// The order in a NewOrder or in the second half of a CancelReplace. The enums may have any value.
struct OrderRequest {
  std::uint32_t symbol = 0;
  Side side = sbe::Side::NONE;
  OrderType type = sbe::OrderType::NONE;
  TimeInForce time_in_force = sbe::TimeInForce::NONE;
  StpMode stp = sbe::SelfTradePrevention::NONE;
  std::int64_t price = 0;
  std::int64_t quantity = 0;
  std::int64_t quote_quantity = 0;
  std::int64_t trigger = 0;  // §13
  std::uint32_t delta = 0;   // in basis points
  std::int64_t display = 0;  // §15; 0: fully visible
  std::uint8_t peg = 0;      // §18
  std::int64_t named = 0;    // a pegged order's limit price, as submitted
  StrategyLabels strategy = {};
  std::string client_order_id;
  // docs/reference/futures-rules.md §3.
  bool in_contract = false;
  sbe::HoldingSide::Value position_side = sbe::HoldingSide::BOTH;
  bool reduce_only = false;
  bool on_mark = false;
  bool post_only = false;
  bool price_protect = false;
  bool ends_with_position = false;
  std::int64_t expires_s = 0;

  [[nodiscard]] bool IsReducing() const {
    return reduce_only || position_side == (side == sbe::Side::BUY ? sbe::HoldingSide::SHORT
                                                                   : sbe::HoldingSide::LONG);
  }
  [[nodiscard]] bool IsTriggeredByMark(Wide mark, int price_scale) const {
    const Wide at = trigger * PowerOfTen(8 - price_scale);
    return TriggersOnRise() ? mark >= at : mark <= at;
  }
  [[nodiscard]] bool HasTrigger() const { return type > sbe::OrderType::LIMIT_MAKER; }
  // Whether the type is a stop-limit or take-profit-limit.
  [[nodiscard]] bool HasTriggeredLimit() const {
    return type == sbe::OrderType::STOP_LOSS_LIMIT || type == sbe::OrderType::TAKE_PROFIT_LIMIT;
  }
  // Whether the order's execution reports carry order attributes.
  [[nodiscard]] bool IsExtended() const {
    return HasTrigger() || display != 0 || peg != 0 || strategy.IsSet() || in_contract;
  }
  // Whether the client specified the limit price.
  [[nodiscard]] bool HasClientLimit() const {
    return type != sbe::OrderType::STOP_LOSS && type != sbe::OrderType::TAKE_PROFIT &&
           type != sbe::OrderType::MARKET && (peg == 0 || named != 0);
  }
  [[nodiscard]] bool TriggersOnRise() const {
    const bool stop = type == sbe::OrderType::STOP_LOSS || type == sbe::OrderType::STOP_LOSS_LIMIT;
    return stop == (side == sbe::Side::BUY);
  }
};

// kPending: waits for the working order of its list to fill. kReleased: the working order has
// filled. kDeferred: cannot rest, so its activation waits for the end of the auction.
enum class Stage : std::uint8_t { kBook, kUntriggered, kTriggered, kPending, kReleased, kDeferred };

struct Order : OrderRequest {
  std::uint64_t id = 0;
  std::uint64_t account = 0;
  std::int64_t leaves = 0;
  std::int64_t shown = 0;  // visible quantity
  Wide budget = 0;         // unspent part of quote_quantity
  std::int64_t cumulative_quantity = 0;
  std::int64_t cumulative_quote = 0;
  std::int64_t prevented = 0;
  std::int64_t created_ns = 0;
  OrderStatus status = sbe::OrderStatus::NEW;
  Stage stage = Stage::kBook;
  std::int64_t working_ns = 0;   // when the order started working
  std::int64_t extreme = 0;      // the price that a trailing stop follows; 0: not trailing
  std::int64_t trailing_ns = 0;  // when trailing started
  std::uint64_t list = 0;        // order list id; 0: none
  bool has_lock = true;          // false: its order list holds the lock
  bool rounds_once = false;      // §2
  Wide exact_total = 0;          // of the fills since it rounds once: see Notional::Exact
  Placer placer;                 // §21
  // Contracts only.
  bool is_forced = false;
  std::int64_t bound = 0;          // the worst price of a MARKET order; 0: none
  std::uint64_t other_id = 0;      // links a conditional order and the order that it places
  bool has_seen_position = false;  // a stop's position has been open since the stop was placed
  bool is_exit = false;
  std::uint64_t opening_id = 0;  // the order that has claimed this exit
  std::int64_t exit_lots = 0;    // what this exit may close
  struct {
    Wide profit = 0;
    Wide fee = 0;
    Wide funding = 0;  // paid
  } last_match;

  [[nodiscard]] bool IsBuy() const { return side == sbe::Side::BUY; }
  // True without a limit price. A MARKET leg of an order list is given one.
  [[nodiscard]] bool IsMarket() const { return type == sbe::OrderType::MARKET && price == 0; }
  [[nodiscard]] bool HasBudget() const { return IsMarket() && quote_quantity > 0; }
  [[nodiscard]] bool Allows(std::int64_t other_price) const {
    const std::int64_t limit = IsMarket() ? bound : price;
    return limit == 0 || (IsBuy() ? other_price <= limit : other_price >= limit);
  }
  [[nodiscard]] bool MayRest() const {
    return !IsMarket() && time_in_force == sbe::TimeInForce::GTC;
  }
  [[nodiscard]] OrderStatus OpenStatus() const {
    if ((!is_exit && (stage == Stage::kPending || stage == Stage::kReleased)) ||
        (stage == Stage::kDeferred && !HasTrigger())) {
      return sbe::OrderStatus::PENDING_NEW;
    }
    return cumulative_quantity > 0 ? sbe::OrderStatus::PARTIALLY_FILLED : sbe::OrderStatus::NEW;
  }
};

// The result of an auction.
struct Clearing {
  std::int64_t price = 0;
  std::int64_t quantity = 0;
  Wide surplus = 0;  // buy quantity minus sell quantity
};

using Queue = std::list<std::uint64_t>;  // order ids, oldest first

// §14.
struct OrderList {
  std::uint64_t id = 0;
  std::uint64_t account = 0;
  std::string client_id;
  bool has_working = false;
  bool pays = false;  // the legs sell what the working order has bought
  std::uint64_t first_order = 0;
  std::vector<std::string> order_ids;  // client order ids
  std::int64_t created_ns = 0;
  Wide locked = 0;
  bool shares = false;  // the legs share one lock

  [[nodiscard]] std::uint64_t End() const { return first_order + order_ids.size(); }
  [[nodiscard]] bool IsWorking(std::uint64_t order) const {
    return has_working && order == first_order;
  }
};

struct Symbol {
  std::uint32_t id = 0;
  std::uint64_t number = 0;  // in the order of creation
  bool is_contract = false;
  std::string name;
  std::uint32_t base_asset = 0;
  std::uint32_t quote_asset = 0;
  int price_scale = 0;
  int quantity_scale = 0;
  std::int32_t maker_fee_ppm = 0;
  std::int32_t taker_fee_ppm = 0;
  TradingStatus status = sbe::TradingStatus::NONE;
  Filters filters;

  Notional notional;
  Wide base_units_per_lot = 1;

  std::uint64_t last_order_id = 0;
  std::uint64_t last_trade_id = 0;
  std::uint64_t last_aggregate_trade_id = 0;
  std::uint64_t last_execution_id = 0;
  std::uint64_t sequence = 0;
  std::int64_t last_trade_price = 0;

  std::map<std::uint64_t, Order> orders;     // open orders
  std::map<std::int64_t, Queue> bids;        // best: the last
  std::map<std::int64_t, Queue> asks;        // best: the first
  Queue next;                                // orders awaiting activation, oldest first
  std::map<std::uint64_t, OrderList> lists;  // open order lists
  // §16.
  Queue deferred;
  Queue idle_exits;          // attached exits without lots
  std::int64_t ends_ns = 0;  // end of the call phase; 0: no auction to clear
  bool is_extended = false;
  std::int64_t reference = 0;
  std::int64_t delist_ns = 0;  // §7; 0: no delisting

  [[nodiscard]] bool IsOpenForOrders() const {
    return status == sbe::TradingStatus::TRADING || status == sbe::TradingStatus::POST_ONLY ||
           IsCollecting();
  }
  [[nodiscard]] bool IsCollecting() const { return status == sbe::TradingStatus::AUCTION; }

  [[nodiscard]] std::map<std::int64_t, Queue>& Book(bool buy) { return buy ? bids : asks; }

  // Ids of the resting orders on one side, in matching priority.
  [[nodiscard]] std::vector<std::uint64_t> InPriority(bool buy) const {
    std::vector<std::uint64_t> ids;
    if (buy) {
      for (auto level = bids.rbegin(); level != bids.rend(); ++level) {
        ids.insert(ids.end(), level->second.begin(), level->second.end());
      }
    } else {
      for (const auto& [price, queue] : asks) {
        ids.insert(ids.end(), queue.begin(), queue.end());
      }
    }
    return ids;
  }

  // Whether an order with this side and price would cross the book.
  [[nodiscard]] bool Crosses(bool buy, std::int64_t price) const {
    return buy ? !asks.empty() && asks.begin()->first <= price
               : !bids.empty() && bids.rbegin()->first >= price;
  }
};

struct Balance {
  Wide free = 0;
  Wide locked = 0;
};

// §17.
struct Fees {
  std::int32_t maker_ppm = 0;
  std::int32_t taker_ppm = 0;
};

struct FeeTier {
  std::int64_t volume = 0;
  Fees fees;
};

struct Account {
  std::uint64_t number = 0;  // in the order of creation
  AccountStatus status = sbe::AccountStatus::ACTIVE;
  bool is_restricted = false;
  std::uint64_t private_sequence = 0;
  std::map<std::uint32_t, Balance> balances;  // by asset
  std::optional<Fees> own_fees;
  std::optional<Fees> futures_fees;
  std::uint32_t trade_group = 0;
  std::map<std::int64_t, Wide> traded;  // by day
  bool has_volume = false;              // a fill has ever counted toward its volume
  bool has_dated_terms = false;         // an operator has set a term or the status under rules 9

  [[nodiscard]] bool HasProfile() const {
    return own_fees.has_value() || futures_fees.has_value() || trade_group != 0 || has_volume ||
           has_dated_terms;
  }
};

// A transfer to or from another cluster.
struct Transfer {
  std::uint64_t account = 0;
  std::uint32_t asset = 0;
  std::int64_t amount = 0;
  std::int64_t sent_position = 0;
  std::int64_t sent_ns = 0;
  Reason reason = sbe::RejectReason::NONE;  // why the target refused it
};

struct PeerCluster {
  std::string name;
  std::uint64_t last_sent = 0;
  std::uint64_t last_received = 0;
  std::uint64_t settled = 0;
  std::map<std::uint64_t, Transfer> open;      // by number
  std::map<std::uint64_t, Transfer> refused;   // by number
  std::map<std::uint64_t, Transfer> contents;  // of the numbers credited since rules 9
};

// The result of a command, as returned to a repeated request.
struct Outcome {
  Reason reason = sbe::RejectReason::NONE;
  std::uint64_t order_id = 0;
  OrderStatus status = sbe::OrderStatus::NONE;
  std::int64_t cumulative_quantity = 0;
  std::int64_t cumulative_quote = 0;
  Reason cancel_reason = sbe::RejectReason::NONE;  // why a CancelReplace cancelled nothing
};

struct RememberedRequest {
  std::int64_t at_ns = 0;
  std::optional<std::uint64_t> holder;  // charged for its slot; nullopt under rules 0
  std::int64_t log_position = 0;
  std::uint16_t command_index = 0;
  std::uint16_t template_id = 0;
  Outcome outcome;
};

// (account, request id high, request id low)
struct RequestKey {
  std::uint64_t account = 0;
  std::uint64_t high = 0;
  std::uint64_t low = 0;

  friend auto operator<=>(const RequestKey&, const RequestKey&) = default;
};

// (account, request id high)
using SeriesKey = std::pair<std::uint64_t, std::uint64_t>;

// A series of sequenced requests. A request's slot is its number modulo 128; a block has 8 slots.
struct Series {
  std::int64_t used_second = 0;
  std::uint64_t highest = 0;
  std::set<std::uint64_t> executed;                    // request numbers
  std::map<std::uint64_t, RememberedRequest> results;  // by slot
  std::map<std::uint64_t, std::uint64_t> blocks;       // holders, by slot / 8
};

}  // namespace lockstep::model
