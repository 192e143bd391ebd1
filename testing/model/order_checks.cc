// docs/reference/matching.md §4.
#include <algorithm>
#include <cstddef>
#include <cstdint>
#include <string>
#include <vector>

#include "base/limits.h"
#include "protocol/symbol_limits.h"
#include "testing/model/arithmetic.h"
#include "testing/model/model_engine.h"
#include "testing/model/state.h"

namespace lockstep::model {

using enum sbe::RejectReason::Value;

namespace {

constexpr Reason kPass = sbe::RejectReason::NONE;

bool TypeTakes(OrderType type, TimeInForce time_in_force) {
  switch (type) {
    case sbe::OrderType::LIMIT:
      return time_in_force == sbe::TimeInForce::GTC || time_in_force == sbe::TimeInForce::IOC ||
             time_in_force == sbe::TimeInForce::FOK;
    case sbe::OrderType::MARKET:
      return time_in_force == sbe::TimeInForce::IOC;
    default:
      return time_in_force == sbe::TimeInForce::GTC;
  }
}

// Steps 5 to 9.
Reason CheckEnums(const Symbol& symbol, const OrderRequest& request, StpMode highest_mode) {
  if (request.side != sbe::Side::BUY && request.side != sbe::Side::SELL) {
    return INVALID_SIDE;
  }
  if (request.type != sbe::OrderType::LIMIT && request.type != sbe::OrderType::MARKET &&
      request.type != sbe::OrderType::LIMIT_MAKER) {
    return INVALID_ORDER_TYPE;
  }
  if (!TypeTakes(request.type, request.time_in_force)) {
    return INVALID_TIME_IN_FORCE;
  }
  if (request.stp > highest_mode) {
    return INVALID_SELF_TRADE_PREVENTION;
  }
  if (symbol.status == sbe::TradingStatus::POST_ONLY &&
      request.type != sbe::OrderType::LIMIT_MAKER) {
    return POST_ONLY_MARKET;
  }
  if (symbol.IsCollecting() && request.time_in_force != sbe::TimeInForce::GTC) {
    return NOT_IN_THIS_PHASE;
  }
  return kPass;
}

// Steps 10 to 12.
Reason CheckForm(const OrderRequest& request) {
  const bool market = request.type == sbe::OrderType::MARKET;
  if (!IsClientOrderId(request.client_order_id)) {
    return INVALID_CLIENT_ORDER_ID;
  }
  if (market ? request.price != 0 : request.price <= 0) {
    return INVALID_PRICE;
  }
  const bool one_is_given = market ? (request.quantity > 0 && request.quote_quantity == 0) ||
                                         (request.quantity == 0 && request.quote_quantity > 0)
                                   : request.quantity > 0 && request.quote_quantity == 0;
  if (!one_is_given || request.quantity > limits::kMaxAmount ||
      request.quote_quantity > limits::kMaxAmount) {
    return INVALID_QUANTITY;
  }
  return kPass;
}

Order AsOrder(const OrderRequest& request, std::uint64_t account) {
  Order order;
  static_cast<OrderRequest&>(order) = request;
  order.account = account;
  order.leaves = request.quantity;
  order.budget = request.quote_quantity;
  return order;
}

}  // namespace

bool IsClientOrderId(const std::string& text) {
  return text.size() <= limits::kMaxClientOrderIdBytes &&
         std::all_of(text.begin(), text.end(), [](char c) {
           return (c >= 'A' && c <= 'Z') || (c >= 'a' && c <= 'z') || (c >= '0' && c <= '9') ||
                  c == '-' || c == '_' || c == '.' || c == ':' || c == '/';
         });
}

Reason ModelEngine::CheckSteps1To21(OrderRequest& request) {
  const auto account = accounts_.find(context_.account);
  if (account == accounts_.end()) {
    return UNKNOWN_ACCOUNT;
  }
  if (account->second.status != sbe::AccountStatus::ACTIVE) {
    return ACCOUNT_DISABLED;
  }
  const Symbol* symbol = FindSymbol(request.symbol);
  if (symbol == nullptr) {
    return UNKNOWN_SYMBOL;
  }
  if (symbol->is_contract) {
    return INVALID_ORDER_TYPE;  // only NewOrder can place a contract order
  }
  if (request.expires_s != 0 || request.post_only || request.price_protect ||
      request.ends_with_position) {
    return INVALID_ORDER_TYPE;
  }
  if (!symbol->IsOpenForOrders()) {
    return MARKET_CLOSED;
  }
  return CheckSteps5To21(*symbol, request, false);
}

// §15.
Reason ModelEngine::CheckDisplay(const Symbol& symbol, const OrderRequest& request) const {
  const bool may_hide = request.type == sbe::OrderType::LIMIT ||
                        request.type == sbe::OrderType::LIMIT_MAKER || request.HasTriggeredLimit();
  if (!may_hide || request.time_in_force != sbe::TimeInForce::GTC) {
    return INVALID_TIME_IN_FORCE;
  }
  if (request.display < 0 || request.display > request.quantity) {
    return INVALID_DISPLAY_QUANTITY;
  }
  if (const Reason reason = CheckQuantityFilters(symbol, request.display); reason != kPass) {
    return reason;
  }
  const bool is_whole = request.quantity % request.display == 0;
  return request.quantity / request.display + (is_whole ? 0 : 1) > 100 ? TOO_MANY_PARTS : kPass;
}

Reason ModelEngine::CheckSteps5To21(const Symbol& symbol, OrderRequest& request,
                                    bool pending) const {
  const Reason reason = CheckVisible(symbol, request, pending);
  if (rules_ >= 8 && !symbol.is_contract && request.HasTrigger() && !request.HasTriggeredLimit()) {
    request.time_in_force = sbe::TimeInForce::IOC;
  }
  return reason == kPass && request.display != 0 ? CheckDisplay(symbol, request) : reason;
}

Reason ModelEngine::CheckVisible(const Symbol& symbol, OrderRequest& request, bool pending) const {
  return request.peg != 0 ? CheckPegged(symbol, request, pending)
                          : CheckPlain(symbol, request, pending);
}

Reason ModelEngine::CheckPlain(const Symbol& symbol, OrderRequest& request, bool pending) const {
  if (request.HasTrigger() && request.type <= sbe::OrderType::TAKE_PROFIT_LIMIT && rules_ >= 3) {
    return CheckConditional(symbol, request, pending);
  }
  if (const Reason reason = CheckEnums(symbol, request, HighestMode()); reason != kPass) {
    return reason;
  }
  if (const Reason reason = CheckForm(request); reason != kPass) {
    return reason;
  }
  const bool market = request.type == sbe::OrderType::MARKET;
  if (!market) {
    if (const Reason reason = CheckPriceFilters(symbol, request.price); reason != kPass) {
      return reason;
    }
  }
  if (request.quote_quantity == 0) {
    if (const Reason reason = CheckQuantityFilters(symbol, request.quantity); reason != kPass) {
      return reason;
    }
  }
  if (const Reason reason = CheckNotional(symbol, request); reason != kPass) {
    return reason;
  }
  if (rules_ >= 8 && request.quote_quantity > 0 && symbol.filters.max_quantity > 0 &&
      WouldExecute(symbol, AsOrder(request, context_.account), true).quantity >
          symbol.filters.max_quantity) {
    return QUANTITY_TOO_LARGE;
  }
  return market || pending ? kPass
                           : CheckBand(symbol, request.side == sbe::Side::BUY, request.price,
                                       symbol.last_trade_price);
}

// Steps 13 to 15.
Reason ModelEngine::CheckPriceFilters(const Symbol& symbol, std::int64_t price) const {
  const Filters& filters = symbol.filters;
  if (filters.min_price != 0 && price < filters.min_price) {
    return PRICE_TOO_LOW;
  }
  if (filters.max_price != 0 && price > filters.max_price) {
    return PRICE_TOO_HIGH;
  }
  if (filters.tick_multiple != 0 && price % filters.tick_multiple != 0) {
    return PRICE_NOT_ON_TICK;
  }
  return kPass;
}

// Steps 16 to 18.
Reason ModelEngine::CheckQuantityFilters(const Symbol& symbol, std::int64_t quantity) const {
  const Filters& filters = symbol.filters;
  if (filters.min_quantity != 0 && quantity < filters.min_quantity) {
    return QUANTITY_TOO_SMALL;
  }
  if (filters.max_quantity != 0 && quantity > filters.max_quantity) {
    return QUANTITY_TOO_LARGE;
  }
  if (filters.lot_multiple != 0 && quantity % filters.lot_multiple != 0) {
    return QUANTITY_NOT_ON_LOT;
  }
  return kPass;
}

// Steps 19 and 20.
Reason ModelEngine::CheckNotional(const Symbol& symbol, const OrderRequest& request) const {
  const Filters& filters = symbol.filters;
  const bool market = request.type == sbe::OrderType::MARKET && request.price == 0;
  Wide notional = request.quote_quantity;
  if (request.quote_quantity == 0) {
    const std::int64_t price = market ? symbol.last_trade_price : request.price;
    if (market && price == 0) {
      return kPass;
    }
    notional = symbol.notional.Floor(price, request.quantity);
  }
  if (filters.min_notional != 0 && notional < filters.min_notional) {
    return NOTIONAL_TOO_SMALL;
  }
  if (filters.max_notional != 0 && notional > filters.max_notional) {
    return NOTIONAL_TOO_LARGE;
  }
  if (!market) {
    const Wide lock =
        request.side != sbe::Side::BUY ? Multiply(request.quantity, symbol.base_units_per_lot)
        : RoundsOnce(symbol) ? symbol.notional.Ceil(request.price, request.quantity)
                             : Multiply(request.quantity, symbol.notional.Ceil(request.price, 1));
    if (lock > limits::kMaxAmount ||
        symbol.notional.Ceil(request.price, request.quantity) > limits::kMaxAmount) {
      return NOTIONAL_TOO_LARGE;
    }
  }
  return kPass;
}

// Step 21.
Reason ModelEngine::CheckBand(const Symbol& symbol, bool buy, std::int64_t price,
                              std::int64_t last_price) const {
  const Filters& filters = symbol.filters;
  const Wide last = last_price;
  if (last == 0) {
    return kPass;
  }
  const Wide down_ppm = buy ? filters.bid_down_ppm : filters.ask_down_ppm;
  const Wide up_ppm = buy ? filters.bid_up_ppm : filters.ask_up_ppm;
  const Wide price_ppm = Wide{price} * limits::kPpm;
  if ((down_ppm != 0 && price_ppm < last * down_ppm) ||
      (up_ppm != 0 && price_ppm > last * up_ppm)) {
    return PRICE_OUTSIDE_BAND;
  }
  return kPass;
}

Reason ModelEngine::CheckLimits(const Symbol& symbol, const std::vector<OrderRequest>& requests,
                                std::uint64_t without) {
  const SymbolLimits& limits = symbol.filters.limits;
  std::size_t triggers = 0;
  std::size_t icebergs = 0;
  Wide buy_lots = 0;
  for (const auto& [id, order] : symbol.orders) {
    if (order.account == context_.account && id != without) {
      triggers += order.HasTrigger() ? 1U : 0U;
      icebergs += order.display != 0 ? 1U : 0U;
      buy_lots += order.IsBuy() ? order.leaves : 0;
    }
  }
  const auto lists = std::ranges::count_if(
      symbol.lists, [&](const auto& entry) { return entry.second.account == context_.account; });
  bool adds_trigger = false;
  bool adds_iceberg = false;
  bool buys = false;
  for (const OrderRequest& request : requests) {
    const Order order = AsOrder(request, context_.account);
    adds_trigger = adds_trigger || order.HasTrigger();
    triggers += order.HasTrigger() ? 1U : 0U;
    adds_iceberg = adds_iceberg || order.display != 0;
    icebergs += order.display != 0 ? 1U : 0U;
    if (order.IsBuy()) {
      const Wide lots =
          order.HasBudget() ? WouldExecute(symbol, order, true).quantity : order.quantity;
      buys = buys || lots != 0;
      buy_lots += lots;
    }
  }
  if (limits.max_trigger_orders != 0 && adds_trigger && triggers > limits.max_trigger_orders) {
    return TOO_MANY_TRIGGER_ORDERS;
  }
  if (limits.max_icebergs != 0 && adds_iceberg && icebergs > limits.max_icebergs) {
    return TOO_MANY_ICEBERGS;
  }
  if (limits.max_order_lists != 0 && requests.size() > 1 && lists >= limits.max_order_lists) {
    return TOO_MANY_ORDER_LISTS;
  }
  return buys ? CheckPosition(symbol, buy_lots) : kPass;
}

Reason ModelEngine::CheckPosition(const Symbol& symbol, Wide buy_lots) {
  const Balance& held = BalanceOf(context_.account, symbol.base_asset);
  const Wide limit = symbol.filters.limits.max_position;
  return limit != 0 && held.free + held.locked + buy_lots * symbol.base_units_per_lot >
                           limit * symbol.base_units_per_lot
             ? POSITION_TOO_LARGE
             : kPass;
}

Reason ModelEngine::CheckStep22(const Symbol& symbol, const OrderRequest& request,
                                std::uint64_t without) {
  if (const Reason reason = CheckLimits(symbol, {request}, without); reason != kPass) {
    return reason;
  }
  const std::size_t open_orders =
      OpenOrders(symbol, context_.account) - (symbol.orders.contains(without) ? 1 : 0);
  const std::uint32_t limit = symbol.filters.max_open_orders;
  const bool may_stay = request.HasTrigger() || AsOrder(request, 0).MayRest();
  return limit != 0 && may_stay && open_orders >= limit ? TOO_MANY_OPEN_ORDERS : kPass;
}

Reason ModelEngine::CheckSteps23To26(Symbol& symbol, const OrderRequest& request) {
  if (const Reason reason = CheckSteps23To24(symbol, request); reason != kPass) {
    return reason;
  }
  if (FreeFor(symbol, request) < FundsFor(symbol, request)) {
    return INSUFFICIENT_BALANCE;
  }
  if (const Reason reason = CheckRoomAtPrice(symbol, request); reason != kPass) {
    return reason;
  }
  return CheckStep26(symbol, rules_ < 9 || AsOrder(request, 0).MayRest() || request.HasTrigger());
}

Reason ModelEngine::CheckRoomAtPrice(const Symbol& symbol, const OrderRequest& request) const {
  return !request.HasTrigger() && IsLevelFull(symbol, AsOrder(request, 0)) ? QUANTITY_TOO_LARGE
                                                                           : kPass;
}

Reason ModelEngine::CheckSteps23To24(const Symbol& symbol, const OrderRequest& request) const {
  if (FindByClientId(symbol, context_.account, request.client_order_id) != nullptr) {
    return DUPLICATE_CLIENT_ORDER_ID;
  }
  const bool takes = request.type == sbe::OrderType::LIMIT_MAKER &&
                     symbol.Crosses(request.side == sbe::Side::BUY, request.price);
  return takes ? WOULD_TAKE_LIQUIDITY : kPass;
}

std::size_t ModelEngine::AllOpenOrders() const {
  std::size_t count = 0;
  for (const auto& [id, symbol] : symbols_) {
    count += symbol.orders.size();
  }
  return count;
}

Reason ModelEngine::CheckStep26(const Symbol& symbol, bool needs_slot) const {
  const bool new_pair = !account_symbols_.contains({context_.account, symbol.id});
  const bool counters_end =
      std::max({symbol.last_order_id, symbol.last_trade_id, symbol.last_aggregate_trade_id,
                symbol.last_execution_id, symbol.sequence}) >= limits::kMaxClientVisibleId;
  if ((needs_slot && !HasRoomForOrders(1)) || counters_end ||
      (new_pair && account_symbols_.size() >= limits_.max_account_symbols)) {
    return EXCHANGE_FULL;
  }
  return kPass;
}

// Step 25.
Wide ModelEngine::FundsFor(const Symbol& symbol, const OrderRequest& request) {
  Order order = AsOrder(request, context_.account);
  order.rounds_once = RoundsOnce(symbol);
  if (!order.IsBuy()) {
    const Wide lots = order.HasBudget() ? WouldExecute(symbol, order).quantity : order.quantity;
    return Multiply(lots, symbol.base_units_per_lot);
  }
  if (order.HasBudget()) {
    return order.quote_quantity;
  }
  return order.IsMarket() ? WouldExecute(symbol, order).cost
                          : LockFor(symbol, order, order.quantity);
}

Wide ModelEngine::FreeFor(const Symbol& symbol, const OrderRequest& request) {
  const bool buy = request.side == sbe::Side::BUY;
  return BalanceOf(context_.account, buy ? symbol.quote_asset : symbol.base_asset).free;
}

// §11: orders that may pull funds from other clusters.
Wide ModelEngine::FreedByCancel(Symbol& symbol, const Order& cancelled, Side side) const {
  const OrderList* const list = ListOf(symbol, cancelled);
  const std::uint64_t end = list == nullptr ? cancelled.id + 1 : list->End();
  Wide freed = 0;
  for (std::uint64_t id = list == nullptr ? cancelled.id : list->first_order; id < end; ++id) {
    const auto found = symbol.orders.find(id);
    if (found != symbol.orders.end() && found->second.side == side) {
      const Order& order = found->second;
      freed += order.has_lock ? LockFor(symbol, order, order.leaves) : 0;
      freed += list != nullptr && id + 1 == end ? list->locked : 0;
    }
  }
  return freed;
}

void ModelEngine::ReportMissingFunds(const Symbol& symbol, const OrderRequest& request,
                                     Wide freed) {
  ReportShortfall(symbol, request.side,
                  FundsFor(symbol, request) - FreeFor(symbol, request) - freed);
}

void ModelEngine::ReportShortfall(const Symbol& symbol, Side side, Wide missing,
                                  std::uint64_t order_id) {
  if (missing > limits::kMaxAmount) {
    return Reject(INSUFFICIENT_BALANCE, order_id);
  }
  const bool buy = side == sbe::Side::BUY;
  events_.FundsMissing(AddressOf(context_.account, 0), buy ? symbol.quote_asset : symbol.base_asset,
                       static_cast<std::int64_t>(missing));
  sessions_.last_shortfall_ns = rules_ >= 9 ? now_ns_ : INT64_MIN;
  Reject(FUNDS_MISSING, order_id);
}

std::size_t ModelEngine::OpenOrders(const Symbol& symbol, std::uint64_t account) const {
  return static_cast<std::size_t>(
      std::count_if(symbol.orders.begin(), symbol.orders.end(),
                    [&](const auto& entry) { return entry.second.account == account; }));
}

const Order* ModelEngine::FindByClientId(const Symbol& symbol, std::uint64_t account,
                                         const std::string& client_order_id) const {
  for (const auto& [id, order] : symbol.orders) {
    if (!client_order_id.empty() && order.account == account &&
        order.client_order_id == client_order_id) {
      return &order;
    }
  }
  return nullptr;
}

}  // namespace lockstep::model
