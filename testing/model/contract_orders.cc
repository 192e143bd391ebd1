// docs/reference/futures-rules.md §3 and §4.
#include <algorithm>
#include <cstdlib>
#include <map>
#include <string>
#include <tuple>
#include <utility>

#include "base/limits.h"
#include "testing/model/contracts.h"
#include "testing/model/futures_trial.h"

namespace lockstep::model {

using enum sbe::RejectReason::Value;

namespace {

std::int64_t WithinBand(const Filters& filters, Wide mark, const OrderRequest& request) {
  const Wide tick = std::max<std::int64_t>(1, filters.tick_multiple);
  const Wide lowest = RoundUp(RoundUp(mark * filters.ask_down_ppm, limits::kPpm), tick) * tick;
  const Wide highest =
      filters.bid_up_ppm == 0 ? kHuge : mark * filters.bid_up_ppm / limits::kPpm / tick * tick;
  return Narrow(request.side == sbe::Side::BUY ? std::min<Wide>(request.price, highest)
                                               : std::max<Wide>(request.price, lowest));
}

bool IsPlaceable(const Symbol& symbol, const Order& order) {
  return order.quantity > 0 && (order.price > 0 || order.type == sbe::OrderType::MARKET) &&
         symbol.notional.Floor(order.price, order.quantity) <= limits::kMaxAmount;
}

}  // namespace

Order Contracts::OrderOf(const OrderRequest& request, std::uint64_t account) const {
  Order order;
  static_cast<OrderRequest&>(order) = request;
  order.account = account;
  order.leaves = request.quantity;
  order.in_contract = true;
  if (futures_.has_safeguards && request.type == sbe::OrderType::MARKET) {
    order.bound = Narrow(std::max<Wide>(1, BandLimit(request.symbol, order.IsBuy(), 5)));
  }
  return order;
}

// ---- §3 ----

Reason Contracts::CheckAToB(const OrderRequest& request) const {
  if (request.display != 0 || request.strategy.IsSet() ||
      (engine_.rules_ < 8 && (request.delta != 0 || request.peg != 0)) ||
      (request.price_protect && !request.HasTrigger())) {
    return INVALID_ORDER_TYPE;
  }
  if (request.type == sbe::OrderType::MARKET && request.quote_quantity > 0) {
    return INVALID_QUANTITY;
  }
  if (request.stp == sbe::SelfTradePrevention::TRANSFER) {
    return INVALID_SELF_TRADE_PREVENTION;
  }
  const bool is_both = request.position_side == sbe::HoldingSide::BOTH;
  return request.position_side > sbe::HoldingSide::SHORT || (request.reduce_only && !is_both)
             ? WRONG_HOLDING_SIDE
             : NONE;
}

Reason Contracts::CheckLifetimeAndPeg(const Symbol& symbol, OrderRequest& request) const {
  const bool refines_gtc =
      request.expires_s != 0 || request.post_only || request.ends_with_position;
  if ((refines_gtc && request.time_in_force != sbe::TimeInForce::GTC) ||
      (request.expires_s != 0 && request.expires_s <= engine_.now_ns_ / 1'000'000'000) ||
      (request.post_only && !request.HasTriggeredLimit()) ||
      (request.ends_with_position && !(request.HasTrigger() && request.IsReducing()))) {
    return INVALID_TIME_IN_FORCE;
  }
  if (request.peg == 0) {
    return NONE;
  }
  if (request.side != sbe::Side::BUY && request.side != sbe::Side::SELL) {
    return INVALID_SIDE;
  }
  const bool has_limit = request.HasTriggeredLimit() || request.type == sbe::OrderType::LIMIT ||
                         request.type == sbe::OrderType::LIMIT_MAKER;
  if (!has_limit || !ModelEngine::IsLevel(request.peg) || request.price != 0) {
    return INVALID_PEG;
  }
  if (request.HasTrigger()) {
    return NONE;
  }
  request.price = ModelEngine::PriceOfPeg(symbol, request);
  return request.price == 0 ? NOTHING_TO_PEG_TO : NONE;
}

Reason Contracts::CheckCToD(const Symbol& symbol, OrderRequest request) const {
  request.peg = request.HasTrigger() ? request.peg : 0;  // the peg has set the price already
  if (!symbol.IsOpenForOrders()) {
    return MARKET_CLOSED;
  }
  const Reason reason = engine_.CheckSteps5To21(symbol, request, true);
  const bool is_whole =
      futures_.is_fair && !request.HasTrigger() &&
      (reason == QUANTITY_TOO_SMALL || reason == QUANTITY_TOO_LARGE ||
       reason == QUANTITY_NOT_ON_LOT || reason == NOTIONAL_TOO_LARGE) &&
      request.quantity == ledger_.Closable(KeyOf(OrderOf(request, engine_.context_.account)),
                                           request.side == sbe::Side::BUY) &&
      symbol.notional.Floor(request.price, request.quantity) <= limits::kMaxAmount;
  if (reason != NONE && !((reason == NOTIONAL_TOO_SMALL || is_whole) && request.IsReducing())) {
    return reason;
  }
  if (futures_.has_safeguards && request.type == sbe::OrderType::MARKET &&
      symbol.last_trade_price == 0 && !request.IsReducing() &&
      ledger_.Value(symbol.id, request.quantity) < symbol.filters.min_notional) {
    return NOTIONAL_TOO_SMALL;
  }
  return request.HasTrigger() ? NONE : CheckD(symbol, request);
}

Reason Contracts::CheckD(const Symbol& symbol, const OrderRequest& request) const {
  const bool buy = request.side == sbe::Side::BUY;
  const std::vector<std::uint64_t> others = symbol.InPriority(!buy);
  if (request.price == 0 && others.empty()) {
    return NONE;
  }
  const Wide price = request.price != 0 ? request.price : symbol.orders.at(others.front()).price;
  if (request.price == 0 && !OrderOf(request, 0).Allows(Narrow(price))) {
    return PRICE_OUTSIDE_BAND;
  }
  const Wide mark = futures_.contracts.at(symbol.id).mark / PowerOfTen(8 - symbol.price_scale);
  const Wide up = buy ? symbol.filters.bid_up_ppm : symbol.filters.ask_up_ppm;
  const Wide down = buy ? symbol.filters.bid_down_ppm : symbol.filters.ask_down_ppm;
  return (up != 0 && price * limits::kPpm > mark * up) || price * limits::kPpm < mark * down
             ? PRICE_OUTSIDE_BAND
             : NONE;
}

Reason Contracts::CheckFToL(const Symbol& symbol, const Order& order) const {
  for (const std::uint64_t fills : {0U, 8U, 64U, 512U, 4'096U}) {
    if (engine_.rules_ >= 9 && !order.IsReducing() && fills < engine_.MaxFills()) {
      const ModelEngine::Execution part = DryRun(symbol, order, fills);
      if (const Reason reason = part.is_cut ? CheckPart(symbol, order, part, 0) : NONE;
          reason != NONE) {
        return reason;
      }
    }
  }
  const ModelEngine::Execution now = !futures_.has_safeguards ? engine_.WouldExecute(symbol, order)
                                     : order.IsReducing()
                                         ? ModelEngine::Execution{order.leaves, 0}
                                         : DryRun(symbol, order, engine_.MaxFills());
  return CheckPart(symbol, order, now, order.MayRest() ? order.leaves - now.quantity : 0);
}

Reason Contracts::CheckPart(const Symbol& symbol, const Order& order,
                            const ModelEngine::Execution& now, std::int64_t later) const {
  const Contract& contract = futures_.contracts.at(symbol.id);
  const PositionKey key = KeyOf(order);
  const Wide notional = now.cost + symbol.notional.Floor(order.price, later);
  if (notional > limits::kMaxAmount) {
    return HOLDING_TOO_LARGE;
  }
  if (futures_.wallets[key.holder].is_hedged == (order.position_side == sbe::HoldingSide::BOTH)) {
    return WRONG_HOLDING_SIDE;
  }
  if (ledger_.MarginStatusOf(ledger_.MarginGroupOf(key)) == MarginStatus::kInLiquidation) {
    return IN_LIQUIDATION;
  }
  if (order.IsReducing()) {
    const std::int64_t closable = ledger_.Closable(key, order.IsBuy());
    return closable == 0 || (!order.reduce_only && now.quantity + later > closable)
               ? NOTHING_TO_REDUCE
               : NONE;
  }
  const bool collects = futures_.has_safeguards && symbol.status == sbe::TradingStatus::POST_ONLY;
  if ((contract.prices.is_stale && !collects) || contract.closes_ns != 0) {
    return ONLY_REDUCING;
  }
  return HasCapacity(key) ? CheckKToL(order, now.quantity + later, notional) : TOO_MANY_HOLDINGS;
}

ModelEngine::Execution Contracts::DryRun(const Symbol& symbol, const Order& order,
                                         std::uint64_t max_fills) const {
  ModelEngine::Execution execution;
  if (order.price != 0 && !symbol.Crosses(order.IsBuy(), order.price)) {
    return execution;
  }
  FuturesTrial trial(futures_, engine_.symbols_);
  std::int64_t left = order.leaves;
  for (const std::uint64_t id : symbol.InPriority(!order.IsBuy())) {
    const Order& maker = symbol.orders.at(id);
    const std::int64_t lots = std::min(left, maker.leaves);
    if (lots == 0 || !order.Allows(maker.price) || execution.cost > limits::kMaxAmount) {
      break;
    }
    if (trial.HasCancelled(maker)) {
      continue;
    }
    if (max_fills-- == 0) {
      execution.is_cut = true;
      break;
    }
    if (engine_.IsSelfTradePrevented(maker, order)) {
      left -= order.stp == sbe::SelfTradePrevention::EXPIRE_MAKER ? 0
              : order.stp == sbe::SelfTradePrevention::DECREMENT  ? lots
                                                                  : left;
    } else if (const Bookings match = BookingsOf(symbol, maker, order, lots);
               trial.CanAfford(match.maker)) {
      trial.Book(match.taker);
      execution.quantity += lots;
      execution.cost += match.taker.notional;
      left -= lots;
    }
  }
  return execution;
}

Wide Contracts::ReducibleLots(const Symbol& symbol, const Order& order) const {
  Wide capacity = ledger_.Closable(KeyOf(order), order.IsBuy());
  for (const auto& [id, other] : symbol.orders) {
    if (futures_.has_safeguards && order.MayRest() && id != order.id &&
        other.account == order.account && other.side == order.side && other.IsReducing() &&
        !other.HasTrigger() && other.Allows(order.price)) {
      capacity -= other.leaves;
    }
  }
  return capacity;
}

std::vector<const Order*> Contracts::OrdersOf(std::uint64_t account) const {
  std::vector<const Order*> orders;
  for (const auto& [contract, spec] : futures_.contracts) {
    for (const auto& [id, order] : engine_.symbols_.at(contract).orders) {
      if (order.account == account) {
        orders.push_back(&order);
      }
    }
  }
  return orders;
}

Reason Contracts::CheckKToL(const Order& order, Wide lots, Wide notional) const {
  const PositionKey key = KeyOf(order);
  const OpenNotional before = ledger_.OpenOf(key);
  OpenNotional after = before;
  (order.IsBuy() ? after.buys : after.sells) += notional;
  const Wide value = ledger_.Value(key.contract, ledger_.PositionOf(key).lots);
  const Wide exposure = Absolute(order.IsBuy() ? value + after.buys : value - after.sells);
  if (std::max({after.buys, after.sells, exposure}) > PowerOfTen(18)) {
    return HOLDING_TOO_LARGE;
  }
  const std::int32_t leverage = ledger_.LeverageOf(key.holder, key.contract);
  const Wide rise =
      ledger_.InitialMargin(key, after, leverage) - ledger_.InitialMargin(key, before, leverage);
  if (rise <= 0) {
    return NONE;
  }
  if (ledger_.TierOf(key.contract, exposure).max_leverage < leverage) {
    return HOLDING_TOO_LARGE;
  }
  const Wide above_mark = notional - ledger_.Value(key.contract, lots);
  const Wide loss = std::max<Wide>(0, order.IsBuy() ? above_mark : -above_mark);
  return rise + loss > ledger_.Available(key.holder) ? MARGIN_INSUFFICIENT : NONE;
}

Reason Contracts::CheckConditional(const Symbol& symbol, const Order& order) const {
  OrderRequest checked = order;
  if (order.IsReducing() && order.quantity == limits::kMaxAmount) {
    const Wide step = std::max<std::int64_t>(1, symbol.filters.lot_multiple);
    checked.quantity =
        Narrow(RoundUp(std::max<std::int64_t>(1, symbol.filters.min_quantity), step) * step);
  }
  if (const Reason reason = CheckCToD(symbol, checked); reason != NONE) {
    return reason;
  }
  if (futures_.wallets[order.account].is_hedged ==
      (order.position_side == sbe::HoldingSide::BOTH)) {
    return WRONG_HOLDING_SIDE;
  }
  if (const Reason reason = CheckTie(symbol, order); reason != NONE) {
    return reason;
  }
  if (!order.on_mark && symbol.last_trade_price == 0) {
    return NOT_IN_THIS_PHASE;
  }
  if (order.trigger == 0) {
    return NONE;
  }
  const bool is_triggered =
      order.on_mark
          ? order.IsTriggeredByMark(futures_.contracts.at(symbol.id).mark, symbol.price_scale)
          : engine_.IsTriggeredAt(order, symbol.last_trade_price);
  return is_triggered ? TRIGGER_REACHED : NONE;
}

void Contracts::NewOrder(Symbol& symbol, const OrderRequest& request) {
  Order order = OrderOf(request, engine_.context_.account);
  Reason reason = CheckAToB(order);
  if (reason == NONE) {
    reason = CheckLifetimeAndPeg(symbol, order);
  }
  if (reason == NONE) {
    reason = order.HasTrigger() ? CheckConditional(symbol, order) : CheckCToD(symbol, order);
  }
  if (reason == NONE) {
    reason = CheckWaitingExits(symbol, order);
  }
  if (const std::int64_t closable = ledger_.Closable(KeyOf(order), order.IsBuy());
      reason == NONE && order.IsReducing() && !order.HasTrigger() && closable != 0 &&
      (order.reduce_only || order.quantity <= closable)) {
    order.quantity = order.leaves =
        Narrow(std::min<Wide>(order.quantity, ReducibleLots(symbol, order)));
    reason = order.quantity > 0 ? NONE : NOTHING_TO_REDUCE;
  }
  const bool may_stay = order.HasTrigger() || order.MayRest();
  if (reason == NONE && futures_.has_safeguards && may_stay &&
      std::ssize(OrdersOf(order.account)) >= ledger_.AllowanceOf(order.account)) {
    reason = TOO_MANY_OPEN_ORDERS;
  }
  if (reason == NONE) {
    reason = engine_.CheckStep22(symbol, order, 0);
  }
  if (reason == NONE) {
    reason = engine_.CheckSteps23To24(symbol, order);
  }
  if (reason == NONE && !order.HasTrigger()) {
    reason = CheckFToL(symbol, order);
  }
  if (reason == NONE) {
    reason = engine_.CheckStep26(symbol, may_stay || !futures_.has_safeguards);
  }
  if (reason != NONE) {
    return engine_.Reject(reason);
  }
  engine_.account_symbols_.insert({order.account, symbol.id});
  if (order.HasTrigger()) {
    order.price = order.HasClientLimit() ? order.price : order.trigger;
    if (order.price == 0) {
      order.price = order.on_mark ? std::max<std::int64_t>(1, MarkTicks(symbol, order.IsBuy()))
                                  : symbol.last_trade_price;
    }
    if (!OpeningNamedBy(order).empty()) {
      order.expires_s = engine_.now_ns_ / 1'000'000'000 + 300;
    }
    engine_.PlaceConditional(symbol, order);
    return TieStop(symbol, symbol.orders.at(symbol.last_order_id));
  }
  ClaimExits(symbol, order);
  order.placer = engine_.sessions_.placer;
  engine_.AcceptAndMatch(symbol, order);
  AfterMatches(symbol, order.account);
  engine_.AfterTrades(symbol);
}

Reason Contracts::CheckReplacement(Symbol& symbol, const Order& before, const Order& after) {
  if (const Reason reason = CheckD(symbol, after); reason != NONE) {
    return reason;
  }
  if (after.IsReducing() && after.leaves > ReducibleLots(symbol, after)) {
    return NOTHING_TO_REDUCE;
  }
  symbol.orders.at(before.id).leaves = 0;
  AfterLeavingBook(before);
  const Reason reason = CheckFToL(symbol, after);
  symbol.orders.at(before.id).leaves = before.leaves;
  return reason;
}

void Contracts::ActivateNext(Symbol& symbol) {
  Order triggered = symbol.orders.at(symbol.next.front());
  if (triggered.stage == Stage::kReleased) {
    symbol.next.pop_front();
    symbol.orders.at(triggered.id).stage = Stage::kUntriggered;
    return engine_.CheckTriggers(symbol, symbol.last_trade_price);
  }
  const Wide mark = futures_.contracts.at(symbol.id).mark;
  const Wide last = symbol.last_trade_price * PowerOfTen(8 - symbol.price_scale);
  if (triggered.price_protect && last != 0 && Absolute(last - mark) * 20 > mark) {
    engine_.EndResting(symbol, triggered.id, sbe::ExecType::EXPIRED, sbe::OrderStatus::EXPIRED,
                       sbe::EndReason::PRICE_PROTECTION, {});
    return;
  }
  OrderRequest request = triggered;
  request.trigger = 0;
  request.delta = 0;
  request.on_mark = request.post_only = request.price_protect = request.ends_with_position = false;
  request.type = triggered.post_only ? sbe::OrderType::LIMIT_MAKER : sbe::OrderType::LIMIT;
  request.price = request.peg != 0 ? ModelEngine::PriceOfPeg(symbol, request) : request.price;
  if (!triggered.HasTriggeredLimit()) {
    request.type = sbe::OrderType::MARKET;
    request.expires_s = 0;
    request.price = 0;
    request.time_in_force = sbe::TimeInForce::IOC;
  }
  if (futures_.is_fair && request.price != 0) {
    request.price = WithinBand(symbol.filters, MarkTicks(symbol, true), request);
  }
  if (triggered.IsReducing()) {
    const Wide capacity = ReducibleLots(symbol, OrderOf(request, triggered.account));
    request.quantity = Narrow(std::min<Wide>(triggered.leaves, capacity));
  }
  if (triggered.is_exit) {
    request.quantity = std::min(request.quantity, triggered.exit_lots);
  }
  Order order = OrderOf(request, triggered.account);
  order.other_id = triggered.id;
  order.placer = triggered.placer;
  const bool passes =
      (engine_.accounts_.at(order.account).status == sbe::AccountStatus::ACTIVE ||
       (engine_.IsRestricted(order.account) && IsClosing(order, order.account))) &&
      !(triggered.post_only && symbol.Crosses(order.IsBuy(), order.price)) &&
      (futures_.is_fair ? IsPlaceable(symbol, order) : CheckCToD(symbol, order) == NONE) &&
      CheckFToL(symbol, order) == NONE;
  triggered.other_id = passes ? symbol.last_order_id + 1 : 0;
  engine_.RemoveFromBook(symbol, triggered);
  engine_.ReportEnd(symbol, triggered, sbe::ExecType::EXPIRED, sbe::OrderStatus::EXPIRED,
                    passes ? sbe::EndReason::TRIGGERED : sbe::EndReason::REJECTED);
  if (passes) {
    if (symbol.orders.contains(triggered.opening_id)) {
      CancelUnsolicited(symbol.orders.at(triggered.opening_id), sbe::EndReason::HOLDING_REDUCED);
    }
    const std::int64_t held = ledger_.Closable(KeyOf(order), order.IsBuy());
    engine_.AcceptAndMatch(symbol, order);
    AfterMatches(symbol, order.account);
    AddExitLots(symbol, triggered.opening_id, ledger_.Closable(KeyOf(order), order.IsBuy()) - held);
    engine_.CheckTriggersOnTrades(symbol);
  }
}

void Contracts::AfterResting(const Order& order) {
  if (!order.IsReducing()) {
    ledger_.OpenContractAccount(order.account, order.symbol);
  }
}

void Contracts::AfterLeavingBook(const Order& order) {
  if (!order.IsReducing() &&
      ledger_.IsEmpty(order.account, *ledger_.FindContractAccount(order.account, order.symbol))) {
    ledger_.ScheduleCheck({order.account});
  }
}

OpenNotional Contracts::OpenOfBothSides(const Order& order) const {
  const OpenNotional first = ledger_.OpenOf({order.account, order.symbol, false});
  const OpenNotional second = ledger_.OpenOf({order.account, order.symbol, true});
  return {first.buys + second.buys, first.sells + second.sells};
}

// ---- §4 ----

bool Contracts::IsClosing(const OrderRequest& request, std::uint64_t account) const {
  Order order;
  static_cast<OrderRequest&>(order) = request;
  order.account = account;
  const std::int64_t closable = order.position_side > sbe::HoldingSide::SHORT
                                    ? 0
                                    : ledger_.Closable(KeyOf(order), order.IsBuy());
  return closable != 0 && (order.IsReducing() ||
                           (!order.HasTrigger() && !order.MayRest() && order.quantity <= closable));
}

ModelEngine::Execution Contracts::TryOnCopy(const Symbol& symbol, const Order& taker) const {
  ModelEngine copy = engine_;
  Order order = taker;
  copy.MatchAndRest(copy.symbols_.at(symbol.id), order);
  return {order.cumulative_quantity, order.cumulative_quote, copy.was_cut_};
}

PositionKey Contracts::PositionKeyFor(const Order& order) const {
  return order.account == futures_.contracts.at(order.symbol).fund_account
             ? PositionKey{FundOf(order.symbol), order.symbol}
             : KeyOf(order);
}

// In a trial without a real taker, `taker.account` is 0.
Contracts::Bookings Contracts::BookingsOf(const Symbol& symbol, const Order& maker,
                                          const Order& taker, std::int64_t lots) const {
  const Wide notional = symbol.notional.Floor(maker.price, lots);
  const auto rates_of = [&](const Order& order) {
    return futures_.has_safeguards && order.account != 0
               ? engine_.FeesOf(engine_.accounts_.at(order.account), symbol)
               : Fees{symbol.maker_fee_ppm, symbol.taker_fee_ppm};
  };
  const Wide maker_fee = engine_.Fee(notional, rates_of(maker).maker_ppm);
  const Wide taker_fee = taker.is_forced ? 0 : engine_.Fee(notional, rates_of(taker).taker_ppm);
  const auto booking = [&](const Order& order, bool is_buy, Wide own, Wide other) {
    return Booking{.key = order.account == 0 ? PositionKey{} : PositionKeyFor(order),
                   .lots = is_buy ? lots : -lots,
                   .notional = notional,
                   .fee = futures_.has_safeguards ? std::max(own, -std::max<Wide>(0, other)) : own,
                   .is_liquidation = order.is_forced,
                   .fee_credit = std::max<Wide>(0, std::min(own, own + other)),
                   .is_restricted = engine_.IsRestricted(order.account)};
  };
  return {booking(maker, maker.IsBuy(), maker_fee, taker_fee),
          booking(taker, !maker.IsBuy(), taker_fee, maker_fee)};
}

bool Contracts::TryMatch(Symbol& symbol, Order& maker, Order& taker, std::int64_t lots) {
  FuturesTrial trial(futures_, engine_.symbols_);
  const Bookings match = BookingsOf(symbol, maker, taker, lots);
  if (!trial.CanAfford(match.maker)) {
    const bool before = engine_.events_.SetUnsolicited(true);
    engine_.EndResting(symbol, maker.id, sbe::ExecType::EXPIRED, sbe::OrderStatus::EXPIRED,
                       sbe::EndReason::NO_EQUITY, {});
    engine_.events_.SetUnsolicited(before);
    return false;
  }
  if (!taker.is_forced && !trial.CanAfford(match.taker)) {
    engine_.ReportEnd(symbol, taker, sbe::ExecType::EXPIRED, sbe::OrderStatus::EXPIRED,
                      sbe::EndReason::NO_EQUITY);
    return false;
  }
  return true;
}

void Contracts::BookMatch(const Symbol& symbol, Order& maker, Order& taker, std::int64_t lots) {
  const Bookings match = BookingsOf(symbol, maker, taker, lots);
  for (Order* order : {&maker, &taker}) {
    const Booking& booking = order == &maker ? match.maker : match.taker;
    const Booked booked = ledger_.Book(booking);
    order->last_match = {.profit = booked.profit, .fee = booking.fee, .funding = booked.funding};
  }
  if (futures_.holds_gains) {
    CarryEarlyTrade(match);
  }
  AddExitLots(engine_.symbols_.at(symbol.id), maker.id, lots);
  AddExitLots(engine_.symbols_.at(symbol.id), taker.id, lots);
}

void Contracts::AfterReports(Symbol& symbol, const Order& maker, const Order& taker) {
  for (const Order* order : {&maker, &taker}) {
    Report(PositionKeyFor(*order), {.what = sbe::HoldingChange::TRADE,
                                    .profit = order->last_match.profit,
                                    .amount = -order->last_match.fee,
                                    .funding = -order->last_match.funding,
                                    .trade_id = symbol.last_trade_id});
  }
  CancelLarger(maker.account, symbol);
  CancelLarger(taker.account, symbol);
  futures_.makers.push_back(maker.account);
}

void Contracts::AfterMatches(Symbol& symbol, std::uint64_t account) {
  for (const std::uint64_t maker : std::exchange(futures_.makers, {})) {
    CancelUncovered(maker, symbol);
  }
  CancelUncovered(account, symbol);
}

void Contracts::CancelUnsolicited(const Order& order, EndReason reason) {
  const bool before = engine_.events_.SetUnsolicited(true);
  engine_.EndResting(engine_.symbols_.at(order.symbol), order.id, sbe::ExecType::CANCELED,
                     sbe::OrderStatus::CANCELED, reason, {});
  engine_.events_.SetUnsolicited(before);
}

void Contracts::CancelUncovered(std::uint64_t account, Symbol& symbol) {
  std::map<std::pair<std::int64_t, std::uint64_t>, const Order*> reducing;
  for (const auto& [id, order] : symbol.orders) {
    if (futures_.has_safeguards && order.account == account && order.IsReducing() &&
        !order.HasTrigger()) {
      reducing[{order.IsBuy() ? -order.price : order.price, id}] = &order;
    }
  }
  std::map<bool, Wide> sums;
  for (const auto& [priority, order] : reducing) {
    sums[order->IsBuy()] += order->leaves;
    if (sums[order->IsBuy()] > ledger_.Closable(KeyOf(*order), order->IsBuy())) {
      CancelUnsolicited(*order, sbe::EndReason::HOLDING_REDUCED);
    }
  }
}

void Contracts::CancelExcess(std::uint64_t account) {
  std::vector<const Order*> orders = OrdersOf(account);
  std::ranges::sort(orders, {}, [&](const Order* order) {
    return std::tuple(!order->IsReducing(), order->created_ns,
                      engine_.symbols_.at(order->symbol).number, order->id);
  });
  for (; std::ssize(orders) > ledger_.AllowanceOf(account); orders.pop_back()) {
    CancelUnsolicited(*orders.back(), sbe::EndReason::NO_EQUITY);
  }
}

void Contracts::CancelLarger(std::uint64_t account, Symbol& symbol) {
  std::vector<const Order*> larger;
  for (auto& [id, order] : symbol.orders) {
    if (order.account != account || !order.IsReducing()) {
      continue;
    }
    const std::int64_t closable = ledger_.Closable(KeyOf(order), order.IsBuy());
    order.has_seen_position = order.has_seen_position || closable != 0;
    if (order.is_exit) {
      SetExitLots(symbol, order, closable == 0 ? 0 : order.exit_lots);
    } else if (order.HasTrigger()
                   ? order.ends_with_position && order.has_seen_position && closable == 0
                   : order.leaves > closable) {
      larger.push_back(&order);
    }
  }
  for (const Order* order : larger) {
    CancelUnsolicited(*order, sbe::EndReason::HOLDING_REDUCED);
  }
}

// ---- forced orders, §7 ----

Wide Contracts::BandLimit(std::uint32_t contract, bool is_buy, int percent) const {
  const Wide tick = PowerOfTen(8 - engine_.symbols_.at(contract).price_scale);
  const Wide mark = futures_.contracts.at(contract).mark;
  return is_buy ? RoundDown(mark * (100 + percent) / 100, tick)
                : RoundUp(mark * (100 - percent) / 100, tick);
}

Wide Contracts::WorthOf(const PositionKey& key, Wide share) const {
  const std::int64_t lots = ledger_.PositionOf(key).lots;
  return Absolute(ledger_.Value(key.contract, lots)) + (lots > 0 ? -share : share);
}

Wide Contracts::LimitOf(const PositionKey& key, Wide share) const {
  const std::int64_t held = ledger_.PositionOf(key).lots;
  const Wide at_one_tick = engine_.symbols_.at(key.contract).notional.Floor(1, std::abs(held));
  const Wide band = BandLimit(key.contract, held < 0, 1);
  return held > 0 ? std::max(band, RoundUp(WorthOf(key, share), at_one_tick))
                  : std::min(band, RoundDown(WorthOf(key, share), at_one_tick));
}

Wide Contracts::SendForcedOrder(const PositionKey& key, std::int64_t lots, Wide limit_ticks) {
  Symbol& symbol = engine_.symbols_.at(key.contract);
  OrderRequest request;
  request.symbol = key.contract;
  request.side = ledger_.PositionOf(key).lots > 0 ? sbe::Side::SELL : sbe::Side::BUY;
  request.type = sbe::OrderType::LIMIT;
  request.time_in_force = sbe::TimeInForce::IOC;
  request.price = Narrow(limit_ticks);
  request.quantity = lots;
  request.position_side = ledger_.SideOf(key);
  request.client_order_id = "autoclose-" + std::to_string(symbol.last_order_id + 1);
  Order order =
      OrderOf(request, key.holder >= kFirstFund ? futures_.contracts.at(key.contract).fund_account
                                                : key.holder);
  order.is_forced = true;
  if (symbol.status != sbe::TradingStatus::TRADING || !symbol.Crosses(order.IsBuy(), order.price) ||
      (!futures_.has_safeguards && engine_.AllOpenOrders() >= engine_.limits_.max_orders)) {
    return 0;
  }
  engine_.AcceptAndMatch(symbol, order);
  AfterMatches(symbol, order.account);
  engine_.CheckTriggersOnTrades(symbol);
  return order.cumulative_quote;
}

}  // namespace lockstep::model
