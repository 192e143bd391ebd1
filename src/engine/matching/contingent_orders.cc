// What happens to the orders of a list when one of them trades or ends: §14 of docs/matching.md.
//
// Two orders that share a lock have none of their own: the list has it. An order that waits for
// another one of its list has no lock; what that one brings in is kept for it, and the list has it.
#include <algorithm>
#include <span>

#include "engine/engine_core.h"
#include "engine/memory/hash.h"
#include "engine/perpetual/perpetual_markets.h"
#include "lockstep_sbe/BookAction.h"
#include "lockstep_sbe/OrderListStatus.h"

namespace lockstep {

std::uint64_t MatchingEngine::Impl::ListDigest(const OrderList& list) {
  std::uint64_t shape = list.count | std::uint64_t{list.has_working} << 8U |
                        std::uint64_t{list.shares} << 9U | std::uint64_t{list.pays} << 13U |
                        std::uint64_t{list.account_symbol} << 32U;
  for (std::size_t place = 0; place < kMaxListed; ++place) {
    shape |= std::uint64_t{list.orders[place] != 0} << (10 + place);
  }
  return Mix(Mix(list.id, list.first_order), shape, static_cast<std::uint64_t>(list.locked));
}

std::uint64_t MatchingEngine::Impl::ListIdDigest(std::uint64_t id) {
  return id == 0 ? 0 : Mix(id, 0x6c69'7374U);
}

void MatchingEngine::Impl::ReportList(std::uint32_t at, std::uint8_t status) {
  const OrderList& list = lists_[at];
  const AccountSymbol& pair = account_symbols_[list.account_symbol];
  events_.WriteListReport(symbols_[pair.symbol], list, accounts_[pair.account].id, status);
}

// ---- locks ----

std::int64_t MatchingEngine::Impl::HeldBy(const Symbol& symbol, std::uint32_t slot) const {
  const std::uint32_t list = ListOf(slot);
  return OwnLock(symbol, slot) +
         (list != 0 && lists_[list].LastLeg() == slot ? lists_[list].locked : 0);
}

void MatchingEngine::Impl::SetListLock(std::uint32_t at, std::int64_t amount, bool shares) {
  const OrderList& list = lists_[at];
  if (amount != list.locked) {
    const Order& leg = book_.orders[list.LastLeg()];
    ledger_.Lock(leg.account, symbols_[leg.symbol].LockedAsset(leg.side), amount - list.locked);
  }
  NoteListLock(at, amount, shares);
}

void MatchingEngine::Impl::NoteListLock(std::uint32_t at, std::int64_t amount, bool shares) {
  OrderList& list = lists_[at];
  digest_ -= ListDigest(list);
  list.locked = amount;
  list.shares = shares;
  digest_ += ListDigest(list);
}

Int128 MatchingEngine::Impl::NeedOfLegs(const OrderList& list) const {
  Int128 need = 0;
  for (std::size_t place = list.has_working ? 1 : 0; place < list.count; ++place) {
    if (const std::uint32_t slot = list.orders[place]; slot != 0) {
      const Order& leg = book_.orders[slot];
      need =
          std::max(need, symbols_[leg.symbol].Lock128(leg.side, leg.price_ticks, OpenLots(slot)));
    }
  }
  return need;
}

void MatchingEngine::Impl::TakeListLock(std::uint32_t slot) {
  const Order& order = book_.orders[slot];
  const Symbol& symbol = symbols_[order.symbol];
  const std::uint32_t at = triggers_[slot].list;
  ledger_.Lock(order.account, symbol.LockedAsset(order.side),
               symbol.Lock(order.side, order.price_ticks, OpenLots(slot)) - lists_[at].locked);
  NoteListLock(at, 0, false);
}

// ---- one order of a pair goes its own way ----

void MatchingEngine::Impl::ExpireOther(std::uint32_t slot) {
  const OrderList& list = lists_[triggers_[slot].list];
  for (const std::uint32_t other : list.orders) {
    if (other != 0 && other != slot) {
      EndOrder(other, 0,
               {.type = ExecType::EXPIRED,
                .status = OrderStatus::EXPIRED,
                .end_reason = EndReason::OCO_TRIGGER,
                .ended = true});
    }
  }
}

void MatchingEngine::Impl::LeavePair(std::uint32_t slot) {
  if (SharesLock(slot)) {
    TakeListLock(slot);
    ExpireOther(slot);
  }
}

void MatchingEngine::Impl::SettleExtended(const Taker& taker, std::uint32_t maker_slot,
                                          std::int64_t price_ticks, Settlement& s) {
  if (taker.symbol->is_contract) {
    contracts_->Settle(taker, maker_slot, price_ticks, s);
    return;
  }
  Settle(taker, book_.orders[maker_slot], s);
  const bool taker_buys = taker.order->side == kBuy;
  const std::int64_t buyer_gets = s.base_units - s.buyer_fee;
  const std::int64_t seller_gets = s.proceeds - s.seller_fee;
  if (SharesLock(maker_slot)) {
    TakeListLock(maker_slot);
  }
  KeepForLegs(maker_slot, taker_buys ? seller_gets : buyer_gets);
  KeepForLegs(taker.slot, taker_buys ? buyer_gets : seller_gets);
}

void MatchingEngine::Impl::KeepForLegs(std::uint32_t slot, std::int64_t received) {
  const std::uint32_t at = ListOf(slot);
  if (at == 0 || !lists_[at].has_working || lists_[at].orders[0] != slot) {
    return;
  }
  const OrderList& list = lists_[at];
  if (book_.orders[list.LastLeg()].side != book_.orders[slot].side) {
    const Int128 kept = static_cast<Int128>(list.locked) + std::max<std::int64_t>(received, 0);
    const Int128 most = list.pays ? Int128{INT64_MAX} : NeedOfLegs(list);
    SetListLock(at, static_cast<std::int64_t>(std::min(kept, most)), false);
  }
}

void MatchingEngine::Impl::EndFill(const Taker& taker, std::uint32_t maker_slot) {
  if (taker.symbol->is_contract) {
    contracts_->EndFill(taker, maker_slot);
    return;
  }
  const std::uint32_t at = ListOf(maker_slot);
  if (at != 0 && !(lists_[at].has_working && lists_[at].orders[0] == maker_slot)) {
    ExpireOther(maker_slot);
  }
}

// ---- the working order is filled ----

// Sets the quantity of the legs. False: what has come in is too little to sell.
bool MatchingEngine::Impl::SellReceived(const Symbol& symbol, const OrderList& list) {
  const std::int64_t multiple = std::max<std::int64_t>(symbol.record.filters.lot_multiple, 1);
  const std::int64_t received = list.locked / symbol.base_units_per_lot;
  const std::int64_t lots = received - received % multiple;
  bool is_enough = lots != 0;
  for (const std::uint32_t slot : list.orders) {
    if (slot != 0 && is_enough) {
      Order& leg = book_.orders[slot];
      digest_ -= OrderDigest(leg);
      leg.quantity_lots = lots;
      leg.leaves_lots = lots;
      digest_ += OrderDigest(leg);
      is_enough = CheckAmendedQuantity(symbol, leg.price_ticks, lots) == RejectReason::NONE;
    }
  }
  return is_enough;
}

void MatchingEngine::Impl::Release(std::uint32_t at) {
  const OrderList& list = lists_[at];
  const std::uint32_t first = list.FirstOpen();
  Symbol& symbol = symbols_[book_.orders[first].symbol];
  for (const std::uint32_t slot : list.orders) {
    if (slot != 0 && trails_[slot].stop_ticks == 0) {
      SetProtectedPrice(symbol, slot,
                        TrailIndex::TriggerAt(symbol.TrailsOf(book_.orders[slot].side),
                                              symbol.record.last_price_ticks, trails_[slot].delta));
    }
  }
  const Order& leg = book_.orders[first];
  const bool is_enough = !list.pays || SellReceived(symbol, list);
  const Int128 need = NeedOfLegs(list);
  if (!is_enough ||
      need > static_cast<Int128>(ledger_.Of(leg.account, symbol.LockedAsset(leg.side)).free) +
                 list.locked) {
    EndList(at, {.type = ExecType::EXPIRED,
                 .status = OrderStatus::EXPIRED,
                 .end_reason = EndReason::REJECTED,
                 .ended = true});
    return;
  }
  const bool is_pair = list.count == kMaxListed;
  SetListLock(at, static_cast<std::int64_t>(need), is_pair);
  if (!is_pair) {
    NoteListLock(at, 0, false);  // now it is the order's own
  }
  for (const std::uint32_t slot : list.orders) {
    if (slot != 0) {
      digest_ -= TriggerDigest(slot);
      triggers_.Remove(symbol.pending, slot);
      Enqueue(symbol, slot, Stage::kReleased);
      digest_ += TriggerDigest(slot);
    }
  }
}

// The turn of an order with a trigger that its list has released.
void MatchingEngine::Impl::BeginWaiting(Symbol& symbol, std::uint32_t slot) {
  Order& order = book_.orders[slot];
  digest_ -= TriggerDigest(slot);
  Dequeue(symbol, slot);
  order.stage = Stage::kWaiting;
  const std::int64_t last = symbol.record.last_price_ticks;
  if (trails_[slot].delta != 0 && trails_[slot].stop_ticks == 0) {
    trails_[slot].since_ns = now_ns_;
    trails_.Begin(symbol.TrailsOf(order.side), slot, last);
  } else {
    triggers_.Add(symbol.TreeOf(order), slot);
  }
  digest_ += TriggerDigest(slot);
  symbol.quiet_prices = {};
  ReportOrder(symbol, order, {.type = ExecType::NEW, .status = OrderStatus::NEW});
  Reach(symbol, last);
}

// ---- the end ----

void MatchingEngine::Impl::EndOrder(std::uint32_t slot, std::int64_t locked,
                                    const OrderReport& report) {
  const Order& order = book_.orders[slot];
  Symbol& symbol = symbols_[order.symbol];
  const bool is_in_book = order.stage == Stage::kBook;
  if (is_in_book && symbol.is_contract) {
    contracts_->CountOpen(slot, -order.leaves_lots);
  }
  digest_ -= OrderDigest(order);
  const std::int64_t old_lots = ShowAll(slot);
  if (is_in_book) {
    book_.Remove(symbol, slot);
  } else {
    StopWaiting(symbol, slot);
  }
  if (locked != 0) {
    ledger_.Lock(order.account, symbol.LockedAsset(order.side), -locked);
  }
  ReportOrder(symbol, order, report);
  if (is_in_book) {
    ReportBook(symbol, sbe::BookAction::REMOVE, order, order.price_ticks, old_lots);
  }
  RemoveTerms(slot);
  RemoveOrder(slot);
}

void MatchingEngine::Impl::EndList(std::uint32_t at, const OrderReport& report) {
  const OrderList& list = lists_[at];
  if (list.locked != 0) {
    SetListLock(at, 0, list.shares);
  }
  for (const std::uint32_t slot : list.orders) {
    if (slot != 0) {
      EndOrder(slot, OwnLock(symbols_[book_.orders[slot].symbol], slot), report);
    }
  }
  FinishList(at);
}

void MatchingEngine::Impl::FinishList(std::uint32_t at) {
  ReportList(at, sbe::OrderListStatus::ALL_DONE);
  digest_ -= ListDigest(lists_[at]);
  --open_counts_[lists_[at].account_symbol].lists;
  lists_.Remove(at);
}

void MatchingEngine::Impl::CancelExtended(std::uint32_t slot, EndReason reason,
                                          std::string_view request_client_id) {
  const Order& order = book_.orders[slot];
  const std::uint32_t at = ListOf(slot);
  if (at != 0 && lists_[at].locked != 0) {
    SetListLock(at, 0, lists_[at].shares);
  }
  RememberOrder(order, OrderStatus::CANCELED);
  OrderReport report{.type = ExecType::CANCELED,
                     .status = OrderStatus::CANCELED,
                     .end_reason = reason,
                     .ended = true,
                     .request_client_id = request_client_id};
  EndOrder(slot, OwnLock(symbols_[order.symbol], slot), report);
  if (at != 0) {
    report.request_client_id = {};
    EndList(at, report);
  }
}

void MatchingEngine::Impl::ForgetExtended(std::uint32_t slot) {
  const Order& order = book_.orders[slot];
  const std::uint32_t at = ListOf(slot);
  const bool was_working = at != 0 && lists_[at].has_working && lists_[at].orders[0] == slot;
  const bool is_filled = order.leaves_lots == 0 && order.prevented_lots == 0;
  RemoveTerms(slot);
  RemoveOrder(slot);
  if (at == 0) {
    return;
  }
  if (is_filled && was_working) {
    Release(at);
  } else {
    EndList(at,
            {.type = ExecType::EXPIRED,
             .status = OrderStatus::EXPIRED,
             .end_reason = was_working ? EndReason::OTO_PHASE_ONE_EXPIRED : EndReason::OCO_TRIGGER,
             .ended = true});
  }
}

// ---- changes of both orders of a pair ----

void MatchingEngine::Impl::UnlockPrevented(std::uint32_t maker_slot, std::int64_t lots) {
  const std::uint32_t at = ListOf(maker_slot);
  if (OpenLots(maker_slot) == 0) {
    SetListLock(at, 0, true);
    return;
  }
  for (const std::uint32_t other : lists_[at].orders) {
    if (other != 0 && other != maker_slot) {
      Order& order = book_.orders[other];
      NotePurchase(other, -lots);
      digest_ -= OrderDigest(order);
      order.leaves_lots -= lots;
      order.prevented_lots += lots;
      digest_ += OrderDigest(order);
    }
  }
  SetListLock(at, static_cast<std::int64_t>(NeedOfLegs(lists_[at])), true);
}

void MatchingEngine::Impl::ReportPreventedPair(const Taker& taker, std::uint32_t maker_slot,
                                               std::int64_t lots) {
  for (const std::uint32_t other : lists_[ListOf(maker_slot)].orders) {
    if (other != 0 && other != maker_slot) {
      const Order& order = book_.orders[other];
      ReportOrder(*taker.symbol, order,
                  {.type = ExecType::TRADE_PREVENTION,
                   .status = StatusOf(order),
                   .end_reason = EndReason::SELF_TRADE,
                   .last_price_ticks = book_.orders[maker_slot].price_ticks,
                   .last_lots = lots,
                   .counter_order_id = taker.order->id});
    }
  }
}

void MatchingEngine::Impl::AmendLegs(std::uint32_t slot, std::int64_t reduction,
                                     std::string_view client_id) {
  const std::uint32_t at = ListOf(slot);
  const OrderList& list = lists_[at];
  const auto legs = std::span(list.orders).subspan(list.has_working ? 1 : 0);
  std::int64_t shown = 0;  // by the one that is in the book
  for (const std::uint32_t leg : legs) {
    if (leg != 0) {
      const std::int64_t old_lots = Shrink(leg, reduction);
      shown = book_.orders[leg].stage == Stage::kBook ? old_lots : shown;
    }
  }
  const auto need = static_cast<std::int64_t>(NeedOfLegs(list));
  SetListLock(at, list.shares ? need : std::min(need, list.locked), list.shares);
  for (const std::uint32_t leg : legs) {
    if (leg != 0 && leg != slot) {
      ReportAmended(leg, shown, reduction, {});
    }
  }
  ReportAmended(slot, shown, reduction, client_id);
}

}  // namespace lockstep
