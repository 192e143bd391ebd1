// The carries of the orders whose totals are rounded once: §2 of docs/reference/matching.md.
//
// A carry is a fraction of one quote unit: what a buy order has paid beyond the exact value of its
// fills, or what a sell order has not received yet. The order's next fill uses it.
//
// Shape: an array by order slot; a row counts only while Order::rounds_once is set.
// Units: 1 / Symbol::notional_denominator of a quote unit.
#pragma once

#include <cstddef>
#include <cstdint>

#include "engine/book/records.h"
#include "engine/book/slots.h"
#include "engine/memory/arena.h"
#include "engine/memory/hash.h"

namespace lockstep {

class CarryTable {
 public:
  static std::size_t ArenaBytes(std::size_t slots) {
    return Arena::BytesFor<std::int64_t>(slots + 1);
  }
  // `orders` must outlive the table.
  CarryTable(Arena& arena, std::size_t slots, OrderPool& orders)
      : carries_(arena.Array<std::int64_t>(slots + 1)), orders_(orders) {}
  void Reset() { digest_ = 0; }

  [[nodiscard]] std::int64_t Of(OrderSlot slot) const {
    return orders_[slot].rounds_once ? carries_[slot] : 0;
  }
  // Also makes the order one that rounds once.
  [[gnu::noinline]] void Set(OrderSlot slot, std::int64_t carry) {
    digest_ -= DigestOf(slot);
    orders_[slot].rounds_once = true;
    carries_[slot] = carry;
    digest_ += DigestOf(slot);
  }
  void Remove(OrderSlot slot) {
    digest_ -= DigestOf(slot);
    orders_[slot].rounds_once = false;
  }

  [[nodiscard]] std::uint64_t digest() const { return digest_; }
  [[nodiscard]] std::uint64_t DigestOf(OrderSlot slot) const {
    const Order& order = orders_[slot];
    return order.rounds_once ? Mix(Mix(order.id, order.account_symbol),
                                   static_cast<std::uint64_t>(carries_[slot]) + 1)
                             : 0;
  }

 private:
  std::int64_t* carries_;
  OrderPool& orders_;
  std::uint64_t digest_ = 0;
};

}  // namespace lockstep
