#include "engine/perpetual/perpetual_orders.h"

#include <algorithm>
#include <charconv>
#include <string_view>

#include "engine/checks/book_probe.h"
#include "engine/checks/order_checks.h"
#include "engine/perpetual/risk/margin.h"
#include "engine/state/guard_table.h"

namespace lockstep {

PerpetualOrders::PerpetualOrders(Arena& arena, EngineState& engine, CurrentCommand& current,
                                 EventWriter& events, Matcher& matcher, PerpetualState& state)
    : engine_(engine),
      current_(current),
      matcher_(matcher),
      state_(state),
      reporter_(engine, current, events),
      positions_(engine, events, state),
      simulator_(arena, engine, state),
      checks_(engine, state, simulator_),
      surplus_(arena, engine, reporter_, matcher, state),
      exits_(engine, state) {}

// ---- new orders ----

RejectReason PerpetualOrders::NewOrder(OrderRequest& request) {
  OrderParties& parties = current_.parties;
  if (const RejectReason reason = checks_.CheckNewOrder(parties, request);
      reason != RejectReason::NONE) {
    return reporter_.RejectOrder(reason, request.client_id);
  }
  engine_.accounts.EnsureRow(current_.context.account, parties.account);
  if (request.HasTrigger()) {
    PlaceStop(parties, request);
  } else {
    matcher_.stops().AfterTaker(Place(parties, request));
  }
  return RejectReason::NONE;
}

void PerpetualOrders::PlaceStop(OrderParties& parties, OrderRequest& request) {
  // Every open order has a price.
  if (request.price_ticks == 0) {
    const OrderAttributes& attributes = request.attributes;
    request.price_ticks = attributes.stop_price != 0 ? attributes.stop_price
                          : attributes.on_mark != 0
                              ? MarkOf(parties.symbol).FollowedBy(request.side)
                              : engine_.symbols[parties.symbol].record.last_price_ticks;
  }
  OrderAttributes attributes{};
  attributes.trailing_delta = request.attributes.trailing_delta;
  attributes.peg = request.attributes.peg;
  attributes.stop_price = request.attributes.stop_price;
  attributes.on_mark = request.attributes.on_mark;
  const OrderSlot slot = Create(parties, request, 0);
  Stage stage = Stage::kWaiting;
  if (!OpeningClientId(engine_.rules(), request).empty()) {
    stage = exits_.Add(slot);
  } else if (request.attributes.ends_with_position != 0 && state_.Reducible(slot) == 0) {
    state_.SetTie(slot, Tie::kAwaitsPosition);
    state_.reducing.AwaitPosition(engine_.orders[slot]);
  }
  engine_.orders.Accept(
      slot, attributes, stage, 0,
      attributes.trailing_delta != 0 ? MarkOf(parties.symbol).FollowedBy(request.side) : 0);
  const Order& order = engine_.orders[slot];
  reporter_.ReportOrder(engine_.symbols[parties.symbol], order, OrderReport::New());
  current_.outcome.RecordOrder(order, OrderStatus::NEW);
}

OrderSlot PerpetualOrders::Create(OrderParties& parties, const OrderRequest& request,
                                  std::uint64_t other_id) {
  const OrderSlot slot = engine_.CreateOrder(engine_.symbols[parties.symbol], parties, request);
  state_.AddOrder(slot, {.profit = 0,
                         .funding = 0,
                         .other_id = other_id,
                         .expires_s = request.attributes.expires_s,
                         .side = PositionSideOf(request),
                         .is_reducing = IsReducing(request),
                         .is_forced = forced_ != nullptr,
                         .is_post_only = request.attributes.post_only != 0,
                         .has_price_protection = request.attributes.price_protect != 0,
                         .ends_with_position = request.attributes.ends_with_position != 0,
                         .tie = Tie::kNone});
  return slot;
}

Taker PerpetualOrders::Place(OrderParties& parties, const OrderRequest& request,
                             std::uint64_t other_id) {
  const OrderSlot slot = Create(parties, request, other_id);
  engine_.orders.Attach(slot, {.working_ns = engine_.clock.now_ns, .peg = request.attributes.peg},
                        {});
  if (state_.ReducingCount(parties.pair) != 0 && !IsReducing(request) && other_id == 0 &&
      forced_ == nullptr) {
    exits_.Claim(slot);
  }
  const Taker taker = matcher_.Submit(engine_.symbols[parties.symbol], slot);
  surplus_.EndMatches(parties.pair);
  return taker;
}

Taker PerpetualOrders::PlaceExit(OrderParties& parties, const OrderRequest& request,
                                 std::uint64_t stop_id, const Bracket& bracket) {
  if (const OrderSlot opening = engine_.orders.Find(parties.symbol, bracket.opening_id);
      opening != kNoOrder) {
    matcher_.Cancel(opening, EndReason::HOLDING_REDUCED);
  }
  const auto held = [&] {
    return ReducibleLots(state_.risk, parties.account, parties.symbol, PositionSideOf(request),
                         request.side == kBuy);
  };
  const std::int64_t before = held();
  const Taker taker = Place(parties, request, stop_id);
  exits_.OnClosed(parties.symbol, bracket, before - held());
  return taker;
}

RejectReason PerpetualOrders::Replace(OrderSlot slot, Replacement replacement,
                                      const ReplaceOptions& options) {
  const Order& order = engine_.orders[slot];
  Symbol& symbol = engine_.symbols[order.symbol];
  if (options.side != 0 && options.side != order.side) {
    return reporter_.RejectOrder(RejectReason::INVALID_SIDE, replacement.client_id, slot);
  }
  if (options.must_reduce && !state_.OrderAt(slot).is_reducing) {
    return reporter_.RejectOrder(RejectReason::WRONG_HOLDING_SIDE, replacement.client_id, slot);
  }
  if (options.peg != 0) {
    if (!Peg::IsValid(options.peg)) {
      return reporter_.RejectOrder(RejectReason::INVALID_PEG, replacement.client_id, slot);
    }
    replacement.price_ticks = FindPegPrice(engine_.orders.book(), symbol, order.side, options.peg);
    if (replacement.price_ticks == 0) {
      return reporter_.RejectOrder(RejectReason::NOTHING_TO_PEG_TO, replacement.client_id, slot);
    }
  }
  RejectReason reason = CheckReplacement(engine_, symbol, slot, replacement);
  // Like Binance, cancel an order that has nothing left to fill, or that may not take and would.
  // A FIX client, which names its replacements, expects a rejection instead.
  const bool is_used_up = replacement.quantity_lots <= order.quantity_lots - order.leaves_lots;
  const bool would_take = reason == RejectReason::WOULD_TAKE_LIQUIDITY &&
                          checks_.CheckMarkBand(order.symbol, order.side,
                                                replacement.price_ticks) == RejectReason::NONE;
  if ((is_used_up || would_take) && replacement.client_id.empty() &&
      engine_.rules() >= kRulesOfContractOrders) {
    matcher_.Cancel(slot, EndReason::CANCEL_REPLACE);
    return RejectReason::NONE;
  }
  if (reason == RejectReason::NONE) {
    reason = BeginReplacement(slot, replacement.price_ticks, replacement.leaves_lots);
  }
  if (reason != RejectReason::NONE) {
    return reporter_.RejectOrder(reason, replacement.client_id, slot);
  }
  OrderAttributes attributes = engine_.orders.attributes.Of(slot);
  attributes.peg = options.peg;
  engine_.orders.attributes.Amend(slot, attributes);
  const std::uint32_t pair = order.account_symbol;
  const Taker taker = matcher_.Resubmit(symbol, slot, replacement);
  surplus_.EndMatches(pair);
  matcher_.stops().AfterTaker(taker);
  return RejectReason::NONE;
}

bool PerpetualOrders::ExpireOrders(std::uint32_t max_orders) {
  for (std::uint32_t i = 0; i < max_orders && state_.FirstExpired() != kNoOrder; ++i) {
    const OrderSlot slot = state_.FirstExpired();
    matcher_.End(slot, 0,
                 state_.OrderAt(slot).tie == Tie::kExit
                     ? OrderReport::Canceled(EndReason::HOLDING_REDUCED, {})
                     : OrderReport::Expired(EndReason::GOOD_TILL_DATE));
  }
  return state_.FirstExpired() == kNoOrder;
}

RejectReason PerpetualOrders::BeginReplacement(OrderSlot slot, std::int64_t price_ticks,
                                               std::int64_t lots) {
  const Order& order = engine_.orders[slot];
  RejectReason reason = checks_.CheckMarkBand(order.symbol, order.side, price_ticks);
  if (reason != RejectReason::NONE) {
    return reason;
  }
  OrderRequest request = OrderRequest::From(order);
  request.price_ticks = price_ticks;
  request.quantity_lots = lots;
  request.attributes.holding_side = static_cast<std::uint8_t>(state_.OrderAt(slot).side);
  request.attributes.reduce_only = state_.OrderAt(slot).IsReduceOnly() ? 1 : 0;
  if (state_.OrderAt(slot).is_reducing &&
      lots > state_.Reducible(slot) - state_.LotsAhead(order.account_symbol, request, slot)) {
    return RejectReason::NOTHING_TO_REDUCE;
  }
  state_.AddRestingLots(slot, -order.leaves_lots);
  reason = checks_.CheckMargin(order.account, order.symbol, request,
                               &CachedMarginOf(state_.risk, order.account));
  if (reason != RejectReason::NONE) {
    state_.AddRestingLots(slot, order.leaves_lots);
  }
  return reason;
}

void PerpetualOrders::PlaceForced(const ForcedOrder& order, ForcedTrades& trades) {
  const auto contract = static_cast<SymbolSlot>(order.contract);
  const Symbol& symbol = engine_.symbols[contract];
  const std::uint8_t side = order.is_buy ? kBuy : kSell;
  const AccountSlot account = FuturesState::IsFund(order.account) ? state_.Contract(contract).fund
                                                                  : AccountSlot{order.account};
  OrderParties parties{
      .account = account, .symbol = contract, .pair = engine_.orders.pairs.Find(account, contract)};
  const bool has_slot = state_.risk.Has(Safeguard::kFreePlace) || engine_.HasRoomForOrder();
  // The next second tries again.
  if (symbol.record.status != sbe::TradingStatus::TRADING ||
      !symbol.Crosses(side, order.limit_ticks) || parties.pair == 0 || !has_slot) {
    return;
  }
  // Clients recognise a liquidation by this prefix.
  constexpr std::string_view kPrefix = "autoclose-";
  std::array<char, limits::kMaxClientOrderIdBytes> id{};
  std::ranges::copy(kPrefix, id.begin());
  const char* const end = std::to_chars(id.data() + kPrefix.size(), id.data() + id.size(),
                                        symbol.record.last_order_id + 1)
                              .ptr;
  OrderRequest request{.price_ticks = order.limit_ticks,
                       .quantity_lots = order.lots,
                       .quote_quantity = 0,
                       .side = side,
                       .type = kLimit,
                       .time_in_force = kImmediateOrCancel,
                       .self_trade_prevention = 0,
                       .client_id = {id.data(), static_cast<std::size_t>(end - id.data())}};
  request.attributes.holding_side = static_cast<std::uint8_t>(order.side);
  forced_ = &trades;
  simulator_.set_taker_forced(true);
  const Taker taker = Place(parties, request);
  simulator_.set_taker_forced(false);
  forced_ = nullptr;
  // The stops that it has triggered trade later in this entry.
  if (taker.last_fill_price_ticks != 0) {
    matcher_.stops().TriggerByTrades(taker);
  }
}

// ---- stops ----

WatchedPrice PerpetualOrders::MarkOf(SymbolSlot slot) const {
  return {.is_mark = true,
          .floor_ticks = checks_.MarkTicks(slot, true),
          .ceiling_ticks = checks_.MarkTicks(slot, false)};
}

void PerpetualOrders::TriggerByMark(SymbolSlot slot) {
  if (!state_.risk.Contract(slot).is_stale) {
    matcher_.stops().TriggerByMark(engine_.symbols[slot], MarkOf(slot));
  }
}

OrderRequest PerpetualOrders::RequestAfterTrigger(OrderSlot slot) const {
  const Order& order = engine_.orders[slot];
  const ContractOrder& fields = state_.OrderAt(slot);
  const bool has_limit = HasLimit(order.type);
  OrderRequest request{.price_ticks = has_limit ? order.price_ticks : 0,
                       .quantity_lots = order.leaves_lots,
                       .quote_quantity = 0,
                       .side = order.side,
                       .type = fields.is_post_only ? kLimitMaker
                               : has_limit         ? kLimit
                                                   : kMarket,
                       .time_in_force = has_limit ? order.time_in_force : kImmediateOrCancel,
                       .self_trade_prevention = order.self_trade_prevention,
                       .client_id = {}};
  request.attributes.holding_side = static_cast<std::uint8_t>(fields.side);
  request.attributes.reduce_only = fields.IsReduceOnly() ? 1 : 0;
  request.attributes.expires_s = has_limit ? fields.expires_s : 0;
  request.attributes.peg = engine_.orders.attributes.Of(slot).peg;
  if (request.attributes.peg != 0) {
    // If the level does not exist, the price is 0 and the order fails its checks.
    request.price_ticks = FindPegPrice(engine_.orders.book(), engine_.symbols[order.symbol],
                                       order.side, request.attributes.peg);
  }
  request.price_ticks = checks_.TriggeredLimit(order.symbol, order.side, request.price_ticks);
  if (fields.is_reducing) {
    const std::int64_t room =
        state_.Reducible(slot) - state_.LotsAhead(order.account_symbol, request, kNoOrder);
    request.quantity_lots = std::min(order.leaves_lots, room);
  }
  if (fields.tie == Tie::kExit) {
    request.quantity_lots = std::min(request.quantity_lots, state_.brackets[slot].lots);
  }
  return request;
}

void PerpetualOrders::ActivateStop(OrderSlot slot) {
  const Order stop = engine_.orders[slot];  // a copy, because the new order may reuse the slot
  if (stop.stage == Stage::kReleased) {     // an exit, which now starts to watch the price
    Symbol& symbol = engine_.symbols[stop.symbol];
    engine_.orders.attributes.SetStage(symbol, slot, Stage::kWaiting);
    matcher_.stops().TriggerAt(symbol, symbol.record.last_price_ticks);
    return;
  }
  const bool is_exit = state_.OrderAt(slot).tie == Tie::kExit;
  const Bracket bracket = is_exit ? state_.brackets[slot] : Bracket{};
  OrderParties parties{.account = stop.account, .symbol = stop.symbol, .pair = stop.account_symbol};
  if (state_.OrderAt(slot).has_price_protection && checks_.IsLastFarFromMark(stop.symbol)) {
    matcher_.End(slot, 0, OrderReport::Expired(EndReason::PRICE_PROTECTION));
    return;
  }
  OrderRequest request = RequestAfterTrigger(slot);
  const bool would_take = request.type == kLimitMaker &&
                          engine_.symbols[stop.symbol].Crosses(request.side, request.price_ticks);
  const bool is_accepted =
      state_.MayPlace(stop.account, stop.symbol, request) && !would_take &&
      checks_.AdmitsTriggered(parties, request) &&
      checks_.CheckMargin(stop.account, stop.symbol, request) == RejectReason::NONE;
  const std::uint64_t new_id = engine_.symbols[stop.symbol].record.last_order_id + 1;
  state_.OrderAt(slot).other_id = is_accepted ? new_id : 0;
  const OrderBinding* const binding = BindingOf(engine_, slot);  // it outlasts the stop
  matcher_.End(slot, 0,
               OrderReport::Expired(is_accepted ? EndReason::TRIGGERED : EndReason::REJECTED));
  if (is_accepted) {
    request.client_id = stop.ClientId();
    matcher_.stops().TriggerByTrades(is_exit ? PlaceExit(parties, request, stop.id, bracket)
                                             : Place(parties, request, stop.id));
    if (binding != nullptr) {
      engine_.guards->Bind(engine_.orders.Find(stop.symbol, new_id),
                           {new_id, stop.symbol, binding->connection});
    }
  }
}

// ---- matches ----

void PerpetualOrders::Settle(const Taker& taker, OrderSlot maker_slot, std::int64_t price_ticks,
                             Settlement& s) {
  const Order& maker = engine_.orders[maker_slot];
  const bool taker_buys = taker.order->side == kBuy;
  const FuturesParty party{.account = maker.account, .side = state_.OrderAt(maker_slot).side};
  const FeeRates rates = simulator_.RatesFor(maker, taker.account);
  const TradeResult result =
      forced_ != nullptr
          ? forced_->Book(party, s.lots, price_ticks, rates.maker_ppm)
          : BookTrade(state_.risk,
                      {.contract = maker.symbol,
                       .maker = party,
                       .taker = {.account = taker.account, .side = state_.OrderAt(taker.slot).side},
                       .is_taker_buying = taker_buys,
                       .lots = s.lots,
                       .price_ticks = price_ticks,
                       .rates = rates});
  state_.AddRestingLots(maker_slot, -s.lots);
  state_.OrderAt(maker_slot).profit = result.maker.profit;
  state_.OrderAt(taker.slot).profit = result.taker.profit;
  state_.OrderAt(maker_slot).funding = -result.maker.funding;
  state_.OrderAt(taker.slot).funding = -result.taker.funding;
  fees_ = {result.maker.fee, result.taker.fee};
  s.buyer_fee = taker_buys ? result.taker.fee : result.maker.fee;
  s.seller_fee = taker_buys ? result.maker.fee : result.taker.fee;
  for (const OrderSlot slot : {maker_slot, taker.slot}) {
    if (state_.OrderAt(slot).tie == Tie::kOpening) [[unlikely]] {
      exits_.OnFill(slot, s.lots);
    }
  }
}

void PerpetualOrders::AfterFill(const Taker& taker, OrderSlot maker_slot) {
  const Order& maker = engine_.orders[maker_slot];
  for (const OrderSlot slot : {maker_slot, taker.slot}) {
    const Order& order = engine_.orders[slot];
    positions_.ReportPosition(order.account, order.symbol, state_.OrderAt(slot).side,
                              {.what = sbe::HoldingChange::TRADE,
                               .profit = state_.OrderAt(slot).profit,
                               .amount = -fees_[slot == maker_slot ? 0 : 1],
                               .funding = state_.OrderAt(slot).funding,
                               .trade_id = engine_.symbols[order.symbol].record.last_trade_id});
    state_.OrderAt(slot).profit = 0;
  }
  surplus_.CancelLarger(maker.account_symbol, taker.slot);
  if (taker.account != maker.account) {
    surplus_.CancelLarger(taker.order->account_symbol, taker.slot);
  }
  surplus_.RecordMaker(maker.account_symbol);
}

}  // namespace lockstep
