// Orders with a trigger: §13 of docs/matching.md.
#include <algorithm>

#include "engine/engine_core.h"
#include "engine/perpetual/perpetual_markets.h"

namespace lockstep {
namespace {

constexpr std::uint8_t kPostOnly = 2;  // TradingStatus
constexpr std::uint8_t kTrading = 1;

// Between the trigger and the worst price of an order that names no price: 5 %.
constexpr std::int64_t kProtectionPpm = 50'000;

// Whether orders that are next may come in.
bool MayStart(const Symbol& symbol) {
  return symbol.record.status == kTrading || symbol.IsCollecting();
}

}  // namespace

std::int64_t MatchingEngine::Impl::ProtectedPrice(const Symbol& symbol, std::uint8_t side,
                                                  std::int64_t trigger) {
  const Int128 multiple = std::max<std::int64_t>(symbol.record.filters.tick_multiple, 1);
  const Int128 unit = multiple * limits::kPpm;
  const Int128 scaled =
      static_cast<Int128>(trigger) *
      (side == kBuy ? limits::kPpm + kProtectionPpm : limits::kPpm - kProtectionPpm);
  // Rounded toward the trigger.
  const Int128 price = (side == kBuy ? scaled : scaled + unit - 1) / unit * multiple;
  return static_cast<std::int64_t>(std::clamp<Int128>(price, multiple, INT64_MAX));
}

RejectReason MatchingEngine::Impl::CheckBandAround(const Symbol& symbol, std::uint8_t side,
                                                   std::int64_t price, std::int64_t reference) {
  const Filters& filters = symbol.record.filters;
  const std::uint32_t up = side == kBuy ? filters.bid_up_ppm : filters.ask_up_ppm;
  const std::uint32_t down = side == kBuy ? filters.bid_down_ppm : filters.ask_down_ppm;
  const Int128 scaled = static_cast<Int128>(price) * limits::kPpm;
  return (up != 0 && scaled > static_cast<Int128>(reference) * up) ||
                 (down != 0 && scaled < static_cast<Int128>(reference) * down)
             ? RejectReason::PRICE_OUTSIDE_BAND
             : RejectReason::NONE;
}

RejectReason MatchingEngine::Impl::CheckConditional(const Symbol& symbol, OrderRequest& request,
                                                    bool pending) const {
  const bool has_limit = HasLimit(request.type);
  const bool names_limit = has_limit && (request.peg == 0 || request.named_ticks != 0);
  if (!symbol.IsOpenForOrders()) {
    return RejectReason::MARKET_CLOSED;
  }
  if (request.side != kBuy && request.side != kSell) {
    return RejectReason::INVALID_SIDE;
  }
  if (request.type > kTakeProfitLimit) {
    return RejectReason::INVALID_ORDER_TYPE;
  }
  if (request.time_in_force < kGoodTillCancel ||
      request.time_in_force > (has_limit ? kFillOrKill : kGoodTillCancel)) {
    return RejectReason::INVALID_TIME_IN_FORCE;
  }
  if (!IsSelfTradeMode(request.self_trade_prevention)) {
    return RejectReason::INVALID_SELF_TRADE_PREVENTION;
  }
  if (symbol.record.status == kPostOnly) {
    return RejectReason::POST_ONLY_MARKET;
  }
  if (!IsValidClientId(request.client_id)) {
    return RejectReason::INVALID_CLIENT_ORDER_ID;
  }
  if (names_limit ? request.price_ticks <= 0 : request.price_ticks != 0) {
    return RejectReason::INVALID_PRICE;
  }
  if (request.quantity_lots <= 0 || request.quantity_lots > limits::kMaxAmount ||
      request.quote_quantity != 0) {
    return RejectReason::INVALID_QUANTITY;
  }
  const bool trails = request.trailing_delta != 0;
  if (request.stop_ticks < 0 || (request.stop_ticks == 0 && !trails) ||
      (trails && (request.trailing_delta < kMinTrailingDelta ||
                  request.trailing_delta > kMaxTrailingDelta))) {
    return RejectReason::INVALID_TRIGGER;
  }
  if (request.stop_ticks == 0 && symbol.record.last_price_ticks == 0) {
    return RejectReason::NOT_IN_THIS_PHASE;
  }
  const std::int64_t trigger = FirstTrigger(symbol, request);
  if (!names_limit) {
    request.price_ticks = ProtectedPrice(symbol, request.side, trigger);
  }
  RejectReason reason =
      request.stop_ticks == 0 ? RejectReason::NONE : CheckPriceFilters(symbol, request.stop_ticks);
  if (reason == RejectReason::NONE && names_limit) {
    reason = CheckPriceFilters(symbol, request.price_ticks);
  }
  if (reason == RejectReason::NONE) {
    reason = CheckQuantityFilters(symbol, request.quantity_lots);
  }
  if (reason == RejectReason::NONE) {
    reason = CheckNotional(symbol, request.side, request.price_ticks, request.quantity_lots);
  }
  if (reason != RejectReason::NONE || pending) {
    return reason;
  }
  if (names_limit && trigger != 0) {
    reason = CheckBandAround(symbol, request.side, request.price_ticks, trigger);
  }
  return reason == RejectReason::NONE ? CheckTrigger(symbol, request) : reason;
}

RejectReason MatchingEngine::Impl::CheckTrigger(const Symbol& symbol, const OrderRequest& request) {
  const std::int64_t last = symbol.record.last_price_ticks;
  const bool must_rise = WaitsForRise(request.type, request.side);
  if (last == 0) {
    return RejectReason::NOT_IN_THIS_PHASE;
  }
  const bool is_reached = must_rise ? last >= request.stop_ticks : last <= request.stop_ticks;
  return request.stop_ticks != 0 && is_reached ? RejectReason::TRIGGER_REACHED : RejectReason::NONE;
}

void MatchingEngine::Impl::ReadTerms(const OrderAttributes& terms, OrderRequest& request) const {
  if (IsConditional(request)) {
    request.stop_ticks = terms.stop_price;
    request.trailing_delta = rules_ >= kRulesOfTrails ? terms.trailing_delta : 0;
  }
  request.display_lots = rules_ >= kRulesOfIcebergs ? terms.display_quantity : 0;
  request.holding_side = static_cast<HoldingSide>(terms.holding_side);
  request.is_reduce_only = terms.reduce_only != 0;
  request.is_on_mark = terms.on_mark != 0;
  request.peg = rules_ >= kRulesOfPegs ? terms.peg : 0;
}

RejectReason MatchingEngine::Impl::CheckOrder(const Symbol& symbol, OrderRequest& request,
                                              bool pending) const {
  if (symbol.is_contract) {
    return RejectReason::INVALID_ORDER_TYPE;
  }
  RejectReason reason = request.peg != 0         ? CheckPegged(symbol, request, pending)
                        : IsConditional(request) ? CheckConditional(symbol, request, pending)
                                                 : CheckForm(symbol, request);
  // The band moves with the price until the order comes in.
  if (pending && reason == RejectReason::PRICE_OUTSIDE_BAND) {
    reason = RejectReason::NONE;
  }
  return reason != RejectReason::NONE || request.display_lots == 0 ? reason
                                                                   : CheckDisplay(symbol, request);
}

RejectReason MatchingEngine::Impl::NewExtended(std::uint32_t symbol, OrderRequest request) {
  RejectReason reason = FindParties(symbol, 0, true);
  if (reason == RejectReason::NONE && symbols_[symbol_].is_contract) {
    return contracts_->NewOrder(request);
  }
  if (reason == RejectReason::NONE) {
    reason = CheckOrder(symbols_[symbol_], request, false);
  }
  if (reason == RejectReason::NONE) {
    reason = CheckPlacement(account_, symbol_, pair_, request);
  }
  if (reason != RejectReason::NONE) {
    return RefuseNew(reason, request);
  }
  PlaceExtended(request);
  return RejectReason::NONE;
}

void MatchingEngine::Impl::PlaceExtended(const OrderRequest& request) {
  Symbol& symbol = symbols_[symbol_];
  const std::uint32_t slot = TakeOrder(account_, symbol_, request);
  const Order& order = book_.orders[slot];
  ledger_.Lock(account_, symbol.LockedAsset(order.side),
               symbol.Lock(order.side, order.price_ticks, order.leaves_lots));
  const bool follows = request.trailing_delta != 0 && request.stop_ticks == 0;
  AddTerms(slot, {.stop_ticks = request.stop_ticks,
                  .stage = order.HasTrigger() ? Stage::kWaiting : Stage::kBook,
                  .trailing_delta = request.trailing_delta,
                  .trailing_ns = follows ? now_ns_ : 0,
                  .extreme_ticks = follows ? symbol.record.last_price_ticks : 0,
                  .display_lots = request.display_lots,
                  .peg = request.peg,
                  .named_ticks = request.named_ticks});
  AttachOrder(slot);
  digest_ += OrderDigest(order);
  if (!order.HasTrigger()) {
    FollowTrades(Work(symbol, slot));
    return;
  }
  ReportOrder(symbol, order, {.type = ExecType::NEW, .status = OrderStatus::NEW});
  RememberOrder(order, OrderStatus::NEW);
}

void MatchingEngine::Impl::AddTerms(std::uint32_t slot, const TriggerState& state) {
  Order& order = book_.orders[slot];
  Symbol& symbol = symbols_[order.symbol];
  order.stage = state.stage;
  order.is_extended = true;
  triggers_[slot] = {.price_ticks = state.stop_ticks,
                     .working_ns = state.working_ns,
                     .order_id = order.id,
                     .parent = 0,
                     .left = 0,
                     .right = 0,
                     .next = 0,
                     .previous = 0,
                     .list = state.list,
                     .display_lots = state.display_lots,
                     .hidden_lots = 0};
  trails_[slot] = {.extreme_ticks = 0,
                   .stop_ticks = state.stop_ticks,
                   .since_ns = state.trailing_ns,
                   .farther = 0,
                   .nearer = 0,
                   .child = 0,
                   .delta = static_cast<std::uint16_t>(state.trailing_delta),
                   .peg = state.peg,
                   .is_on_mark = state.is_on_mark,
                   .named_ticks = state.named_ticks};
  symbol.quiet_prices = {};
  ++trigger_count_;
  trail_count_ += state.trailing_delta != 0 ? 1U : 0U;
  iceberg_count_ += state.display_lots != 0 ? 1U : 0U;
  peg_count_ += state.peg != 0 || order.type == kMarket ? 1U : 0U;
  if (state.stage == Stage::kReached || state.stage == Stage::kReleased) {
    Enqueue(symbol, slot, state.stage);
  } else if (state.stage == Stage::kPending) {
    triggers_.Append(symbol.pending, slot);
  } else if (state.stage == Stage::kDeferred) {
    triggers_.Append(symbol.deferred, slot);
  } else if (state.stage == Stage::kWaiting && state.extreme_ticks != 0) {
    trails_.Begin(symbol.TrailsOf(order.side), slot, state.extreme_ticks);
  } else if (state.stage == Stage::kWaiting) {
    triggers_.Add(symbol.TreeOf(order, state.is_on_mark), slot);
  }
  digest_ += TriggerDigest(slot);
  CountTerms(slot, 1);
}

void MatchingEngine::Impl::RemoveTerms(std::uint32_t slot) {
  if (symbols_[book_.orders[slot].symbol].is_contract) {
    contracts_->Forget(slot);
  }
  CountTerms(slot, -1);
  digest_ -= TriggerDigest(slot);
  --trigger_count_;
  trail_count_ -= trails_[slot].delta != 0 ? 1U : 0U;
  iceberg_count_ -= triggers_[slot].display_lots != 0 ? 1U : 0U;
  peg_count_ -= trails_[slot].peg != 0 || book_.orders[slot].type == kMarket ? 1U : 0U;
  if (const std::uint32_t at = triggers_[slot].list; at != 0) {
    OrderList& list = lists_[at];
    digest_ -= ListDigest(list);
    list.orders[list.PlaceOf(slot)] = 0;
    digest_ += ListDigest(list);
  }
}

MatchingEngine::Impl::TriggerState MatchingEngine::Impl::TriggerOf(std::uint32_t slot) const {
  const Trail& trail = trails_[slot];
  const bool trails = trail.delta != 0;
  return {.stop_ticks = trails ? trail.stop_ticks : triggers_[slot].price_ticks,
          .working_ns = triggers_[slot].working_ns,
          .stage = book_.orders[slot].stage,
          .trailing_delta = trail.delta,
          .trailing_ns = trail.since_ns,
          .extreme_ticks = trail.since_ns != 0 ? trail.extreme_ticks : 0,
          .list = triggers_[slot].list,
          .display_lots = triggers_[slot].display_lots,
          .peg = trail.peg,
          .named_ticks = trail.named_ticks,
          .is_on_mark = trail.is_on_mark};
}

void MatchingEngine::Impl::StopWaiting(Symbol& symbol, std::uint32_t slot) {
  const Order& order = book_.orders[slot];
  switch (order.stage) {
    case Stage::kWaiting:
      if (trails_[slot].since_ns != 0) {
        trails_.End(symbol.TrailsOf(order.side), slot);
      } else {
        triggers_.Remove(symbol.TreeOf(order, trails_[slot].is_on_mark), slot);
      }
      break;
    case Stage::kReached:
    case Stage::kReleased:
      Dequeue(symbol, slot);
      break;
    case Stage::kPending:
      triggers_.Remove(symbol.pending, slot);
      break;
    case Stage::kDeferred:
      triggers_.Remove(symbol.deferred, slot);
      break;
    case Stage::kBook:
    case Stage::kPicked:
      break;
  }
}

// ---- a price moves ----

// All prices of a taker lie between its first and its last one.
void MatchingEngine::Impl::ReachByTrades(const Taker& taker) {
  Reach(*taker.symbol, taker.first_fill_price_ticks);
  if (taker.last_fill_price_ticks != taker.first_fill_price_ticks) {
    Reach(*taker.symbol, taker.last_fill_price_ticks);
  }
}

void MatchingEngine::Impl::FollowTrades(const Taker& taker) {
  if (taker.last_fill_price_ticks == 0) {
    return;
  }
  events_.BeginTriggered();
  ReachByTrades(taker);
  events_.EndTriggered();
  if (taker.symbol->reached.first != 0) [[unlikely]] {
    RunTriggered(*taker.symbol);
  }
}

void MatchingEngine::Impl::Reach(Symbol& symbol, std::int64_t price_ticks) {
  if (symbol.quiet_prices.Has(price_ticks)) {
    return;
  }
  if (trail_count_ != 0) {
    ReachAndFollow(symbol, price_ticks);
  } else {
    ReachFixed(symbol, price_ticks);
  }
  symbol.quiet_prices = QuietPrices(symbol);
}

Range MatchingEngine::Impl::QuietPrices(const Symbol& symbol) const {
  std::int64_t least = 1;
  std::int64_t most = INT64_MAX;
  const auto end_below = [&](std::uint32_t order) {
    most = order == 0 ? most : std::min(most, triggers_[order].price_ticks - 1);
  };
  const auto begin_above = [&](std::uint32_t order) {
    least = order == 0 ? least : std::max(least, triggers_[order].price_ticks + 1);
  };
  const TrailSide& buys = symbol.TrailsOf(kBuy);
  const TrailSide& sells = symbol.TrailsOf(kSell);
  end_below(symbol.rising.first);
  end_below(buys.tops.first);
  begin_above(symbol.falling.first);
  begin_above(sells.tops.first);
  if (buys.nearest != 0) {
    least = std::max(least, trails_[buys.nearest].extreme_ticks);
  }
  if (sells.nearest != 0) {
    most = std::min(most, trails_[sells.nearest].extreme_ticks);
  }
  return least <= most ? Range{least, static_cast<std::uint64_t>(most - least)} : Range{};
}

void MatchingEngine::Impl::ReachFixed(Symbol& symbol, std::int64_t price_ticks) {
  ReachIn(symbol, symbol.rising, price_ticks);
  ReachIn(symbol, symbol.falling, price_ticks);
}

void MatchingEngine::Impl::ReachIn(Symbol& symbol, TriggerTree& tree, std::int64_t price_ticks) {
  while (triggers_.IsReached(tree, price_ticks)) {
    const std::uint32_t slot = tree.first;
    digest_ -= TriggerDigest(slot);
    triggers_.Remove(tree, slot);
    Enqueue(symbol, slot, Stage::kReached);
    digest_ += TriggerDigest(slot);
    LeavePair(slot);
  }
}

void MatchingEngine::Impl::Enqueue(Symbol& symbol, std::uint32_t slot, Stage stage) {
  book_.orders[slot].stage = stage;
  triggers_.Append(symbol.reached, slot);
  ++reached_count_;
}

void MatchingEngine::Impl::Dequeue(Symbol& symbol, std::uint32_t slot) {
  triggers_.Remove(symbol.reached, slot);
  --reached_count_;
}

void MatchingEngine::Impl::RunTriggered(Symbol& symbol) {
  const MatchOutcome outcome = outcome_;  // of the command, which has ended
  events_.BeginTriggered();
  while (symbol.reached.first != 0 && may_start_ != 0 && MayStart(symbol)) {
    --may_start_;
    if (symbol.is_contract) {
      contracts_->StartReached(symbol.reached.first);
    } else {
      StartReached(symbol, symbol.reached.first);
    }
  }
  events_.EndTriggered();
  outcome_ = outcome;
}

void MatchingEngine::Impl::OpenEntry(std::uint32_t before) {
  events_.BeginCommand(UINT16_MAX, context_);  // they belong to no command
  if (contracts_ != nullptr) {
    const CommandContext* const answered = events_.AnswerNobody();
    contracts_->OpenEntry(before != second_);
    events_.AnswerAgain(answered);
  }
  EndCountdowns();
  if (before != second_ && rules_ >= kRulesOfAuctions) {
    const CommandContext* const answered = events_.AnswerNobody();
    OnSecond(before);
    events_.AnswerAgain(answered);
  }
  for (std::uint32_t i = 0; i < symbol_count_ && reached_count_ != 0 && may_start_ != 0; ++i) {
    RunTriggered(symbols_[symbols_by_id_[i]]);
  }
  events_.EndCommand();
}

bool MatchingEngine::Impl::HasReached() const {
  if (reached_count_ == 0) {
    return false;
  }
  const Symbol* const begin = symbols_ + 1;
  return std::any_of(begin, begin + symbol_count_, [](const Symbol& symbol) {
    return symbol.reached.first != 0 && MayStart(symbol);
  });
}

// Nothing is checked again, so the order cannot fail now.
void MatchingEngine::Impl::StartReached(Symbol& symbol, std::uint32_t slot) {
  const Order& order = book_.orders[slot];
  if (order.stage == Stage::kReleased && order.HasTrigger()) {
    BeginWaiting(symbol, slot);
    return;
  }
  if (symbol.IsCollecting() && order.time_in_force != kGoodTillCancel) {
    digest_ -= TriggerDigest(slot);
    Dequeue(symbol, slot);
    book_.orders[slot].stage = Stage::kDeferred;
    triggers_.Append(symbol.deferred, slot);
    digest_ += TriggerDigest(slot);
    return;
  }
  if (IsPegged(slot)) {
    TakePegPrice(symbol, slot);
  }
  if (!symbol.IsCollecting() && symbol.Crosses(order.side, order.price_ticks)) {
    LeavePair(slot);
  }
  Dequeue(symbol, slot);
  const Taker taker = Work(symbol, slot);
  if (taker.last_fill_price_ticks != 0) {
    ReachByTrades(taker);
  }
}

Taker MatchingEngine::Impl::Work(Symbol& symbol, std::uint32_t slot) {
  Order& order = book_.orders[slot];
  digest_ -= OrderDigest(order) + TriggerDigest(slot);
  order.stage = Stage::kBook;
  triggers_[slot].working_ns = now_ns_;
  digest_ += TriggerDigest(slot);
  ReportOrder(symbol, order, {.type = ExecType::NEW, .status = OrderStatus::NEW});
  Taker taker{.slot = slot,
              .order = &order,
              .symbol = &symbol,
              .account = order.account,
              .budget = 0,
              .is_budget = false,
              .quote_quantity = 0,
              .unit_lock = symbol.Lock(order.side, order.price_ticks, 1),
              .attached = true};
  if (order.time_in_force == kGoodTillCancel &&
      (!symbol.Crosses(order.side, order.price_ticks) || symbol.IsCollecting())) {
    RestOrder(symbol, slot, true);
    return taker;
  }
  if (order.time_in_force == kFillOrKill) {
    const OrderRequest request = RequestOf(order);
    if (symbol.is_contract && rules_ >= kRulesOfEquity
            ? !contracts_->WouldBeFilled(slot)
            : Probe(order.account, symbol, request).lots < order.leaves_lots) {
      ExpireTaker(taker, EndReason::FILL_OR_KILL);
      return taker;
    }
  }
  Match(taker);
  return taker;
}

}  // namespace lockstep
