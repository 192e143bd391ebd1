// The orders of a symbol that wait for a price, in the order in which a moving price reaches them;
// at one price, the order with the lower id comes first.
//
// Shape: a treap for each direction. Its nodes are in an array that is parallel to the orders, and
// their weights depend on a seed that nobody knows, so that no sequence of orders makes it deep. The
// shape of the tree is not state: replicas may differ.
// Cost: O(log n) to add, to remove and to find the next one. A price that reaches nothing costs one
// comparison.
#pragma once

#include <cstddef>
#include <cstdint>

#include "engine/memory/arena.h"

namespace lockstep {

// What an order has besides the fields of every order if it has a trigger, is in a list, or is an
// iceberg.
struct Trigger {
  std::int64_t price_ticks;  // the trigger; 0: it has none
  std::int64_t working_ns;   // since when the order may trade; 0: it waits
  std::uint64_t order_id;
  std::uint32_t parent;  // in the tree
  std::uint32_t left;
  std::uint32_t right;
  std::uint32_t next;  // in an OrderQueue
  std::uint32_t previous;
  std::uint32_t list;         // slot; 0: the order is in none
  std::int64_t display_lots;  // the most that the book shows of an iceberg; 0: it is none
  std::int64_t hidden_lots;   // what it hides now: the Order has only what is shown
};
static_assert(sizeof(Trigger) == 64);

// One direction of one symbol.
struct TriggerTree {
  std::uint32_t root;   // 0: empty
  std::uint32_t first;  // what a moving price reaches next
  std::int64_t flip;    // 0 if the price must rise, -1 if it must fall
};

// Orders that are not in the book, in the order in which they came.
struct OrderQueue {
  std::uint32_t first;
  std::uint32_t last;
};

class TriggerIndex {
 public:
  static std::size_t ArenaBytes(std::size_t max_orders) {
    return Arena::BytesFor<Trigger>(max_orders + 1);
  }
  TriggerIndex(Arena& arena, std::size_t max_orders, std::uint64_t seed)
      : triggers_(arena.ArrayInTurn<Trigger>(max_orders + 1)), seed_(seed) {}

  // By the slot of the order.
  Trigger& operator[](std::uint32_t order) { return triggers_[order]; }
  const Trigger& operator[](std::uint32_t order) const { return triggers_[order]; }

  // Requires that price and id of the trigger are set.
  void Add(TriggerTree& tree, std::uint32_t order);
  void Remove(TriggerTree& tree, std::uint32_t order);

  // Whether a trade at this price reaches the first one.
  [[nodiscard]] bool IsReached(const TriggerTree& tree, std::int64_t price_ticks) const {
    return tree.first != 0 &&
           (triggers_[tree.first].price_ticks ^ tree.flip) <= (price_ticks ^ tree.flip);
  }
  // The one after it; 0: none.
  [[nodiscard]] std::uint32_t Next(std::uint32_t order) const;

  void Append(OrderQueue& queue, std::uint32_t order);
  void Remove(OrderQueue& queue, std::uint32_t order);

 private:
  [[nodiscard]] bool IsBefore(const TriggerTree& tree, std::uint32_t a, std::uint32_t b) const;
  [[nodiscard]] std::uint64_t Weight(std::uint32_t order) const;
  // Puts `lower` in the place of its parent, which becomes its child.
  void Rotate(TriggerTree& tree, std::uint32_t lower);
  std::uint32_t& LinkTo(TriggerTree& tree, std::uint32_t order);

  Trigger* triggers_;
  std::uint64_t seed_;
};

}  // namespace lockstep
