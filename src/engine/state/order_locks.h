// How much of its owner's balance an open spot order locks.
//
// The two orders of an OCO pair have no lock of their own: their list holds one lock for both. A
// pending leg has none either: its list holds the leg's reserve (checks/leg_funds.h), and what the
// working order has received so far.
#pragma once

#include <cstdint>

#include "base/int128.h"
#include "engine/book/records.h"
#include "engine/book/slots.h"
#include "engine/book/symbol.h"
#include "engine/state/order_table.h"

namespace lockstep {

// Whether the order's list holds its lock.
inline bool SharesLock(const OrderTable& orders, OrderSlot slot) {
  const std::uint32_t list = orders.attributes.ListOf(slot);
  return list != 0 && (orders.lists[list].shares_lock || orders[slot].stage == Stage::kPending);
}

// What `lots` of the order need at its price. The 64-bit function requires that the amount fits.
inline Int128 LockFor128(const OrderTable& orders, const Symbol& symbol, OrderSlot slot,
                         std::int64_t lots) {
  const Order& order = orders[slot];
  return order.rounds_once && order.side == kBuy
             ? symbol.RoundOnce(kBuy, order.price_ticks, lots, orders.carries.Of(slot)).quote
             : symbol.LockByLot128(order.side, order.price_ticks, lots);
}
inline std::int64_t LockFor(const OrderTable& orders, const Symbol& symbol, OrderSlot slot,
                            std::int64_t lots) {
  const Order& order = orders[slot];
  return order.rounds_once ? static_cast<std::int64_t>(LockFor128(orders, symbol, slot, lots))
                           : symbol.LockByLot(order.side, order.price_ticks, lots);
}

// The amount that the order locks by itself.
inline std::int64_t OwnLock(const OrderTable& orders, const Symbol& symbol, OrderSlot slot) {
  return SharesLock(orders, slot) ? 0 : LockFor(orders, symbol, slot, orders.OpenLots(slot));
}

// OwnLock, plus the list's lock for the last leg of a list. Summed over an account's orders, this
// equals the account's locked balance.
inline std::int64_t AttributedLock(const OrderTable& orders, const Symbol& symbol, OrderSlot slot) {
  const std::uint32_t list = orders.attributes.ListOf(slot);
  return OwnLock(orders, symbol, slot) +
         (list != 0 && orders.lists[list].LastLeg() == slot ? orders.lists[list].locked : 0);
}

}  // namespace lockstep
