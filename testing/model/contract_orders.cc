// docs/futures-rules.md §3 and §4.
#include <algorithm>
#include <cstdlib>
#include <string>

#include "base/limits.h"
#include "testing/model/contracts.h"

namespace lockstep::model {

using enum sbe::RejectReason::Value;

namespace {

Order OrderOf(const OrderRequest& request, std::uint64_t account) {
  Order order;
  static_cast<OrderRequest&>(order) = request;
  order.account = account;
  order.leaves = request.quantity;
  order.in_contract = true;
  return order;
}

}  // namespace

// ---- §3 ----

Reason Contracts::CheckAToB(const OrderRequest& request) const {
  if (request.delta != 0 || request.display != 0 || request.peg != 0) {
    return INVALID_ORDER_TYPE;
  }
  if (request.type == sbe::OrderType::MARKET && request.quote_quantity > 0) {
    return INVALID_QUANTITY;
  }
  if (request.stp == sbe::SelfTradePrevention::TRANSFER) {
    return INVALID_SELF_TRADE_PREVENTION;
  }
  const bool is_both = request.holding_side == sbe::HoldingSide::BOTH;
  return request.holding_side > sbe::HoldingSide::SHORT || (request.reduce_only && !is_both)
             ? WRONG_HOLDING_SIDE
             : NONE;
}

Reason Contracts::CheckCToD(const Symbol& symbol, OrderRequest request) const {
  if (!symbol.IsOpenForOrders()) {
    return MARKET_CLOSED;
  }
  const Reason reason = engine_.CheckSteps5To21(symbol, request, true);
  if (reason != NONE && !(reason == NOTIONAL_TOO_SMALL && request.IsReducing())) {
    return reason;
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
  const Wide mark = futures_.contracts.at(symbol.id).mark / PowerOfTen(8 - symbol.price_scale);
  const Wide up = buy ? symbol.filters.bid_up_ppm : symbol.filters.ask_up_ppm;
  const Wide down = buy ? symbol.filters.bid_down_ppm : symbol.filters.ask_down_ppm;
  return (up != 0 && price * limits::kPpm > mark * up) || price * limits::kPpm < mark * down
             ? PRICE_OUTSIDE_BAND
             : NONE;
}

Reason Contracts::CheckFToL(const Symbol& symbol, const Order& order) const {
  const Contract& contract = futures_.contracts.at(symbol.id);
  const HoldingKey key = KeyOf(order);
  const ModelEngine::Execution now = engine_.WouldExecute(symbol, order);
  const std::int64_t later = order.MayRest() ? order.leaves - now.quantity : 0;
  const Wide notional = now.cost + symbol.notional.Floor(order.price, later);
  if (notional > limits::kMaxAmount) {
    return HOLDING_TOO_LARGE;
  }
  if (futures_.wallets[key.holder].is_hedged == (order.holding_side == sbe::HoldingSide::BOTH)) {
    return WRONG_HOLDING_SIDE;
  }
  if (ledger_.FindingOf(ledger_.ScopeOf(key)) == Finding::kInLiquidation) {
    return IN_LIQUIDATION;
  }
  if (order.IsReducing()) {
    const std::int64_t most = ledger_.Closable(key, order.IsBuy());
    return most == 0 || (!order.reduce_only && now.quantity + later > most) ? NOTHING_TO_REDUCE
                                                                            : NONE;
  }
  if (contract.prices.is_stale || contract.closes_ns != 0) {
    return ONLY_REDUCING;
  }
  return HasRoom(key) ? CheckKToL(order, now.quantity + later, notional) : TOO_MANY_HOLDINGS;
}

Reason Contracts::CheckKToL(const Order& order, Wide lots, Wide notional) const {
  const HoldingKey key = KeyOf(order);
  const OpenNotional before = ledger_.OpenOf(key);
  OpenNotional after = before;
  (order.IsBuy() ? after.buys : after.sells) += notional;
  const Wide value = ledger_.Value(key.contract, ledger_.HoldingOf(key).lots);
  const Wide reached = Absolute(order.IsBuy() ? value + after.buys : value - after.sells);
  if (std::max({after.buys, after.sells, reached}) > PowerOfTen(18)) {
    return HOLDING_TOO_LARGE;
  }
  const std::int32_t leverage = ledger_.LeverageOf(key.holder, key.contract);
  const Wide rise =
      ledger_.InitialMargin(key, after, leverage) - ledger_.InitialMargin(key, before, leverage);
  if (rise <= 0) {
    return NONE;
  }
  if (ledger_.TierOf(key.contract, reached).highest_leverage < leverage) {
    return HOLDING_TOO_LARGE;
  }
  const Wide above_mark = notional - ledger_.Value(key.contract, lots);
  const Wide loss = std::max<Wide>(0, order.IsBuy() ? above_mark : -above_mark);
  return rise + loss > ledger_.Available(key.holder) ? MARGIN_INSUFFICIENT : NONE;
}

Reason Contracts::CheckTriggered(const Symbol& symbol, const Order& order) const {
  OrderRequest checked = order;
  if (order.IsReducing() && order.quantity == limits::kMaxAmount) {
    const Wide step = std::max<std::int64_t>(1, symbol.filters.lot_multiple);
    checked.quantity =
        Narrow(RoundUp(std::max<std::int64_t>(1, symbol.filters.min_quantity), step) * step);
  }
  if (const Reason reason = CheckCToD(symbol, checked); reason != NONE) {
    return reason;
  }
  if (futures_.wallets[order.account].is_hedged == (order.holding_side == sbe::HoldingSide::BOTH)) {
    return WRONG_HOLDING_SIDE;
  }
  if (!order.on_mark && symbol.last_trade_price == 0) {
    return NOT_IN_THIS_PHASE;
  }
  const bool is_reached =
      order.on_mark
          ? order.IsReachedByMark(futures_.contracts.at(symbol.id).mark, symbol.price_scale)
          : engine_.IsReached(order, symbol.last_trade_price);
  return is_reached ? TRIGGER_REACHED : NONE;
}

void Contracts::NewOrder(Symbol& symbol, const OrderRequest& request) {
  Order order = OrderOf(request, engine_.context_.account);
  Reason reason = CheckAToB(order);
  if (reason == NONE) {
    reason = order.HasTrigger() ? CheckTriggered(symbol, order) : CheckCToD(symbol, order);
  }
  if (const std::int64_t most = ledger_.Closable(KeyOf(order), order.IsBuy());
      order.reduce_only && !order.HasTrigger() && most != 0) {
    order.quantity = order.leaves = std::min(order.quantity, most);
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
    reason = engine_.CheckStep26(symbol);
  }
  if (reason != NONE) {
    return engine_.Reject(reason);
  }
  engine_.account_symbols_.insert({order.account, symbol.id});
  if (order.HasTrigger()) {
    order.price = order.HasTriggeredLimit() ? order.price : order.trigger;
    return engine_.PlaceWaiting(symbol, order);
  }
  engine_.ComeIn(symbol, order);
  engine_.FollowTrades(symbol);
}

Reason Contracts::CheckReplacement(Symbol& symbol, const Order& before, const Order& after) {
  if (const Reason reason = CheckD(symbol, after); reason != NONE) {
    return reason;
  }
  if (after.IsReducing() && after.leaves > ledger_.Closable(KeyOf(after), after.IsBuy())) {
    return NOTHING_TO_REDUCE;
  }
  symbol.orders.at(before.id).leaves = 0;
  AfterLeavingBook(before);
  const Reason reason = CheckFToL(symbol, after);
  symbol.orders.at(before.id).leaves = before.leaves;
  return reason;
}

void Contracts::StartNext(Symbol& symbol) {
  Order reached = symbol.orders.at(symbol.next.front());
  OrderRequest request = reached;
  request.trigger = 0;
  request.on_mark = false;
  request.type = reached.HasTriggeredLimit() ? sbe::OrderType::LIMIT : sbe::OrderType::MARKET;
  if (!reached.HasTriggeredLimit()) {
    request.price = 0;
    request.time_in_force = sbe::TimeInForce::IOC;
  }
  if (reached.IsReducing()) {
    request.quantity = std::min(reached.leaves, ledger_.Closable(KeyOf(reached), reached.IsBuy()));
  }
  Order order = OrderOf(request, reached.account);
  order.other_id = reached.id;
  const bool passes = engine_.accounts_.at(order.account).status == sbe::AccountStatus::ACTIVE &&
                      CheckCToD(symbol, order) == NONE && CheckFToL(symbol, order) == NONE;
  reached.other_id = passes ? symbol.last_order_id + 1 : 0;
  engine_.RemoveFromBook(symbol, reached);
  engine_.ReportEnd(symbol, reached, sbe::ExecType::EXPIRED, sbe::OrderStatus::EXPIRED,
                    passes ? sbe::EndReason::TRIGGERED : sbe::EndReason::REJECTED);
  if (passes) {
    engine_.ComeIn(symbol, order);
    engine_.LookAtTrades(symbol);
  }
}

void Contracts::AfterResting(const Order& order) {
  if (!order.IsReducing()) {
    ledger_.OpenStake(order.account, order.symbol);
  }
}

void Contracts::AfterLeavingBook(const Order& order) {
  if (!order.IsReducing() &&
      ledger_.IsEmpty(order.account, *ledger_.FindStake(order.account, order.symbol))) {
    ledger_.Note({order.account});
  }
}

OpenNotional Contracts::OpenOfBothSides(const Order& order) const {
  const OpenNotional first = ledger_.OpenOf({order.account, order.symbol, false});
  const OpenNotional second = ledger_.OpenOf({order.account, order.symbol, true});
  return {first.buys + second.buys, first.sells + second.sells};
}

// ---- §4 ----

bool Contracts::WouldBeFilled(const Symbol& symbol, const Order& taker) const {
  ModelEngine copy = engine_;
  Order order = taker;
  copy.MatchAndRest(copy.symbols_.at(symbol.id), order);
  return order.cumulative_quantity == order.quantity;
}

HoldingKey Contracts::HeldBy(const Order& order) const {
  return order.account == futures_.contracts.at(order.symbol).fund_account
             ? HoldingKey{FundOf(order.symbol), order.symbol}
             : KeyOf(order);
}

Booking Contracts::BookingOf(const Symbol& symbol, const Order& order, const Order& maker,
                             std::int64_t lots) const {
  const Wide notional = symbol.notional.Floor(maker.price, lots);
  const std::int32_t fee_ppm = order.id == maker.id ? symbol.maker_fee_ppm : symbol.taker_fee_ppm;
  return {.key = HeldBy(order),
          .lots = order.IsBuy() ? lots : -lots,
          .notional = notional,
          .fee = order.is_forced ? 0 : engine_.Fee(notional, fee_ppm),
          .is_liquidation = order.is_forced};
}

bool Contracts::TryMatch(Symbol& symbol, Order& maker, Order& taker, std::int64_t lots) {
  Futures copy;
  copy.contracts = futures_.contracts;
  copy.wallets = {{maker.account, futures_.wallets[maker.account]},
                  {taker.account, futures_.wallets[taker.account]}};
  FuturesLedger trial(copy, engine_.symbols_);
  const auto bears = [&](const Order& order) {
    const Wide before = copy.wallets[order.account].money;
    trial.Book(BookingOf(symbol, order, maker, lots));
    return trial.HealthOf(trial.ScopeOf(KeyOf(order))).equity >= 0 &&
           (copy.wallets[order.account].money >= before ||
            trial.HealthOf({order.account}).equity >= 0);
  };
  if (!bears(maker)) {
    const bool before = engine_.events_.AnswerNobody(true);
    engine_.EndResting(symbol, maker.id, sbe::ExecType::EXPIRED, sbe::OrderStatus::EXPIRED,
                       sbe::EndReason::NO_EQUITY, {});
    engine_.events_.AnswerNobody(before);
    return false;
  }
  if (!taker.is_forced && !bears(taker)) {
    engine_.ReportEnd(symbol, taker, sbe::ExecType::EXPIRED, sbe::OrderStatus::EXPIRED,
                      sbe::EndReason::NO_EQUITY);
    return false;
  }
  return true;
}

void Contracts::BookMatch(const Symbol& symbol, Order& maker, Order& taker, std::int64_t lots) {
  for (Order* order : {&maker, &taker}) {
    const Booking booking = BookingOf(symbol, *order, maker, lots);
    const Booked booked = ledger_.Book(booking);
    order->last_match = {.profit = booked.profit, .fee = booking.fee, .funding = booked.funding};
  }
}

void Contracts::AfterReports(Symbol& symbol, const Order& maker, const Order& taker) {
  for (const Order* order : {&maker, &taker}) {
    Report(HeldBy(*order), {.what = sbe::HoldingChange::TRADE,
                            .profit = order->last_match.profit,
                            .amount = -order->last_match.fee,
                            .funding = -order->last_match.funding,
                            .trade_id = symbol.last_trade_id});
  }
  CancelLarger(maker.account, symbol);
  CancelLarger(taker.account, symbol);
}

void Contracts::CancelLarger(std::uint64_t account, Symbol& symbol) {
  std::vector<std::uint64_t> larger;
  for (const auto& [id, order] : symbol.orders) {
    if (order.account == account && order.IsReducing() && !order.HasTrigger() &&
        order.leaves > ledger_.Closable(KeyOf(order), order.IsBuy())) {
      larger.push_back(id);
    }
  }
  const bool before = engine_.events_.AnswerNobody(true);
  for (const std::uint64_t id : larger) {
    engine_.CancelResting(symbol, id, sbe::EndReason::HOLDING_REDUCED, {});
  }
  engine_.events_.AnswerNobody(before);
}

// ---- forced orders, §7 ----

Wide Contracts::BandLimit(std::uint32_t contract, std::int64_t held) const {
  const Wide tick = PowerOfTen(8 - engine_.symbols_.at(contract).price_scale);
  const Wide mark = futures_.contracts.at(contract).mark;
  return held > 0 ? RoundUp(mark * 99 / 100, tick) : RoundDown(mark * 101 / 100, tick);
}

Wide Contracts::Force(const HoldingKey& key, std::int64_t lots, Wide limit_ticks) {
  Symbol& symbol = engine_.symbols_.at(key.contract);
  OrderRequest request;
  request.symbol = key.contract;
  request.side = ledger_.HoldingOf(key).lots > 0 ? sbe::Side::SELL : sbe::Side::BUY;
  request.type = sbe::OrderType::LIMIT;
  request.time_in_force = sbe::TimeInForce::IOC;
  request.price = Narrow(limit_ticks);
  request.quantity = lots;
  request.holding_side = ledger_.SideOf(key);
  request.client_order_id = "autoclose-" + std::to_string(symbol.last_order_id + 1);
  Order order =
      OrderOf(request, key.holder >= kFirstFund ? futures_.contracts.at(key.contract).fund_account
                                                : key.holder);
  order.is_forced = true;
  if (symbol.status != sbe::TradingStatus::TRADING || !symbol.Crosses(order.IsBuy(), order.price) ||
      engine_.AllOpenOrders() >= engine_.limits_.max_orders) {
    return 0;
  }
  engine_.ComeIn(symbol, order);
  engine_.LookAtTrades(symbol);
  return order.cumulative_quote;
}

}  // namespace lockstep::model
