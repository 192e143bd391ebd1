#include "engine/checks/attribute_checks.h"

#include "engine/checks/book_probe.h"
#include "engine/checks/filter_checks.h"
#include "engine/checks/order_checks.h"
#include "protocol/text/client_order_id.h"

namespace lockstep {
namespace {

// The stop price, or the trigger that a trailing stop has when it starts to trail.
std::int64_t InitialTrigger(const Symbol& symbol, const OrderRequest& request) {
  const OrderAttributes& attributes = request.attributes;
  if (attributes.trailing_delta == 0) {
    return attributes.stop_price;
  }
  const std::int64_t extreme =
      attributes.stop_price != 0 ? attributes.stop_price : symbol.record.last_price_ticks;
  return TrailIndex::TriggerAt(symbol.TrailsOf(request.side), extreme, attributes.trailing_delta);
}

bool MayPeg(const OrderRequest& request) {
  const Peg peg = Peg::From(request.attributes.peg);
  switch (request.type) {
    case kLimit:
      return peg.is_opposite || request.time_in_force == kGoodTillCancel;
    case kLimitMaker:
      return !peg.is_opposite;
    default:
      return HasLimit(request.type);
  }
}

RejectReason CheckPeggedOrder(const EngineState& state, AccountSlot account, const Symbol& symbol,
                              OrderRequest& request, bool is_pending) {
  if (!symbol.IsOpenForOrders()) {
    return RejectReason::MARKET_CLOSED;
  }
  if (request.side != kBuy && request.side != kSell) {
    return RejectReason::INVALID_SIDE;
  }
  if (!Peg::IsValid(request.attributes.peg) || !MayPeg(request)) {
    return RejectReason::INVALID_PEG;
  }
  const std::int64_t limit = request.price_ticks;
  request.attributes.named_price = limit;
  if (request.HasTrigger()) {
    return CheckStopOrder(state, symbol, request, is_pending);
  }
  if (is_pending) {
    // Until it is activated, the order carries the worst price that it may get.
    const std::int64_t last = symbol.record.last_price_ticks;
    if (limit == 0 && last == 0) {
      return RejectReason::NOT_IN_THIS_PHASE;
    }
    request.price_ticks = limit != 0 ? limit : ProtectionPrice(symbol, request.side, last);
    return CheckPlainOrder(state, account, symbol, request);
  }
  const std::int64_t price =
      FindPegPrice(state.orders.book(), symbol, request.side, request.attributes.peg);
  if (price == 0) {
    return RejectReason::NOTHING_TO_PEG_TO;
  }
  if (limit != 0) {
    const RejectReason reason = CheckPlainOrder(state, account, symbol, request);
    if (reason != RejectReason::NONE) {
      return reason;
    }
  }
  request.price_ticks = limit == 0 ? price : MorePassive(request.side, price, limit);
  return CheckPlainOrder(state, account, symbol, request);
}

RejectReason CheckSlices(std::int64_t quantity_lots, std::int64_t display_lots) {
  return (quantity_lots - 1) / display_lots >= kMaxParts ? RejectReason::TOO_MANY_PARTS
                                                         : RejectReason::NONE;
}

RejectReason CheckIceberg(const Symbol& symbol, const OrderRequest& request) {
  const std::int64_t display = request.attributes.display_quantity;
  if (IsMarketType(request.type) || request.time_in_force != kGoodTillCancel) {
    return RejectReason::INVALID_TIME_IN_FORCE;
  }
  if (display < 0 || display > request.quantity_lots) {
    return RejectReason::INVALID_DISPLAY_QUANTITY;
  }
  const RejectReason reason = CheckQuantityFilters(symbol, display);
  if (reason != RejectReason::NONE) {
    return reason;
  }
  return CheckSlices(request.quantity_lots, display);
}

}  // namespace

RejectReason CheckSpotOrder(const EngineState& state, AccountSlot account, const Symbol& symbol,
                            OrderRequest& request, bool is_pending) {
  if (symbol.is_contract || request.attributes.NeedsContract()) {
    return RejectReason::INVALID_ORDER_TYPE;
  }
  RejectReason reason = RejectReason::NONE;
  if (request.attributes.peg != 0) {
    reason = CheckPeggedOrder(state, account, symbol, request, is_pending);
  } else if (request.HasTrigger() && state.rules() >= kRulesOfTriggers) {
    reason = CheckStopOrder(state, symbol, request, is_pending);
    // The time in force tells these stops from those of older rules, whose remainder rests.
    if (IsMarketStop(request.type) && state.rules() >= kRulesOfMarketStops) {
      request.time_in_force = kImmediateOrCancel;
    }
  } else {
    reason = CheckPlainOrder(state, account, symbol, request);
  }
  // The band moves with the last price until a pending order is activated.
  if (is_pending && reason == RejectReason::PRICE_OUTSIDE_BAND) {
    reason = RejectReason::NONE;
  }
  return reason != RejectReason::NONE || request.attributes.display_quantity == 0
             ? reason
             : CheckIceberg(symbol, request);
}

RejectReason CheckStopOrder(const EngineState& state, const Symbol& symbol, OrderRequest& request,
                            bool is_pending) {
  const OrderAttributes& attributes = request.attributes;
  const bool is_limit_type = HasLimit(request.type);
  const bool has_limit = is_limit_type && (attributes.peg == 0 || attributes.named_price != 0);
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
      request.time_in_force > (is_limit_type ? kFillOrKill : kGoodTillCancel)) {
    return RejectReason::INVALID_TIME_IN_FORCE;
  }
  if (!IsKnownStpMode(state.rules(), request.self_trade_prevention)) {
    return RejectReason::INVALID_SELF_TRADE_PREVENTION;
  }
  if (symbol.record.status == sbe::TradingStatus::POST_ONLY) {
    return RejectReason::POST_ONLY_MARKET;
  }
  if (!IsWellFormedClientId(request.client_id)) {
    return RejectReason::INVALID_CLIENT_ORDER_ID;
  }
  if (has_limit ? request.price_ticks <= 0 : request.price_ticks != 0) {
    return RejectReason::INVALID_PRICE;
  }
  if (request.quantity_lots <= 0 || request.quantity_lots > limits::kMaxAmount ||
      request.quote_quantity != 0) {
    return RejectReason::INVALID_QUANTITY;
  }
  const std::int64_t stop = attributes.stop_price;
  const std::uint32_t delta = attributes.trailing_delta;
  if (stop < 0 || (stop == 0 && delta == 0) ||
      (delta != 0 && (delta < kMinTrailingDelta || delta > kMaxTrailingDelta))) {
    return RejectReason::INVALID_TRIGGER;
  }
  if (stop == 0 && symbol.record.last_price_ticks == 0) {
    return RejectReason::NOT_IN_THIS_PHASE;
  }

