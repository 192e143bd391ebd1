// Maps a symbol and an order id to the order's slot.
//
// Shape: a table of places. A symbol assigns its ids one after the other, so
// the low bits of an id are its place, and orders of the same time are
// neighbours. Each run of 65,536 ids begins at a place that clients cannot
// know, so nobody can choose orders that collide. Orders with the same place
// are linked (Order::next_same_place); the newest is the first. Memory: 8 to 16
// bytes for each order that the engine may have. Cost: one place, and the order
// itself.
#pragma once

#include <bit>
#include <cstddef>
#include <cstdint>

#include "engine/book/records.h"
#include "engine/memory/arena.h"
#include "engine/memory/slot_pool.h"

namespace lockstep {

class OrderIdIndex {
 public:
  static std::size_t ArenaBytes(std::size_t max_orders) {
    return Arena::BytesFor<std::uint32_t>(Places(max_orders) + 1);
  }

  OrderIdIndex(Arena& arena, std::size_t max_orders, SlotPool<Order>& orders,
               std::uint64_t hash_seed)
      : newest_(arena.ArrayInTurn<std::uint32_t>(Places(max_orders) + 1)),
        orders_(&orders),
        mask_(static_cast<std::uint32_t>(Places(max_orders) - 1)),
        factor_(hash_seed * 2 + 0x9e37'79b9'7f4a'7c15ULL) {}

  // A place that never has an order.
  [[nodiscard]] std::uint32_t no_place() const { return mask_ + 1; }
  // `symbol`: slot.
  [[nodiscard]] std::uint32_t PlaceOf(std::uint32_t symbol, std::uint64_t id) const {
    constexpr int kRunBits = 16;
    constexpr int kSymbolBits = 13;
    const std::uint64_t run = id >> kRunBits << kSymbolBits | symbol;
    return static_cast<std::uint32_t>(id + (run * factor_ >> 32)) & mask_;
  }
  void Prefetch(std::uint32_t place) const { __builtin_prefetch(&newest_[place]); }

  // The newest order at this place: probably the right one. 0: none.
  [[nodiscard]] std::uint32_t Candidate(std::uint32_t place) const { return newest_[place]; }
  // The order at this place for which `is_order(slot)` holds; 0: none.
  template <class IsOrder>
  [[nodiscard]] std::uint32_t Find(std::uint32_t place, IsOrder&& is_order) const {
    std::uint32_t slot = newest_[place];
    while (slot != 0 && !is_order(slot)) {
      slot = (*orders_)[slot].next_same_place;
    }
    return slot;
  }

  // Requires that the order is not in the index.
  void Insert(std::uint32_t place, std::uint32_t slot) {
    (*orders_)[slot].next_same_place = newest_[place];
    newest_[place] = slot;
  }
  // Requires that the order is in the index, at this place.
  void Erase(std::uint32_t place, std::uint32_t slot) {
    std::uint32_t* link = &newest_[place];
    while (*link != slot) {
      link = &(*orders_)[*link].next_same_place;
    }
    *link = (*orders_)[slot].next_same_place;
  }

 private:
  static std::size_t Places(std::size_t max_orders) { return std::bit_ceil(2 * max_orders); }

  std::uint32_t* newest_;  // slots
  SlotPool<Order>* orders_;
  std::uint32_t mask_;  // the number of places, a power of two, minus 1
  std::uint64_t factor_;
};

}  // namespace lockstep
