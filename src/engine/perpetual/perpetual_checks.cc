// Orders of perpetual contracts that wait for a price: docs/futures-rules.md. They need no margin while they
// wait. So, unlike in spot, the trigger places a new order, which may be refused.
#include <algorithm>
#include <cstdint>
#include <utility>

#include "base/power_of_ten.h"
#include "engine/engine_core.h"
#include "engine/perpetual/perpetual_markets.h"

namespace lockstep {
namespace {

constexpr std::uint8_t kActive = 1;  // AccountStatus

}  // namespace

std::int64_t MatchingEngine::Impl::Contracts::MarkTicks(std::uint32_t slot, bool is_rising) const {
  const std::int64_t unit = PowerOfTen(kContractScale - engine_.symbols_[slot].record.price_scale);
  return (state_.Contract(slot).mark + (is_rising ? 0 : unit - 1)) / unit;
}

RejectReason MatchingEngine::Impl::Contracts::CheckWithTrigger(const Symbol& symbol,
                                                               const OrderRequest& request) const {
  const bool is_whole = IsReducing(request) && request.quantity_lots == kWholePosition;
  OrderRequest checked = request;
  if (is_whole) {
    const Filters& filters = symbol.record.filters;
    const std::int64_t step = std::max<std::int64_t>(1, filters.lot_multiple);
    checked.quantity_lots =
        (std::max<std::int64_t>(1, filters.min_quantity_lots) + step - 1) / step * step;
  }
  const RejectReason reason = engine_.CheckConditional(symbol, checked, true);
  if (reason != RejectReason::NONE &&
      !(IsReducing(request) && reason == RejectReason::NOTIONAL_TOO_SMALL)) {
    return reason;
  }
  if (state_.Account(engine_.account_).is_hedged != (request.holding_side != HoldingSide::kBoth)) {
    return RejectReason::WRONG_HOLDING_SIDE;
  }
  if (!request.is_on_mark) {
    return CheckTrigger(symbol, request);
  }
  const bool is_rising = WaitsForRise(request.type, request.side);
  const std::int64_t mark = MarkTicks(engine_.symbol_, is_rising);
  return (is_rising ? mark >= request.stop_ticks : mark <= request.stop_ticks)
             ? RejectReason::TRIGGER_REACHED
             : RejectReason::NONE;
}

RejectReason MatchingEngine::Impl::Contracts::NewWithTrigger(OrderRequest request) {
  Symbol& symbol = engine_.symbols_[engine_.symbol_];
  RejectReason reason = CheckWithTrigger(symbol, request);
  if (reason == RejectReason::NONE) {
    reason = CheckPlacement(request);
  }
  if (reason != RejectReason::NONE) {
    return engine_.Refuse(reason, request.client_id);
  }
  // Each open order has a price.
  request.price_ticks = HasLimit(request.type) ? request.price_ticks : request.stop_ticks;
  const Order& order = engine_.book_.orders[Take(engine_.account_, request, 0)];
  engine_.ReportOrder(symbol, order, {.type = ExecType::NEW, .status = OrderStatus::NEW});
  engine_.RememberOrder(order, OrderStatus::NEW);
  return RejectReason::NONE;
}

void MatchingEngine::Impl::Contracts::ReachByMark(std::uint32_t slot) {
  Symbol& symbol = engine_.symbols_[slot];
  if (!state_.Contract(slot).is_stale) {
    engine_.ReachIn(symbol, symbol.mark_rising, MarkTicks(slot, true));
    engine_.ReachIn(symbol, symbol.mark_falling, MarkTicks(slot, false));
  }
}

OrderRequest MatchingEngine::Impl::Contracts::RequestOfReached(std::uint32_t slot) const {
  const Order& order = engine_.book_.orders[slot];
  const ContractOrder& terms = orders_[slot];
  const bool has_limit = HasLimit(order.type);
  OrderRequest request{.price_ticks = has_limit ? order.price_ticks : 0,
                       .quantity_lots = order.leaves_lots,
                       .quote_quantity = 0,
                       .side = order.side,
                       .type = has_limit ? kLimit : kMarket,
                       .time_in_force = has_limit ? order.time_in_force : kImmediateOrCancel,
                       .self_trade_prevention = order.self_trade_prevention,
                       .client_id = {},
                       .holding_side = terms.side,
                       .is_reduce_only = terms.is_reducing && terms.side == HoldingSide::kBoth};
  if (terms.is_reducing) {
    const std::int64_t room = Reducible(slot) - LotsAhead(order.account_symbol, request, 0);
    request.quantity_lots = std::min(order.leaves_lots, room);
  }
  return request;
}

void MatchingEngine::Impl::Contracts::StartReached(std::uint32_t slot) {
  const Order reached = engine_.book_.orders[slot];  // a copy: the new order may get its slot
  Symbol& symbol = engine_.symbols_[reached.symbol];
  // A command of another account or symbol may be under way.
  const std::uint32_t command_symbol = std::exchange(engine_.symbol_, reached.symbol);
  const std::uint32_t command_pair = std::exchange(engine_.pair_, reached.account_symbol);
  OrderRequest request = RequestOfReached(slot);
  const bool is_accepted = engine_.accounts_[reached.account].status == kActive &&
                           CheckForm(symbol, request) == RejectReason::NONE &&
                           CheckMargin(reached.account, symbol, request) == RejectReason::NONE;
  orders_[slot].other_id = is_accepted ? symbol.record.last_order_id + 1 : 0;
  engine_.EndOrder(slot, 0,
                   {.type = ExecType::EXPIRED,
                    .status = OrderStatus::EXPIRED,
                    .end_reason = is_accepted ? EndReason::TRIGGERED : EndReason::REJECTED,
                    .ended = true});
  if (is_accepted) {
    request.client_id = reached.ClientId();
    if (const Taker taker = Place(reached.account, request, reached.id);
        taker.last_fill_price_ticks != 0) {
      engine_.ReachByTrades(taker);
    }
  }
  engine_.symbol_ = command_symbol;
  engine_.pair_ = command_pair;
}

}  // namespace lockstep
