#include "engine/matching/contingent_orders.h"

#include <algorithm>
#include <array>
#include <cstddef>
#include <cstdint>
#include <span>

#include "base/int128.h"
#include "base/time_units.h"
#include "engine/book/order_book.h"
#include "engine/book/records.h"
#include "engine/book/slots.h"
#include "engine/book/symbol.h"
#include "engine/book/trail_index.h"
#include "engine/checks/filter_checks.h"
#include "engine/checks/leg_funds.h"
#include "engine/events/event_writer.h"
#include "engine/events/reporter.h"
#include "engine/matching/matcher.h"
#include "engine/matching/taker.h"
#include "engine/state/current_command.h"
#include "engine/state/engine_state.h"
#include "engine/state/list_table.h"
#include "engine/state/new_order.h"
#include "engine/state/order_locks.h"
#include "engine/state/order_table.h"
#include "lockstep_sbe/OrderListStatus.h"
#include "protocol/order_attributes.h"
#include "protocol/rules.h"

namespace lockstep {

ContingentOrders::ContingentOrders(Matcher& matcher, EngineState& state, CurrentCommand& current,
                                   const Reporter& reporter)
    : matcher_(matcher), state_(state), current_(current), reporter_(reporter) {}

// ---- placement ----

void ContingentOrders::Place(OrderParties& parties, const OrderListRequest& request) {
  const OrderTable& orders = state_.orders;
  Symbol& symbol = state_.symbols[parties.symbol];
  const std::uint32_t list = Create(parties, request);
  const std::array slots = std::to_array(orders.lists[list].orders);
  const Order& first = orders[slots[0]];

  if (request.has_working) {
    state_.ResizeLock(symbol, slots[0], 0, first.leaves_lots);
    LockLegReserve(slots[0]);
    for (std::size_t index = 1; index < request.count; ++index) {
      reporter_.ReportOrder(symbol, orders[slots[index]],
                            {.type = ExecType::NEW, .status = OrderStatus::PENDING_NEW});
    }
    reporter_.ReportList(list, sbe::OrderListStatus::EXEC_STARTED);
    matcher_.stops().AfterTaker(matcher_.Activate(symbol, slots[0]));
    return;
  }
  LockForPair(list);
  for (const OrderSlot slot : {slots[0], slots[1]}) {
    if (orders[slot].HasTrigger()) {
      reporter_.ReportOrder(symbol, orders[slot], OrderReport::New());
    } else {
      matcher_.Activate(symbol, slot);  // a LIMIT_MAKER order, which rests
    }
  }
  reporter_.ReportList(list, sbe::OrderListStatus::EXEC_STARTED);
  current_.outcome.RecordOrder(first, OrderStatus::NEW);
}

// Creates the list and its orders, all outside the book.
std::uint32_t ContingentOrders::Create(OrderParties& parties, const OrderListRequest& request) {
  OrderTable& orders = state_.orders;
  const std::int64_t now_ns = state_.clock.now_ns;
  OrderList list{};
  list.id = std::max(orders.lists.last_id() + 1,
                     static_cast<std::uint64_t>(std::max<std::int64_t>(now_ns, 0) / kNsPerUs));
  list.first_order = state_.symbols[parties.symbol].record.last_order_id + 1;
  list.created_ns = now_ns;
  list.count = static_cast<std::uint8_t>(request.count);
  list.has_working = request.has_working;
  list.funds_legs = request.funds_legs;
  list.client_id.Set(request.client_id);
  for (std::size_t index = 0; index < request.count; ++index) {
    list.orders[index] =
        state_.CreateOrder(state_.symbols[parties.symbol], parties, request.orders[index]);
    list.order_ids[index].Set(request.orders[index].client_id);
  }
  list.account_symbol = parties.pair;
  orders.lists.RaiseLastId(list.id);
  const std::uint32_t slot = orders.lists.Add(list);

  for (std::size_t index = 0; index < request.count; ++index) {
    const OrderRequest& order = request.orders[index];
    const Stage stage = request.has_working && index != 0 ? Stage::kPending
                        : order.HasTrigger()              ? Stage::kWaiting
                                                          : Stage::kBook;
    orders.Accept(list.orders[index], order.attributes, stage, slot);
  }
  return slot;
}

// ---- locks ----

Int128 ContingentOrders::LegsNeed(const OrderList& list) const {
  Int128 need = 0;
  for (const OrderSlot slot : std::span(list.orders).subspan(list.has_working ? 1 : 0)) {
    if (slot != 0) {
      const OrderTable& orders = state_.orders;
      need = std::max(need, LockFor128(orders, state_.symbols[orders[slot].symbol], slot,
                                       orders.OpenLots(slot)));
    }
  }
  return need;
}

Int128 ContingentOrders::PendingLegsNeed(const OrderList& list) const {
  return state_.rules() >= kRulesOfLegReserves ? ExpectedLockOfLegs(state_, list) : LegsNeed(list);
}

void ContingentOrders::SetLock(std::uint32_t list, std::int64_t amount, bool is_shared) {
  const OrderList& locking = state_.orders.lists[list];
  if (amount != locking.locked) {
    const Order& leg = state_.orders[locking.LastLeg()];
    state_.ledger.Lock(leg.account, state_.symbols[leg.symbol].LockedAsset(leg.side),
                       amount - locking.locked);
  }
  state_.orders.lists.SetLock(list, amount, is_shared);
}

void ContingentOrders::LockForPair(std::uint32_t list) {
  SetLock(list, static_cast<std::int64_t>(LegsNeed(state_.orders.lists[list])), true);
}

// The list is valid without its reserve, so it takes only what is there.
void ContingentOrders::LockLegReserve(OrderSlot slot) {
  if (const std::int64_t missing = MissingLegReserve(state_, slot); missing != 0) {
    const std::uint32_t at = state_.orders.attributes.ListOf(slot);
    const OrderList& list = state_.orders.lists[at];
    const Order& leg = state_.orders[list.LastLeg()];
    const std::uint32_t asset = state_.symbols[leg.symbol].LockedAsset(leg.side);
    SetLock(at, list.locked + std::min(missing, state_.ledger.Of(leg.account, asset).free), false);
  }
}

void ContingentOrders::Unlock(std::uint32_t list) {
  SetLock(list, 0, state_.orders.lists[list].shares_lock);
}

void ContingentOrders::TakeOverLock(OrderSlot slot) {
  OrderTable& orders = state_.orders;
  const Order& order = orders[slot];
  const Symbol& symbol = state_.symbols[order.symbol];
  const std::uint32_t list = orders.attributes.ListOf(slot);
  state_.ledger.Lock(
      order.account, symbol.LockedAsset(order.side),
      LockFor(orders, symbol, slot, orders.OpenLots(slot)) - orders.lists[list].locked);
  orders.lists.SetLock(list, 0, false);
}

// ---- one order of an OCO pair triggers or trades ----

void ContingentOrders::ExpirePartner(OrderSlot slot) {
  for (const OrderSlot other : state_.orders.lists[state_.orders.attributes.ListOf(slot)].orders) {
    if (other != 0 && other != slot) {
      matcher_.End(other, 0, OrderReport::Expired(EndReason::OCO_TRIGGER));
    }
  }
}

void ContingentOrders::ResolveOco(OrderSlot slot) {
  if (SharesLock(state_.orders, slot)) {
    TakeOverLock(slot);
    ExpirePartner(slot);
  }
}

void ContingentOrders::AfterSettlement(const Taker& taker, OrderSlot maker, const Settlement& s) {
  const bool taker_buys = taker.order->side == kBuy;
  const std::int64_t buyer_gets = s.base_units - s.buyer_fee;
  const std::int64_t seller_gets = s.proceeds - s.seller_fee;
  if (SharesLock(state_.orders, maker)) {
    TakeOverLock(maker);
  }
  ReserveForLegs(maker, taker_buys ? seller_gets : buyer_gets);
  ReserveForLegs(taker.slot, taker_buys ? buyer_gets : seller_gets);
}

void ContingentOrders::AfterFill(OrderSlot maker) {
  const std::uint32_t list = state_.orders.attributes.ListOf(maker);
  if (list != 0 && !state_.orders.lists[list].IsWorking(maker)) {
    ExpirePartner(maker);
  }
}

// ---- the working order trades ----

void ContingentOrders::ReserveForLegs(OrderSlot slot, std::int64_t received) {
  const OrderTable& orders = state_.orders;
  const std::uint32_t at = orders.attributes.ListOf(slot);
  const OrderList& list = orders.lists[at];
  if (at != 0 && list.IsWorking(slot) && orders[list.LastLeg()].side != orders[slot].side) {
    const Int128 total = static_cast<Int128>(list.locked) + std::max<std::int64_t>(received, 0);
    const Int128 max = list.funds_legs ? Int128{INT64_MAX} : PendingLegsNeed(list);
    SetLock(at, static_cast<std::int64_t>(std::min(total, max)), false);
  }
}

bool ContingentOrders::SizeLegs(const Symbol& symbol, const OrderList& list) {
  const std::int64_t multiple = std::max<std::int64_t>(symbol.record.filters.lot_multiple, 1);
  const std::int64_t received = list.locked / symbol.base_units_per_lot;
  const std::int64_t lots = received - received % multiple;
  bool is_enough = lots != 0;
  for (const OrderSlot slot : list.orders) {
    if (slot != 0 && is_enough) {
      state_.orders.Update(slot, [&](Order& leg, OrderBook& /*book*/) {
        leg.quantity_lots = lots;
        leg.leaves_lots = lots;
        is_enough = CheckReducedQuantity(symbol, leg.price_ticks, lots) == RejectReason::NONE;
      });
    }
  }
  return is_enough;
}

void ContingentOrders::ReleaseLegs(std::uint32_t list) {
  OrderTable& orders = state_.orders;
  const OrderList& released = orders.lists[list];
  const Order& leg = orders[released.FirstOpen()];
  Symbol& symbol = state_.symbols[leg.symbol];
  for (const OrderSlot slot : released.orders) {
    const OrderAttributes attributes = orders.attributes.Of(slot);
    if (slot != 0 && attributes.stop_price == 0) {
      matcher_.stops().SetProtectionPrice(
          symbol, slot,
          TrailIndex::TriggerAt(symbol.TrailsOf(orders[slot].side), symbol.record.last_price_ticks,
                                attributes.trailing_delta));
    }
  }
  const bool is_enough = !released.funds_legs || SizeLegs(symbol, released);
  const Int128 need = LegsNeed(released);
  const Int128 free = state_.ledger.Of(leg.account, symbol.LockedAsset(leg.side)).free;
  if (!is_enough || need > free + released.locked) {
    End(list, OrderReport::Expired(EndReason::REJECTED));
    return;
  }
  const bool is_pair = released.count == kMaxListed;
  SetLock(list, static_cast<std::int64_t>(need), is_pair);
  if (!is_pair) {
    orders.lists.SetLock(list, 0, false);  // the single leg now owns the lock
  }
  for (const OrderSlot slot : released.orders) {
    if (slot != 0) {
      orders.attributes.SetStage(symbol, slot, Stage::kReleased);
    }
  }
}

// ---- the end of a list ----

void ContingentOrders::EraseAndResolve(OrderSlot slot) {
  OrderTable& orders = state_.orders;
  const std::uint32_t list = orders.attributes.ListOf(slot);
  const bool was_working = orders.lists[list].IsWorking(slot);
  const bool is_filled = orders[slot].leaves_lots == 0 && orders[slot].prevented_lots == 0;
  orders.Erase(slot);
  if (is_filled && was_working) {
    ReleaseLegs(list);
  } else {
    End(list, OrderReport::Expired(was_working ? EndReason::OTO_PHASE_ONE_EXPIRED
                                               : EndReason::OCO_TRIGGER));
  }
}

void ContingentOrders::End(std::uint32_t list, const OrderReport& report) {
  OrderTable& orders = state_.orders;
  Unlock(list);
  for (const OrderSlot slot : orders.lists[list].orders) {
    if (slot != 0) {
      matcher_.End(slot, OwnLock(orders, state_.symbols[orders[slot].symbol], slot), report);
    }
  }
  reporter_.ReportList(list, sbe::OrderListStatus::ALL_DONE);
  orders.lists.Remove(list);
}

// ---- changes to both orders of a pair ----

void ContingentOrders::PreventPartner(OrderSlot maker, std::int64_t lots) {
  OrderTable& orders = state_.orders;
  const std::uint32_t list = orders.attributes.ListOf(maker);
  if (orders.OpenLots(maker) == 0) {
    SetLock(list, 0, true);
    return;
  }
  for (const OrderSlot other : orders.lists[list].orders) {
    if (other != 0 && other != maker) {
      orders.CountBuyLots(other, -lots);
      orders.Update(other, [&](Order& order, OrderBook& /*book*/) {
        order.leaves_lots -= lots;
        order.prevented_lots += lots;
      });
    }
  }
  LockForPair(list);
}

void ContingentOrders::ReportPreventedPartner(const Taker& taker, OrderSlot maker,
                                              std::int64_t lots) {
  const OrderTable& orders = state_.orders;
  for (const OrderSlot other : orders.lists[orders.attributes.ListOf(maker)].orders) {
    if (other != 0 && other != maker) {
      reporter_.ReportOrder(*taker.symbol, orders[other],
                            {.type = ExecType::TRADE_PREVENTION,
                             .status = CurrentStatus(state_, orders[other]),
                             .end_reason = EndReason::SELF_TRADE,
                             .last_price_ticks = orders[maker].price_ticks,
                             .last_lots = lots,
                             .counter_order_id = taker.order->id});
    }
  }
}

void ContingentOrders::AmendLegs(OrderSlot slot, std::int64_t reduction,
                                 std::string_view client_id) {
  OrderTable& orders = state_.orders;
  const std::uint32_t at = orders.attributes.ListOf(slot);
  const OrderList& list = orders.lists[at];
  const auto legs = std::span(list.orders).subspan(list.has_working ? 1 : 0);
  std::int64_t shown = 0;  // by the leg that rests in the book
  for (const OrderSlot leg : legs) {
    if (leg != 0) {
      const std::int64_t old_lots = orders.Shrink(leg, reduction);
      shown = orders[leg].stage == Stage::kBook ? old_lots : shown;
    }
  }
  const Int128 lock =
      list.shares_lock ? LegsNeed(list) : std::min<Int128>(PendingLegsNeed(list), list.locked);
  SetLock(at, static_cast<std::int64_t>(lock), list.shares_lock);
  for (const OrderSlot leg : legs) {
    if (leg != 0 && leg != slot) {
      matcher_.ReportAmended(leg, shown, reduction, {});
    }
  }
  matcher_.ReportAmended(slot, shown, reduction, client_id);
}

}  // namespace lockstep
