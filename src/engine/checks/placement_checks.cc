#include "engine/checks/placement_checks.h"

#include <algorithm>
#include <cstdint>

#include "engine/checks/share_checks.h"

namespace lockstep {

RejectReason CheckSpotPlacement(const EngineState& state, const OrderParties& parties,
                                const OrderRequest& request) {
  const RejectReason reason = CheckAgainstOpenOrders(state, parties, request);
  if (reason != RejectReason::NONE) {
    return reason;
  }
  const Symbol& symbol = state.symbols[parties.symbol];
  if (state.ledger.Of(parties.account, symbol.LockedAsset(request.side)).free <
      RequiredFunds(state, parties.account, symbol, request, ProbeDepth::kAffordable)) {
    return RejectReason::INSUFFICIENT_BALANCE;
  }
  if (IsLevelFull(state.orders, symbol, request)) [[unlikely]] {
    return RejectReason::QUANTITY_TOO_LARGE;
  }
  if (request.HasTrigger() && !HasShareOfStops(state, parties, 1)) [[unlikely]] {
    return RejectReason::TOO_MANY_TRIGGER_ORDERS;
  }
  // Since rules 9, an order that cannot rest may use the spare slot of a full pool.
  return CheckCapacity(state, parties,
                       state.Has(FairLimit::kReserves) && !request.MayRest() ? 0 : 1);
}

RejectReason CheckAgainstOpenOrders(const EngineState& state, const OrderParties& parties,
                                    const OrderRequest& request) {
  const OrderTable& orders = state.orders;
  const Symbol& symbol = state.symbols[parties.symbol];
  if (symbol.has_limits) [[unlikely]] {
    const RejectReason reason = CheckSymbolLimits(
        state, parties.account, symbol, orders.pairs.Counts(parties.pair), std::span(&request, 1));
    if (reason != RejectReason::NONE) {
      return reason;
    }
  }
  if (parties.pair != 0) {
    const std::uint32_t max_open = symbol.record.filters.max_open_orders;
    if (max_open != 0 && request.MayRest() && orders.pairs[parties.pair].open_count >= max_open) {
      return RejectReason::TOO_MANY_OPEN_ORDERS;
    }
    if (!request.client_id.empty() && orders.FindByClientId(parties.pair, request.client_id) != 0) {
      return RejectReason::DUPLICATE_CLIENT_ORDER_ID;
    }
  }
  return request.type == kLimitMaker && symbol.Crosses(request.side, request.price_ticks)
             ? RejectReason::WOULD_TAKE_LIQUIDITY
             : RejectReason::NONE;
}

RejectReason CheckCapacity(const EngineState& state, const OrderParties& parties,
                           std::size_t new_orders) {
  const SymbolRecord& record = state.symbols[parties.symbol].record;
  const std::uint32_t max_orders = state.Capacity(Pool::kOrders);
  // No share is exceeded in the first quarter of the pool, so most orders need no call.
  const bool is_full =
      (state.orders.count() + new_orders > max_orders / 4 && new_orders != 0 &&
       !HasShareOfOrders(state, parties.account, new_orders)) ||
      (parties.pair == 0 && (!HasShareOfPairs(state, parties.account) ||
                             (parties.account == kNoAccount && !MayAddAccount(state, false)))) ||
      std::max(std::max(record.last_order_id, record.last_trade_id),
               std::max(record.last_execution_id, record.sequence)) >=
          limits::kMaxClientVisibleId - max_orders * 4ULL;
  return is_full ? RejectReason::EXCHANGE_FULL : RejectReason::NONE;
}

Int128 RequiredFunds(const EngineState& state, AccountSlot account, const Symbol& symbol,
                     const OrderRequest& request, ProbeDepth depth) {
  if (request.type != kMarket) {
    return symbol.IsWithinBounds(request.price_ticks, request.quantity_lots)
               ? symbol.NewLock(request.side, request.price_ticks, request.quantity_lots)
               : symbol.NewLock128(request.side, request.price_ticks, request.quantity_lots);
  }
  if (request.side == kBuy) {
    return request.quote_quantity > 0 ? Int128{request.quote_quantity}
                                      : ProbeBook(state, account, symbol, request, depth).quote;
  }
  const std::int64_t lots = request.quote_quantity > 0
                                ? ProbeBook(state, account, symbol, request, depth).lots
                                : request.quantity_lots;
  return static_cast<Int128>(lots) * symbol.base_units_per_lot;
}

bool ExceedsMaxPosition(const EngineState& state, AccountSlot account, const Symbol& symbol,
                        Int128 buy_lots) {
  const Int128 max_lots = symbol.limits.max_position;
  const Balance& held = state.ledger.Of(account, symbol.record.base_asset);
  return max_lots != 0 &&
         static_cast<Int128>(held.free) + held.locked + buy_lots * symbol.base_units_per_lot >
             max_lots * symbol.base_units_per_lot;
}

RejectReason CheckSymbolLimits(const EngineState& state, AccountSlot account, const Symbol& symbol,
                               const OpenCounts& open, std::span<const OrderRequest> orders) {
  const SymbolLimits& limits = symbol.limits;
  OpenCounts after = open;
  for (const OrderRequest& order : orders) {
    after.trigger_orders += order.HasTrigger() ? 1U : 0U;
    after.icebergs += order.attributes.display_quantity != 0 ? 1U : 0U;
    if (order.side == kBuy && limits.max_position != 0) {
      after.buy_lots +=
          order.IsBudget() ? ProbeBook(state, account, symbol, order).lots : order.quantity_lots;
    }
  }
  after.lists += orders.size() > 1 ? 1U : 0U;

  const auto exceeds = [](std::uint32_t now, std::uint32_t before, std::uint32_t max) {
    return max != 0 && now > before && now > max;
  };
  if (exceeds(after.trigger_orders, open.trigger_orders, limits.max_trigger_orders)) {
    return RejectReason::TOO_MANY_TRIGGER_ORDERS;
  }
  if (exceeds(after.icebergs, open.icebergs, limits.max_icebergs)) {
    return RejectReason::TOO_MANY_ICEBERGS;
  }
  if (exceeds(after.lists, open.lists, limits.max_order_lists)) {
    return RejectReason::TOO_MANY_ORDER_LISTS;
  }
  return after.buy_lots != open.buy_lots &&
                 ExceedsMaxPosition(state, account, symbol, after.buy_lots)
             ? RejectReason::POSITION_TOO_LARGE
             : RejectReason::NONE;
}

// Only the cancelled order is discounted, not the other orders of its list.
RejectReason CheckLimitsAfterCancel(const EngineState& state, OrderSlot cancelled,
                                    const OrderRequest& request) {
  const OrderTable& orders = state.orders;
  const Order& order = orders[cancelled];
  const Symbol& symbol = state.symbols[order.symbol];
  if (symbol.has_limits) [[unlikely]] {
    OpenCounts open = orders.pairs.Counts(order.account_symbol);
    open.trigger_orders -= order.HasTrigger() ? 1U : 0U;
    open.icebergs -= orders.attributes.IsIceberg(cancelled) ? 1U : 0U;
    if (order.side == kBuy && symbol.limits.max_position != 0) {
      open.buy_lots -= orders.OpenLots(cancelled);
    }
    const RejectReason reason =
        CheckSymbolLimits(state, order.account, symbol, open, std::span(&request, 1));
    if (reason != RejectReason::NONE) {
      return reason;
    }
  }
  const std::uint32_t max_open = symbol.record.filters.max_open_orders;
  return request.MayRest() && max_open != 0 &&
                 orders.pairs[order.account_symbol].open_count - 1 >= max_open
             ? RejectReason::TOO_MANY_OPEN_ORDERS
             : RejectReason::NONE;
}

}  // namespace lockstep