  const std::int64_t trigger = InitialTrigger(symbol, request);
  if (!has_limit) {
    request.price_ticks = ProtectionPrice(symbol, request.side, trigger);
  }
  RejectReason reason = stop == 0 ? RejectReason::NONE : CheckPriceFilters(symbol, stop);
  if (reason == RejectReason::NONE && has_limit) {
    reason = CheckPriceFilters(symbol, request.price_ticks);
  }
  if (reason == RejectReason::NONE) {
    reason = CheckQuantityFilters(symbol, request.quantity_lots);
  }
  if (reason == RejectReason::NONE) {
    reason = CheckNotional(symbol, request.side, request.price_ticks, request.quantity_lots);
  }
  if (reason != RejectReason::NONE || is_pending) {
    return reason;
  }
  if (has_limit && trigger != 0) {
    reason = CheckBandAround(symbol, request.side, request.price_ticks, trigger);
  }
  return reason == RejectReason::NONE ? CheckStopPrice(symbol, request) : reason;
}

RejectReason CheckStopPrice(const Symbol& symbol, const OrderRequest& request) {
  const std::int64_t last = symbol.record.last_price_ticks;
  const std::int64_t stop = request.attributes.stop_price;
  if (last == 0) {
    return RejectReason::NOT_IN_THIS_PHASE;
  }
  const bool triggers = TriggersOnRise(request.type, request.side) ? last >= stop : last <= stop;
  return stop != 0 && triggers ? RejectReason::TRIGGER_REACHED : RejectReason::NONE;
}

RejectReason CheckIcebergReplacement(const EngineState& state, OrderSlot slot,
                                     const Replacement& replacement) {
  return state.rules() >= kRulesOfReplacedIcebergs &&
                 replacement.quantity_lots > replacement.old_quantity_lots
             ? CheckSlices(replacement.quantity_lots,
                           state.orders.attributes.Of(slot).display_quantity)
             : RejectReason::NONE;
}

bool IsValidIceberg(const Order& order, Stage stage, std::int64_t display_lots,
                    std::int64_t hidden_lots) {
  return display_lots >= 0 && hidden_lots >= 0 &&
         hidden_lots <= limits::kMaxAmount - order.quantity_lots &&
         (hidden_lots == 0 ||
          (display_lots != 0 && stage == Stage::kBook && order.leaves_lots <= display_lots));
}

}  // namespace lockstep
