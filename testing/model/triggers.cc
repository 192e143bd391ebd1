// docs/reference/matching.md §13.
#include <algorithm>
#include <cstdint>
#include <set>
#include <tuple>
#include <utility>
#include <vector>

#include "base/limits.h"
#include "protocol/order_attributes.h"
#include "testing/model/arithmetic.h"
#include "testing/model/contracts.h"
#include "testing/model/durable_sessions.h"
#include "testing/model/event_writer.h"
#include "testing/model/futures_state.h"
#include "testing/model/model_engine.h"
#include "testing/model/session_state.h"
#include "testing/model/state.h"

namespace lockstep::model {

using enum sbe::RejectReason::Value;

namespace {

constexpr Reason kPass = sbe::RejectReason::NONE;
constexpr int kMaxPerEntry = 64;
constexpr std::uint16_t kNoCommand = 65'535;

// The trigger price of a trailing stop whose best price so far is `extreme`.
std::int64_t TriggerFrom(std::int64_t extreme, const OrderRequest& request) {
  const Wide all = 10'000;
  return static_cast<std::int64_t>(request.side == sbe::Side::SELL
                                       ? extreme * (all - request.delta) / all
                                       : (extreme * (all + request.delta) + all - 1) / all);
}

}  // namespace

std::int64_t LimitOf(const Symbol& symbol, const OrderRequest& request, std::int64_t trigger) {
  const Wide step = std::max<std::int64_t>(symbol.filters.tick_multiple, 1);
  Wide price = 0;
  if (request.side == sbe::Side::BUY) {
    price = Wide{trigger} * 105 / 100 / step * step;
  } else {
    const Wide hundredths = Wide{trigger} * 95;
    price = (hundredths + 100 * step - 1) / (100 * step) * step;
  }
  return static_cast<std::int64_t>(std::min<Wide>(std::max(price, step), INT64_MAX));
}

void PriceReleasedLeg(const Symbol& symbol, OrderRequest& leg, std::int64_t last_price) {
  if (leg.trigger == 0 && !leg.HasClientLimit()) {
    leg.price = LimitOf(symbol, leg, TriggerFrom(last_price, leg));
  }
}

void ModelEngine::ReadAttributes(const OrderAttributes& attributes, OrderRequest& request) const {
  request.trigger = request.HasTrigger() ? attributes.stop_price : 0;
  request.delta = request.HasTrigger() && rules_ >= 4 ? attributes.trailing_delta : 0;
  request.display = rules_ >= 5 ? attributes.display_quantity : 0;
  request.peg = rules_ >= 6 ? attributes.peg : 0;
  request.position_side = static_cast<PositionSide>(attributes.holding_side);
  request.reduce_only = attributes.reduce_only != 0;
  request.on_mark = attributes.on_mark != 0 && request.HasTrigger() &&
                    futures_.contracts.contains(request.symbol);
  if (rules_ >= 8) {
    request.post_only = attributes.post_only != 0;
    request.price_protect = attributes.price_protect != 0;
    request.ends_with_position = attributes.ends_with_position != 0;
    request.expires_s = attributes.expires_s;
    request.strategy = attributes.strategy;
  }
}

bool ModelEngine::IsTriggeredAt(const OrderRequest& order, std::int64_t price) const {
  return order.TriggersOnRise() ? price >= order.trigger : price <= order.trigger;
}

Reason ModelEngine::CheckConditional(const Symbol& symbol, OrderRequest& request,
                                     bool pending) const {
  const bool has_limit = request.HasTriggeredLimit();
  const bool has_client_limit = request.HasClientLimit();
  if (request.side != sbe::Side::BUY && request.side != sbe::Side::SELL) {
    return INVALID_SIDE;
  }
  const bool fits = request.time_in_force == sbe::TimeInForce::GTC ||
                    (has_limit && (request.time_in_force == sbe::TimeInForce::IOC ||
                                   request.time_in_force == sbe::TimeInForce::FOK));
  if (!fits) {
    return INVALID_TIME_IN_FORCE;
  }
  if (request.stp > HighestMode()) {
    return INVALID_SELF_TRADE_PREVENTION;
  }
  if (symbol.status == sbe::TradingStatus::POST_ONLY) {
    return POST_ONLY_MARKET;
  }
  if (!IsClientOrderId(request.client_order_id)) {
    return INVALID_CLIENT_ORDER_ID;
  }
  if (has_client_limit ? request.price <= 0 : request.price != 0) {
    return INVALID_PRICE;
  }
  if (request.quantity <= 0 || request.quantity > limits::kMaxAmount ||
      request.quote_quantity != 0) {
    return INVALID_QUANTITY;
  }
  const bool is_delta_valid = request.delta >= 10 && request.delta <= 2'000;
  if (request.delta == 0 ? request.trigger <= 0 : request.trigger < 0 || !is_delta_valid) {
    return INVALID_TRIGGER;
  }
  if (request.trigger == 0 && symbol.last_trade_price == 0) {
    return NOT_IN_THIS_PHASE;
  }
  const std::int64_t seen = request.trigger == 0 ? symbol.last_trade_price : request.trigger;
  const std::int64_t trigger = request.delta == 0 ? seen : TriggerFrom(seen, request);
  Reason reason = request.trigger == 0 ? kPass : CheckPriceFilters(symbol, request.trigger);
  if (reason == kPass && has_client_limit) {
    reason = CheckPriceFilters(symbol, request.price);
  }
  request.price = has_client_limit ? request.price : LimitOf(symbol, request, trigger);
  if (reason == kPass) {
    reason = CheckQuantityFilters(symbol, request.quantity);
  }
  if (reason == kPass) {
    reason = CheckNotional(symbol, request);
  }
  if (pending) {
    return reason;
  }
  if (reason == kPass && has_client_limit) {
    reason = CheckBand(symbol, request.side == sbe::Side::BUY, request.price, trigger);
  }
  if (reason == kPass && symbol.last_trade_price == 0) {
    reason = NOT_IN_THIS_PHASE;
  }
  if (reason == kPass && request.trigger != 0 && IsTriggeredAt(request, symbol.last_trade_price)) {
    reason = TRIGGER_REACHED;
  }
  return reason;
}

// §18.
std::int64_t ModelEngine::PriceOfPeg(const Symbol& symbol, const OrderRequest& request) {
  const bool is_opposite = request.peg >= 128;
  const bool buy = (request.side == sbe::Side::BUY) != is_opposite;
  int levels_before = request.peg - (is_opposite ? 128 : 1);
  std::int64_t price = 0;
  for (const std::uint64_t id : symbol.InPriority(buy)) {
    const std::int64_t next = symbol.orders.at(id).price;
    if (next != price && levels_before-- == 0) {
      return next;
    }
    price = next;
  }
  return 0;
}

Reason ModelEngine::CheckPegged(const Symbol& symbol, OrderRequest& request, bool pending) const {
  if (request.side != sbe::Side::BUY && request.side != sbe::Side::SELL) {
    return INVALID_SIDE;
  }
  const bool is_opposite = request.peg >= 128;
  const bool may_peg = request.HasTriggeredLimit() ||
                       (request.type == sbe::OrderType::LIMIT &&
                        (is_opposite || request.time_in_force == sbe::TimeInForce::GTC)) ||
                       (request.type == sbe::OrderType::LIMIT_MAKER && !is_opposite);
  if (!IsLevel(request.peg) || !may_peg) {
    return INVALID_PEG;
  }
  request.named = request.price;
  if (request.HasTrigger()) {
    return CheckConditional(symbol, request, pending);
  }
  if (pending) {
    if (request.named == 0 && symbol.last_trade_price == 0) {
      return NOT_IN_THIS_PHASE;
    }
    request.price =
        request.named != 0 ? request.named : LimitOf(symbol, request, symbol.last_trade_price);
    return CheckPlain(symbol, request, pending);
  }
  const std::int64_t price = PriceOfPeg(symbol, request);
  if (price == 0) {
    return NOTHING_TO_PEG_TO;
  }
  if (request.named != 0) {
    if (const Reason reason = CheckPlain(symbol, request, pending); reason != kPass) {
      return reason;
    }
  }
  const bool is_worse =
      request.side == sbe::Side::BUY ? price > request.named : price < request.named;
  request.price = request.named != 0 && is_worse ? request.named : price;
  return CheckPlain(symbol, request, pending);
}

void ModelEngine::ApplyPegPrice(Symbol& symbol, Order& order) {
  const std::int64_t price = PriceOfPeg(symbol, order);
  if (price == 0 || (order.IsBuy() ? price > order.price : price < order.price)) {
    return;
  }
  Release(symbol, order, order.leaves);
  order.price = price;
  Lock(symbol, order);
  if (!order.has_lock) {
    OrderList& list = *ListOf(symbol, order);
    SetListLock(symbol, list, LockForLegs(symbol, list));
  }
}

void ModelEngine::MakeMarketOrder(const Symbol& symbol, Order& order) {
  Release(symbol, order, order.leaves);
  const Wide last = symbol.last_trade_price;
  const Wide funds = LockedIn(symbol, order).free;
  const auto is_allowed = [&](std::int64_t price) {
    const Wide up = symbol.filters.bid_up_ppm;
    Order priced = order;
    priced.price = price;
    return LockFor(symbol, priced, order.leaves) <= funds &&
           (up == 0 || Wide{price} * limits::kPpm <= last * up);
  };
  std::int64_t highest = 0;
  for (std::int64_t bit = (limits::kMaxAmount + 1) / 2; bit != 0; bit /= 2) {
    highest += is_allowed(highest + bit) ? bit : 0;
  }
  const Wide lowest = RoundUp(last * symbol.filters.ask_down_ppm, limits::kPpm);
  order.price = Narrow(std::clamp<Wide>(order.IsBuy() ? highest : lowest, 1, limits::kMaxAmount));
  Lock(symbol, order);
}

void ModelEngine::PlaceConditional(Symbol& symbol, const OrderRequest& request) {
  Order order;
  static_cast<OrderRequest&>(order) = request;
  order.id = ++symbol.last_order_id;
  order.placer = sessions_.placer;
  order.account = context_.account;
  order.leaves = request.quantity;
  order.created_ns = now_ns_;
  order.rounds_once = RoundsOnce(symbol);
  order.stage = Stage::kUntriggered;
  if (order.trigger == 0) {
    order.extreme =
        order.on_mark ? std::max<std::int64_t>(1, Contracts(*this).MarkTicks(symbol, order.IsBuy()))
                      : symbol.last_trade_price;
    order.trailing_ns = now_ns_;
  }
  Lock(symbol, order);
  symbol.orders[order.id] = order;
  ReportDetails details;
  details.exec_type = sbe::ExecType::NEW;
  details.status = sbe::OrderStatus::NEW;
  details.leaves = order.leaves;
  Report(symbol, order, details);
  RecordOutcome(order);
}

// Queues the orders that this price triggers. With `on_mark`, the mark price takes its place.
void ModelEngine::CheckTriggers(Symbol& symbol, std::int64_t trade_price, bool on_mark) {
  const auto price_for = [&](bool is_rising) {
    return on_mark ? Contracts(*this).MarkTicks(symbol, is_rising) : trade_price;
  };
  // Sort key: rising before falling, then the order in which the price passes the triggers, then
  // id.
  std::set<std::tuple<bool, std::int64_t, std::uint64_t>> triggered;
  for (auto& [id, order] : symbol.orders) {
    if (order.stage != Stage::kUntriggered || order.on_mark != on_mark) {
      continue;
    }
    const bool is_sell = order.side == sbe::Side::SELL;
    const std::int64_t price = std::max<std::int64_t>(1, price_for(!is_sell));
    if (order.extreme == 0) {
      if (!IsTriggeredAt(order, price_for(order.TriggersOnRise()))) {
        continue;
      }
      if (order.delta == 0) {
        triggered.emplace(!order.TriggersOnRise(),
                          order.TriggersOnRise() ? order.trigger : -order.trigger, id);
        continue;
      }
      order.extreme = order.trigger;
      order.trailing_ns = now_ns_;
    }
    order.extreme = is_sell ? std::max(order.extreme, price) : std::min(order.extreme, price);
    const std::int64_t trigger = TriggerFrom(order.extreme, order);
    if (is_sell ? price <= trigger : price >= trigger) {
      triggered.emplace(is_sell, is_sell ? -trigger : trigger, id);
    }
  }
  for (const auto& [falls, trigger, id] : triggered) {
    if (!symbol.orders.contains(id)) {
      continue;  // expired: the other leg of its OCO pair triggered first
    }
    Order& order = symbol.orders.at(id);
    order.stage = Stage::kTriggered;
    order.extreme = 0;
    order.trailing_ns = 0;
    if (!order.has_lock) {
      TakeListLock(symbol, order);
      ExpireOther(symbol, order);
    }
    if (order.delta != 0 && !order.HasClientLimit() && !symbol.is_contract) {
      Release(symbol, order, order.leaves);
      const std::int64_t old_price =
          std::exchange(order.price, LimitOf(symbol, order, falls ? -trigger : trigger));
      if (LockFor(symbol, order, order.leaves) > LockedIn(symbol, order).free) {
        order.price = old_price;
      }
      Lock(symbol, order);
    }
    symbol.next.push_back(id);
  }
}

void ModelEngine::CheckTriggersOnTrades(Symbol& symbol) {
  if (first_price_ != 0) {
    CheckTriggers(symbol, first_price_);
    CheckTriggers(symbol, last_price_);
  }
}

void ModelEngine::AfterTrades(Symbol& symbol) {
  if (first_price_ != 0) {
    events_.SetUnsolicited(true);
    CheckTriggersOnTrades(symbol);
    events_.SetUnsolicited(false);
    RunTriggered(symbol);
  }
}

void ModelEngine::RunTriggered(Symbol& symbol) {
  const Outcome command_outcome = outcome_;
  const bool before = events_.SetUnsolicited(true);
  const std::uint64_t first_report = symbol.last_execution_id - activation_reports_;
  while (!symbol.next.empty() && activations_left_ > 0 &&
         symbol.last_execution_id - first_report < MaxFills() &&
         (symbol.status == sbe::TradingStatus::TRADING || symbol.IsCollecting())) {
    --activations_left_;
    if (symbol.is_contract) {
      Contracts(*this).ActivateNext(symbol);
      continue;
    }
    Order& next = symbol.orders.at(symbol.next.front());
    if (next.stage == Stage::kReleased && next.HasTrigger()) {
      ArmTrigger(symbol, next.id);
      continue;
    }
    if (symbol.IsCollecting() && next.time_in_force != sbe::TimeInForce::GTC) {
      next.stage = Stage::kDeferred;
      symbol.deferred.push_back(next.id);
      symbol.next.pop_front();
      continue;
    }
    if (next.HasTrigger() && !next.HasTriggeredLimit() &&
        next.time_in_force == sbe::TimeInForce::IOC) {
      MakeMarketOrder(symbol, next);
    }
    if (next.peg != 0) {
      ApplyPegPrice(symbol, next);
    }
    if (!next.has_lock && ((!symbol.IsCollecting() && symbol.Crosses(next.IsBuy(), next.price)) ||
                           IsLevelFull(symbol, next))) {
      TakeListLock(symbol, next);
      ExpireOther(symbol, next);
    }
    Order order = next;
    RemoveFromBook(symbol, order);
    order.stage = Stage::kBook;
    order.working_ns = now_ns_;
    const EndReason killed = KillReason(symbol, order);
    ReportDetails details;
    details.exec_type = sbe::ExecType::NEW;
    details.status = sbe::OrderStatus::NEW;
    details.leaves = order.leaves;
    Report(symbol, order, details);
    if (killed != sbe::EndReason::NONE) {
      ReportEnd(symbol, order, sbe::ExecType::EXPIRED, sbe::OrderStatus::EXPIRED, killed);
      AfterOrderEnds(symbol, order);
      continue;
    }
    MatchAndRest(symbol, order);
    AfterOrderEnds(symbol, order);
    CheckTriggersOnTrades(symbol);
  }
  activation_reports_ = symbol.last_execution_id - first_report;
  events_.SetUnsolicited(before);
  outcome_ = command_outcome;
}

// §14: the working order is filled.
bool ModelEngine::SellReceived(const Symbol& symbol, const OrderList& list,
                               const std::vector<Order*>& legs) {
  const Wide step =
      symbol.base_units_per_lot * std::max<std::int64_t>(symbol.filters.lot_multiple, 1);
  const Wide quantity = list.locked / step * step / symbol.base_units_per_lot;
  if (quantity == 0) {
    return false;
  }
  for (Order* leg : legs) {
    leg->quantity = static_cast<std::int64_t>(quantity);
    leg->leaves = leg->quantity;
    if (CheckSmallerQuantity(symbol, leg->price, leg->quantity) != sbe::RejectReason::NONE) {
      return false;
    }
  }
  return true;
}

void ModelEngine::ReleaseLegs(Symbol& symbol, OrderList& list) {
  std::vector<Order*> legs;
  for (std::uint64_t id = list.first_order + 1; id < list.End(); ++id) {
    legs.push_back(&symbol.orders.at(id));
    PriceReleasedLeg(symbol, *legs.back(), symbol.last_trade_price);
  }
  const bool is_enough = !list.pays || SellReceived(symbol, list, legs);
  const Wide need = LockForLegs(symbol, list);
  if (!is_enough || need > LockedIn(symbol, *legs.front()).free + list.locked) {
    return EndList(symbol, list.id, sbe::ExecType::EXPIRED, sbe::OrderStatus::EXPIRED,
                   sbe::EndReason::REJECTED);
  }
  SetListLock(symbol, list, need);
  list.shares = legs.size() == 2;
  if (!list.shares) {
    legs.front()->has_lock = true;
    list.locked = 0;
  }
  for (Order* leg : legs) {
    leg->stage = Stage::kReleased;
    symbol.next.push_back(leg->id);
  }
}

void ModelEngine::ArmTrigger(Symbol& symbol, std::uint64_t order_id) {
  symbol.next.remove(order_id);
  Order& order = symbol.orders.at(order_id);
  order.stage = Stage::kUntriggered;
  order.status = sbe::OrderStatus::NEW;
  if (order.trigger == 0) {
    order.extreme = symbol.last_trade_price;
    order.trailing_ns = now_ns_;
  }
  ReportDetails details;
  details.exec_type = sbe::ExecType::NEW;
  details.status = sbe::OrderStatus::NEW;
  details.leaves = order.leaves;
  Report(symbol, order, details);
  CheckTriggers(symbol, symbol.last_trade_price);
}

void ModelEngine::BeginEntry(const EntryWriter& writer, std::int64_t before_ns) {
  activations_left_ = kMaxPerEntry;
  activation_reports_ = 0;
  BeginOwnWork();
  if (before_ns / 1'000'000'000 != now_ns_ / 1'000'000'000) {
    BeginDelistings();
  }
  const bool has_new_writer = writer != sessions_.writer;
  DurableSessions(*this).BeginEntry(writer, before_ns);
  if (has_new_writer) {
    EndGuardedConnections();
  }
  Contracts(*this).BeginEntry(before_ns / 1'000'000'000 != now_ns_ / 1'000'000'000);
  EndCountdowns();
  if (!delisting_.empty()) {
    CancelDelistedOrders(symbols_.at(*delisting_.begin()));
  }
  ContinueAuction();
  events_.SetUnsolicited(false);
  if (rules_ >= 5 && before_ns / 1'000'000'000 != now_ns_ / 1'000'000'000) {
    events_.SetUnsolicited(true);
    OnSecond(before_ns);
    events_.SetUnsolicited(false);
  }
  for (auto& [id, symbol] : symbols_) {
    RunTriggered(symbol);
  }
  events_.EndCommand();
}

// The events that follow belong to no command.
void ModelEngine::BeginOwnWork() {
  context_ = {};
  context_.log_position = log_position_;
  context_.command_index = kNoCommand;
  context_.now_ns = now_ns_;
  events_.BeginCommand(context_);
  events_.SetUnsolicited(true);
}

}  // namespace lockstep::model
