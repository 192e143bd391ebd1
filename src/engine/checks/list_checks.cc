#include "engine/checks/list_checks.h"

#include <algorithm>
#include <cstddef>
#include <cstdint>
#include <span>
#include <string_view>

#include "engine/checks/attribute_checks.h"
#include "engine/checks/book_probe.h"
#include "engine/checks/filter_checks.h"
#include "engine/checks/placement_checks.h"
#include "engine/checks/share_checks.h"
#include "protocol/text/client_order_id.h"

namespace lockstep {
namespace {

bool IsStopLoss(const OrderRequest& request) {
  return request.type == kStopLoss || request.type == kStopLossLimit;
}

bool HasValidStructure(std::uint32_t rules, OrderListRequest& list) {
  const OrderRequest& working = list.orders[0];
  if (list.count < 2 ||
      (list.has_working && working.type != kLimit && working.type != kLimitMaker)) {
    return false;
  }
  const std::span<OrderRequest> legs = list.Legs();
  if (list.funds_legs && (working.side != kBuy || legs[0].side != kSell)) {
    return false;
  }
  if (legs.size() != 2) {
    return legs[0].type != kMarket || rules >= kRulesOfMarketLegs;
  }
  return IsStopLoss(legs[0]) && !IsStopLoss(legs[1]) && legs[1].type >= kLimitMaker &&
         legs[0].side == legs[1].side && legs[0].quantity_lots == legs[1].quantity_lots;
}

// Gives a pending MARKET order the worst price at which it may trade.
RejectReason PriceMarketLeg(const Symbol& symbol, OrderRequest& request) {
  if (symbol.record.last_price_ticks == 0) {
    return RejectReason::NOT_IN_THIS_PHASE;
  }
  request.price_ticks = ProtectionPrice(symbol, request.side, symbol.record.last_price_ticks);
  return CheckNotional(symbol, request.side, request.price_ticks, request.quantity_lots);
}

// The stop and the profit-taking order must lie on opposite sides of the last price.
bool HasValidOcoPrices(const Symbol& symbol, OrderListRequest& list) {
  const OrderRequest& stop = list.Legs()[0];
  const OrderRequest& profit = list.Legs()[1];
  const bool is_limit = profit.type == kLimitMaker;
  const bool is_pegged = profit.attributes.peg != 0;
  // A pending pegged order has no price until it is activated.
  const std::int64_t price = !is_limit                       ? profit.attributes.stop_price
                             : is_pegged && list.has_working ? 0
                                                             : profit.price_ticks;
  const auto gains_over = [&](std::int64_t other) {
    return other == 0 || (stop.side == kSell ? price > other : price < other);
  };
  return (price == 0 || gains_over(stop.attributes.stop_price)) &&
         (!is_limit || list.has_working || is_pegged || gains_over(symbol.record.last_price_ticks));
}

bool HasDuplicateClientId(const OrderTable& orders, std::uint32_t pair, OrderListRequest& list) {
  for (std::size_t i = 0; i < list.count; ++i) {
    const std::string_view id = list.orders[i].client_id;
    if (!id.empty() &&
        (std::ranges::count(list.All().first(i), id, &OrderRequest::client_id) != 0 ||
         (pair != 0 && orders.FindByClientId(pair, id) != 0))) {
      return true;
    }
  }
  return pair != 0 && orders.lists.Find(pair, list.client_id) != 0;
}

RejectReason CheckListPlacement(const EngineState& state, const OrderParties& parties,
                                OrderListRequest& list) {
  const OrderTable& orders = state.orders;
  const Symbol& symbol = state.symbols[parties.symbol];
  if (symbol.has_limits) [[unlikely]] {
    const RejectReason reason = CheckSymbolLimits(state, parties.account, symbol,
                                                  orders.pairs.Counts(parties.pair), list.All());
    if (reason != RejectReason::NONE) {
      return reason;
    }
  }
  const std::uint32_t max_open = symbol.record.filters.max_open_orders;
  if (max_open != 0 && orders.pairs[parties.pair].open_count + list.count > max_open) {
    return RejectReason::TOO_MANY_OPEN_ORDERS;
  }
  if (HasDuplicateClientId(orders, parties.pair, list)) {
    return RejectReason::DUPLICATE_CLIENT_ORDER_ID;
  }
  Int128 need = 0;
  for (const OrderRequest& request : list.Immediate()) {
    if (request.type == kLimitMaker && symbol.Crosses(request.side, request.price_ticks)) {
      return RejectReason::WOULD_TAKE_LIQUIDITY;
    }
    need =
        std::max(need, symbol.NewLock128(request.side, request.price_ticks, request.quantity_lots));
  }
  if (need > state.ledger.Of(parties.account, symbol.LockedAsset(list.orders[0].side)).free) {
    return RejectReason::INSUFFICIENT_BALANCE;
  }
  if (std::ranges::any_of(list.Immediate(), [&](const OrderRequest& request) {
        return IsLevelFull(orders, symbol, request);
      })) {
    return RejectReason::QUANTITY_TOO_LARGE;
  }
  const auto stops =
      std::ranges::count_if(std::span(list.orders).first(list.count), &OrderRequest::HasTrigger);
  if (!HasShareOfStops(state, parties, static_cast<std::uint64_t>(stops))) {
    return RejectReason::TOO_MANY_TRIGGER_ORDERS;
  }
  return HasShareOfLists(state, parties.account) ? CheckCapacity(state, parties, list.count)
                                                 : RejectReason::EXCHANGE_FULL;
}

}  // namespace

RejectReason CheckOrderList(const EngineState& state, const OrderParties& parties,
                            OrderListRequest& list) {
  const Symbol& symbol = state.symbols[parties.symbol];
  if (!symbol.IsOpenForOrders()) {
    return RejectReason::MARKET_CLOSED;
  }
  if (!HasValidStructure(state.rules(), list)) {
    return RejectReason::INVALID_LIST;
  }
  for (OrderRequest& request : list.All()) {
    const bool is_pending = list.has_working && &request != list.orders.data();
    RejectReason reason = CheckSpotOrder(state, parties.account, symbol, request, is_pending);
    if (reason == RejectReason::NONE && request.type == kMarket) {
      reason = PriceMarketLeg(symbol, request);
    }
    if (reason != RejectReason::NONE) {
      return reason;
    }
  }
  if (!IsWellFormedClientId(list.client_id)) {
    return RejectReason::INVALID_CLIENT_ORDER_ID;
  }
  if (list.Legs().size() == 2 && !HasValidOcoPrices(symbol, list)) {
    return RejectReason::INVALID_LIST_PRICES;
  }
  return CheckListPlacement(state, parties, list);
}

}  // namespace lockstep
