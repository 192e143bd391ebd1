// The order books of all symbols: which orders rest, at which price, in which order. Does not know
// money or events.
//
// Shape: each side of a book has a window of 16,384 neighbouring prices around its best one. There
// the level of a price is found by the price alone, and the next level by its bit (price_window.h).
// The levels outside of the window, the far levels, are in a radix tree (price_index.h). A level is
// identified by its slot, which says nothing about the price.
// A window moves when more orders have missed it than it has levels. So moving the levels costs no
// more than one step for each order that missed.
//
// Memory: a window takes 258 kB, but the system provides only those pages (256 prices) that have
// ever had an order. Slot numbers and the place of a window are not state: replicas may differ.
//
// Invariants: a level exists exactly while it has orders; total_lots is the sum of their leaves,
// and of what icebergs hide.
// Cost: best price, joining and leaving a near level: O(1). A far level: one descent of the tree.
#pragma once

#include <cstddef>
#include <cstdint>

#include "engine/book/price_index.h"
#include "engine/book/price_window.h"
#include "engine/book/records.h"
#include "engine/memory/arena.h"
#include "engine/memory/slot_pool.h"
#include "engine/book/symbol.h"

namespace lockstep {

class OrderBook {
 public:
  static std::size_t ArenaBytes(std::size_t max_orders, std::size_t max_symbols);
  OrderBook(Arena& arena, std::size_t max_orders, std::size_t max_symbols);
  void Reset();

  // Gives a new symbol its two windows.
  void Open(Symbol& symbol, std::uint32_t symbol_slot) const;

  // Puts the order at the end of the queue of its price. Requires that price, leaves and side are
  // set.
  void Rest(Symbol& symbol, std::uint32_t order);
  // The same, but in front of orders with higher ids.
  void RestById(Symbol& symbol, std::uint32_t order);
  // Moves a resting order in its queue: directly behind `before`, or to the front if that is 0.
  // Requires that `before` rests at the same price.
  void PlaceBehind(const Symbol& symbol, std::uint32_t order, std::uint32_t before);
  // Removes the order from the book; it stays in its slot.
  void Remove(Symbol& symbol, std::uint32_t order);
  // The same as Remove, new values for the order, and Rest.
  void Move(Symbol& symbol, std::uint32_t order, std::int64_t price_ticks, std::int64_t lots);
  // Makes a resting order smaller; it keeps its place in the queue. Requires lots <= leaves. If
  // nothing is left, the caller must remove the order next.
  void Reduce(Symbol& symbol, std::uint32_t order, std::int64_t lots) {
    Order& smaller = orders[order];
    smaller.leaves_lots -= lots;
    levels_[SlotOf(symbol.Side(smaller.side), smaller.price_ticks)].total_lots -= lots;
  }

  [[nodiscard]] const PriceLevel& Level(std::uint32_t slot) const { return levels_[slot]; }
  // Slot of the level with exactly this price; 0: none.
  [[nodiscard]] std::uint32_t FindLevel(const BookHalf& half, std::int64_t price_ticks) const {
    const std::uint32_t slot = SlotOf(half, price_ticks);
    return levels_[slot].first != 0 ? slot : 0;
  }
  // The next worse level of this side. Slot 0: none.
  [[nodiscard]] LevelAt NextWorse(const BookHalf& half, const LevelAt& level) const;

  // For an order that will leave its queue: the orders before and after it.
  void PrefetchQueue(const Order& order) const {
    __builtin_prefetch(&orders[order.next], 1);
    __builtin_prefetch(&orders[order.previous], 1);
  }
  // For an order that will join the queue of this price: the last order there. Outside of the window
  // this is an order of another price.
  void PrefetchQueue(const BookHalf& half, std::int64_t price_ticks) const {
    __builtin_prefetch(&orders[levels_[half.NearSlot(price_ticks)].last], 1);
  }

  // How many levels are outside of their windows, where they can run out, and how many one side has
  // in its window.
  [[nodiscard]] std::uint32_t far_count() const { return far_.in_use(); }
  [[nodiscard]] std::uint32_t NearCount(const BookHalf& half) const {
    return windows_[half.window].Count();
  }

  SlotPool<Order> orders;

 private:
  // The place of the price in the window, whether or not there are orders; outside of the window
  // the slot of the far level; 0: none.
  [[nodiscard]] std::uint32_t SlotOf(const BookHalf& half, std::int64_t price_ticks) const {
    return half.IsNear(price_ticks) ? half.NearSlot(price_ticks)
                                    : index_.Locate(half.far, price_ticks).level;
  }
  // Adds an order at the end of a queue, or takes one out. True: the level has no orders now.
  void Join(PriceLevel& level, std::uint32_t order);
  bool Leave(PriceLevel& level, std::uint32_t order);
  [[nodiscard]] LevelAt BestNear(const BookHalf& half) const;

  // The rare cases are functions of their own, so that the commands' code stays small.
  [[gnu::noinline]] void MoveFar(Symbol& symbol, std::uint32_t order, std::int64_t price_ticks,
                                 std::int64_t lots);
  // The next worse level after the last one of the window.
  [[nodiscard, gnu::noinline]] LevelAt NextFar(const BookHalf& half, const LevelAt& near) const;

  // The slot for an order that has missed the window, which may move now.
  [[gnu::noinline]] std::uint32_t SlotForMissed(BookHalf& half, std::int64_t price_ticks);
  void MoveWindow(BookHalf& half, std::int64_t best_price_ticks);
  // The far levels around a price: the level itself, if it exists, or its neighbours.
  struct FarPlace {
    PriceIndex::Place place;
    std::uint32_t lower;
    std::uint32_t higher;
  };
  [[nodiscard]] FarPlace LocateFar(const BookHalf& half, std::int64_t price_ticks) const;
  // Returns the slot of the level, which may exist already.
  std::uint32_t AddFar(BookHalf& half, std::int64_t price_ticks);
  [[gnu::noinline]] void RemoveFar(BookHalf& half, std::uint32_t slot);

  PriceLevel* levels_;        // first the far levels, then those of each window
  std::uint32_t first_near_;  // slot
  PriceWindow* windows_;
  SlotPool<FarLevel> far_;
  NodePools nodes_;
  PriceIndex index_;
};

}  // namespace lockstep
