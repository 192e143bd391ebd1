#include "engine/matching/stop_orders.h"

#include <algorithm>
#include <cstdint>
#include <span>
#include <tuple>
#include <utility>

#include "base/int128.h"
#include "base/limits.h"
#include "engine/book/order_book.h"
#include "engine/book/records.h"
#include "engine/book/slots.h"
#include "engine/book/symbol.h"
#include "engine/book/trail_index.h"
#include "engine/checks/book_probe.h"
#include "engine/config/fair_limits.h"
#include "engine/events/event_writer.h"
#include "engine/events/reporter.h"
#include "engine/matching/matcher.h"
#include "engine/matching/taker.h"
#include "engine/state/attribute_table.h"
#include "engine/state/engine_state.h"
#include "engine/state/order_locks.h"

namespace lockstep {
namespace {

bool CanActivate(const Symbol& symbol) {
  return symbol.triggered.first != 0 &&
         (symbol.record.status == sbe::TradingStatus::TRADING || symbol.IsInAuction());
}

// The prices at which a trade neither triggers a stop nor moves a trailing stop.
Range FindQuietPrices(const AttributeTable& attributes, const Symbol& symbol) {
  const TrailSide& buys = symbol.TrailsOf(kBuy);
  const TrailSide& sells = symbol.TrailsOf(kSell);
  std::int64_t min = 1;
  std::int64_t max = INT64_MAX;
  for (const OrderSlot slot : {symbol.rising.first, buys.tops.first}) {
    max = slot == 0 ? max : std::min(max, attributes.triggers()[slot].price_ticks - 1);
  }
  for (const OrderSlot slot : {symbol.falling.first, sells.tops.first}) {
    min = slot == 0 ? min : std::max(min, attributes.triggers()[slot].price_ticks + 1);
  }
  if (buys.nearest != 0) {
    min = std::max(min, attributes.trails()[buys.nearest].extreme_ticks);
  }
  if (sells.nearest != 0) {
    max = std::min(max, attributes.trails()[sells.nearest].extreme_ticks);
  }
  return min <= max ? Range{min, static_cast<std::uint64_t>(max - min)} : Range{};
}

// The highest price at which a buy order's lock and its owner's free balance cover all its lots.
Int128 AffordablePrice(const EngineState& state, const Symbol& symbol, OrderSlot slot) {
  const Order& order = state.orders[slot];
  const std::int64_t lots = state.orders.OpenLots(slot);
  const Int128 funds = Int128{OwnLock(state.orders, symbol, slot)} +
                       state.ledger.Of(order.account, symbol.record.quote_asset).free;
  return order.rounds_once ? funds * symbol.notional_denominator / lots
                           : funds / lots * symbol.notional_denominator / symbol.notional_numerator;
}

// The edge of the price band, or for a buy the highest price that its owner can pay for all lots.
std::int64_t MarketStopLimit(const EngineState& state, const Symbol& symbol, OrderSlot slot) {
  const Order& order = state.orders[slot];
  const Filters& filters = symbol.record.filters;
  const Int128 last = symbol.record.last_price_ticks;
  Int128 limit = (last * filters.ask_down_ppm + limits::kPpm - 1) / limits::kPpm;
  if (order.side == kBuy) {
    limit = AffordablePrice(state, symbol, slot);
    if (filters.bid_up_ppm != 0) {
      limit = std::min(limit, last * filters.bid_up_ppm / limits::kPpm);
    }
  }
  return static_cast<std::int64_t>(std::clamp<Int128>(limit, 1, limits::kMaxAmount));
}

}  // namespace

StopOrders::StopOrders(Matcher& matcher, EngineState& state, const Reporter& reporter)
    : matcher_(matcher), state_(state), reporter_(reporter) {}

// ---- triggering ----

void StopOrders::TriggerAndRun(const Taker& taker) {
  reporter_.Unsolicited([&] { TriggerByTrades(taker); });
  if (taker.symbol->triggered.first != 0) [[unlikely]] {
    RunTriggered(*taker.symbol);
  }
}

// All of a taker's prices lie between its first and its last.
void StopOrders::TriggerByTrades(const Taker& taker) {
  if (taker.last_fill_price_ticks == 0) {
    return;
  }
  TriggerAt(*taker.symbol, taker.first_fill_price_ticks);
  if (taker.last_fill_price_ticks != taker.first_fill_price_ticks) {
    TriggerAt(*taker.symbol, taker.last_fill_price_ticks);
  }
}

void StopOrders::TriggerAt(Symbol& symbol, std::int64_t price_ticks) {
  if (symbol.quiet_prices.Has(price_ticks)) {
    return;
  }
  if (state_.orders.attributes.totals().trailing != 0) {
    TrailAndTrigger(symbol,
                    {.is_mark = false, .floor_ticks = price_ticks, .ceiling_ticks = price_ticks});
  } else {
    TriggerIn(symbol, symbol.rising, price_ticks);
    TriggerIn(symbol, symbol.falling, price_ticks);
  }
  symbol.quiet_prices = FindQuietPrices(state_.orders.attributes, symbol);
}

void StopOrders::TriggerIn(Symbol& symbol, const TriggerTree& tree, std::int64_t price_ticks) {
  AttributeTable& attributes = state_.orders.attributes;
  while (attributes.triggers().IsTriggered(tree, price_ticks)) {
    const OrderSlot slot = tree.first;
    attributes.SetStage(symbol, slot, Stage::kTriggered);
    matcher_.lists().ResolveOco(slot);
  }
}

// Fixed and trailing stops are in separate indexes, so this collects both kinds and then sorts them
// into the sequence in which the price crossed their triggers.
void StopOrders::TrailAndTrigger(Symbol& symbol, const WatchedPrice& price) {
  const OrderTable& orders = state_.orders;
  AttributeTable& attributes = state_.orders.attributes;
  const TriggerIndex& triggers = attributes.triggers();
  const TrailIndex& trails = attributes.trails();
  for (const std::uint8_t side : {kBuy, kSell}) {
    attributes.Trail(symbol.TrailsOf(side, price.is_mark), price.FollowedBy(side));
  }

  std::uint32_t count = 0;
  const auto select = [&](OrderSlot slot) {
    attributes.SetStage(symbol, slot, Stage::kSelected);
    orders.scratch()[count++] = slot;
  };
  for (const auto& [tree, price_ticks] :
       {std::pair(price.is_mark ? &symbol.mark_rising : &symbol.rising, price.floor_ticks),
        std::pair(price.is_mark ? &symbol.mark_falling : &symbol.falling, price.ceiling_ticks)}) {
    while (triggers.IsTriggered(*tree, price_ticks)) {
      const OrderSlot slot = tree->first;
      if (trails[slot].delta == 0) {
        select(slot);
        continue;
      }
      // The stop starts to trail at its stop price, and has also seen the current price.
      const std::int64_t stop = trails[slot].stop_ticks;
      const std::uint8_t side = orders[slot].side;
      attributes.StartTrailing(symbol, slot, state_.clock.now_ns,
                               MorePassive(side, stop, price.FollowedBy(side)));
    }
  }
  for (const std::uint8_t side : {kBuy, kSell}) {
    const TrailSide& trailing = symbol.TrailsOf(side, price.is_mark);
    while (trails.FirstTriggered(trailing, price.FollowedBy(side)) != kNoOrder) {
      select(trailing.tops.first);
    }
  }

  const std::span selected(orders.scratch(), count);
  std::ranges::sort(selected, {}, [&](OrderSlot slot) {
    const Order& order = orders[slot];
    const std::int64_t trigger = triggers[slot].price_ticks;
    const bool rises =
        trails[slot].delta == 0 ? TriggersOnRise(order.type, order.side) : order.side == kBuy;
    return std::tuple(!rises, rises ? trigger : -trigger, order.id);
  });
  for (const OrderSlot slot : selected) {
    if (orders[slot].account == 0) {
      continue;  // expired, because its OCO partner triggered first
    }
    attributes.SetStage(symbol, slot, Stage::kTriggered);
    matcher_.lists().ResolveOco(slot);
    if (trails[slot].delta != 0 && !symbol.is_contract) {
      SetProtectionPrice(symbol, slot, triggers[slot].price_ticks);
    }
  }
}

// ---- activation ----

void StopOrders::RunTriggered(Symbol& symbol) {
  reporter_.Unsolicited([&] {
    while (budget_ != 0 && CanActivate(symbol)) {
      --budget_;
      const OrderSlot slot = symbol.triggered.first;
      const std::uint64_t last_report = symbol.record.last_execution_id;
      if (state_.IsMarked(slot)) {
        matcher_.mass_cancels().CancelEarly(slot);
      } else if (symbol.is_contract) {
        matcher_.perpetuals().ActivateStop(slot);
      } else {
        Activate(symbol, slot);
      }
      reports_ += symbol.record.last_execution_id - last_report;
      if (state_.Has(FairLimit::kStopFills) && reports_ >= state_.engine_limits().fills_per_order) {
        budget_ = 0;
      }
    }
  });
}

void StopOrders::RunAllTriggered() {
  for (const SymbolSlot slot : state_.symbols.by_id()) {
    if (state_.orders.attributes.totals().triggered == 0 || budget_ == 0) {
      return;
    }
    RunTriggered(state_.symbols[slot]);
  }
}

bool StopOrders::HasTriggered() const {
  return state_.orders.attributes.totals().triggered != 0 &&
         std::ranges::any_of(state_.symbols.all(), CanActivate);
}

// The order is not validated again, so its activation cannot fail.
void StopOrders::Activate(Symbol& symbol, OrderSlot slot) {
  AttributeTable& attributes = state_.orders.attributes;
  const Order& order = state_.orders[slot];
  if (order.stage == Stage::kReleased && order.HasTrigger()) {
    Arm(symbol, slot);
    return;
  }
  if (symbol.IsInAuction() && order.time_in_force != kGoodTillCancel) {
    attributes.SetStage(symbol, slot, Stage::kDeferred);
    return;
  }
  if (IsMarketStop(order.type) && order.time_in_force == kImmediateOrCancel) {
    SetPrice(symbol, slot, MarketStopLimit(state_, symbol, slot));
  }
  if (attributes.IsPegged(slot)) {
    SetPegPrice(symbol, slot);
  }
  if ((!symbol.IsInAuction() && symbol.Crosses(order.side, order.price_ticks)) ||
      IsLevelFull(state_.orders, symbol, slot)) {
    matcher_.lists().ResolveOco(slot);
  }
  TriggerByTrades(matcher_.Activate(symbol, slot));
}

void StopOrders::Arm(Symbol& symbol, OrderSlot slot) {
  AttributeTable& attributes = state_.orders.attributes;
  const std::int64_t last = symbol.record.last_price_ticks;
  if (attributes.Of(slot).stop_price == 0) {
    attributes.StartTrailing(symbol, slot, state_.clock.now_ns, last);
  } else {
    attributes.SetStage(symbol, slot, Stage::kWaiting);
  }
  reporter_.ReportOrder(symbol, state_.orders[slot], OrderReport::New());
  TriggerAt(symbol, last);
}

// ---- prices ----

// A pegged order takes its price from the book, but never one beyond the price that it has locked.
void StopOrders::SetPegPrice(const Symbol& symbol, OrderSlot slot) {
  const OrderTable& orders = state_.orders;
  const Order& order = orders[slot];
  const std::int64_t price =
      FindPegPrice(orders.book(), symbol, order.side, orders.attributes.Of(slot).peg);
  if (price == 0) {
    return;
  }
  SetPrice(symbol, slot, MorePassive(order.side, price, order.price_ticks));
  if (SharesLock(orders, slot)) {
    matcher_.lists().LockForPair(orders.attributes.ListOf(slot));
  }
}

void StopOrders::SetProtectionPrice(const Symbol& symbol, OrderSlot slot, std::int64_t trigger) {
  const Order& order = state_.orders[slot];
  const OrderAttributes attributes = state_.orders.attributes.Of(slot);
  if (!IsMarketType(order.type) && (attributes.peg == 0 || attributes.named_price != 0)) {
    return;
  }
  const std::int64_t price = ProtectionPrice(symbol, order.side, trigger);
  // A list's leg may have begun to trail above the price for which it has locked its funds.
  if (order.side == kSell || SharesLock(state_.orders, slot) ||
      price <= AffordablePrice(state_, symbol, slot)) {
    SetPrice(symbol, slot, price);
  }
}

void StopOrders::SetPrice(const Symbol& symbol, OrderSlot slot, std::int64_t price_ticks) {
  OrderTable& orders = state_.orders;
  const std::int64_t before = OwnLock(orders, symbol, slot);
  orders.Update(slot, [&](Order& order, OrderBook& /*book*/) { order.price_ticks = price_ticks; });
  state_.ledger.Lock(orders[slot].account, symbol.LockedAsset(orders[slot].side),
                     OwnLock(orders, symbol, slot) - before);
}

}  // namespace lockstep
