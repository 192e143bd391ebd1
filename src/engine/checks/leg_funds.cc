#include "engine/checks/leg_funds.h"

#include <algorithm>
#include <cstdint>
#include <span>

#include "base/int128.h"
#include "base/limits.h"
#include "engine/book/records.h"
#include "engine/book/slots.h"
#include "engine/book/symbol.h"
#include "engine/book/trail_index.h"
#include "engine/checks/book_probe.h"
#include "engine/state/account_profiles.h"
#include "engine/state/engine_state.h"
#include "engine/state/list_table.h"
#include "engine/state/new_order.h"
#include "engine/state/order_table.h"
#include "protocol/rules.h"

namespace lockstep {
namespace {

OrderListRequest RemainderOf(const OrderTable& orders, const OrderList& list) {
  OrderListRequest rest{.has_working = true, .funds_legs = list.funds_legs};
  for (const OrderSlot slot : std::span(list.orders).first(list.count)) {
    OrderRequest& order = rest.orders[rest.count++];
    order = OrderRequest::From(orders[slot]);
    order.quantity_lots = orders.OpenLots(slot);
    order.attributes = orders.attributes.Of(slot);
  }
  return rest;
}

// A leg without a limit and without a fixed trigger takes its price from the last fill.
Int128 LockOfLegsAt(const Symbol& symbol, const OrderListRequest& list, std::int64_t fill_ticks) {
  Int128 lock = 0;
  for (const OrderRequest& leg : std::span(list.orders).subspan(1, list.count - 1)) {
    const OrderAttributes& terms = leg.attributes;
    std::int64_t price = leg.price_ticks;
    if (terms.stop_price == 0 &&
        (IsMarketType(leg.type) || (terms.peg != 0 && terms.named_price == 0))) {
      price = ProtectionPrice(
          symbol, leg.side,
          TrailIndex::TriggerAt(symbol.TrailsOf(leg.side), fill_ticks, terms.trailing_delta));
    }
    lock = std::max(lock, symbol.NewLock128(leg.side, price, leg.quantity_lots));
  }
  return std::min<Int128>(lock, limits::kMaxAmount);
}

// A fee tier does not count, because the account may lose it before the fill.
Int128 MinProceeds(const EngineState& state, AccountSlot account, const Symbol& symbol,
                   const OrderRequest& working) {
  const AccountProfile& profile = state.profiles.Of(account);
  const FeeRates rates = profile.has_own_fees != 0
                             ? profile.own
                             : FeeRates{symbol.record.maker_fee_ppm, symbol.record.taker_fee_ppm};
  const Int128 gross = std::min<Int128>(
      working.side == kBuy ? Int128{working.quantity_lots} * symbol.base_units_per_lot
                           : symbol.FloorNotional128(working.price_ticks, working.quantity_lots),
      limits::kMaxAmount);
  return gross - gross * std::max({rates.maker_ppm, rates.taker_ppm, 0}) / limits::kPpm;
}

}  // namespace

std::int64_t ExpectedLockOfLegs(const EngineState& state, const OrderList& list) {
  const Order& working = state.orders[list.orders[0]];
  return static_cast<std::int64_t>(LockOfLegsAt(
      state.symbols[working.symbol], RemainderOf(state.orders, list), working.price_ticks));
}

std::int64_t LegReserve(const EngineState& state, AccountSlot account, const Symbol& symbol,
                        const OrderListRequest& list) {
  if (!list.has_working || list.funds_legs || state.rules() < kRulesOfLegReserves) {
    return 0;
  }
  const OrderRequest& working = list.orders[0];
  // A sell that crosses the book is filled above its price.
  const std::int64_t fill_ticks =
      working.side == kSell && symbol.Crosses(kSell, working.price_ticks)
          ? symbol.Side(kBuy).best.price_ticks
          : working.price_ticks;
  const Int128 proceeds =
      working.side == list.orders[1].side ? 0 : MinProceeds(state, account, symbol, working);
  return static_cast<std::int64_t>(
      std::max<Int128>(LockOfLegsAt(symbol, list, fill_ticks) - proceeds, 0));
}

std::int64_t MissingLegReserve(const EngineState& state, OrderSlot slot, std::int64_t reduction) {
  const OrderTable& orders = state.orders;
  const OrderList& list = orders.lists[orders.attributes.ListOf(slot)];
  if (!list.IsWorking(slot)) {
    return 0;
  }
  OrderListRequest rest = RemainderOf(orders, list);
  rest.orders[0].quantity_lots -= reduction;
  const Order& working = orders[slot];
  return std::max<std::int64_t>(
      LegReserve(state, working.account, state.symbols[working.symbol], rest) - list.locked, 0);
}

}  // namespace lockstep
