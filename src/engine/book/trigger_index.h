// A symbol's untriggered stop orders, in the sequence in which a moving price triggers them. At the
// same stop price, the lower id comes first.
//
// Shape: a treap for each direction, with its nodes in an array parallel to the orders. The weights
// depend on a secret seed, so no sequence of orders can make the tree deep. The tree's shape is not
// replicated state.
// Cost: O(log n) for Add, Remove and Next. A price that triggers nothing costs one comparison.
#pragma once

#include <cstddef>
#include <cstdint>

#include "engine/book/slots.h"
#include "engine/memory/arena.h"

namespace lockstep {

// The first half of an extended order's row, next to its TrailRow.
struct Trigger {
  std::int64_t price_ticks;  // the trigger price; 0: none
  std::int64_t working_ns;   // when the order became free to trade; 0: it still waits
  std::uint64_t order_id;
  OrderSlot parent;  // in the tree
  OrderSlot left;
  OrderSlot right;
  OrderSlot next;  // in an OrderQueue
  OrderSlot previous;
  std::uint32_t list;         // slot of its order list; 0: none
  std::int64_t display_lots;  // the max lots that an iceberg shows; 0: not an iceberg
  std::int64_t hidden_lots;   // currently hidden; the Order has only the visible lots
};
static_assert(sizeof(Trigger) == 64);

// The stop orders of one symbol that trigger in one direction.
struct TriggerTree {
  OrderSlot root;     // 0: empty
  OrderSlot first;    // the next order to trigger
  std::int64_t flip;  // 0 if the price must rise, -1 if it must fall
};

// A FIFO queue of orders outside the book.
struct OrderQueue {
  OrderSlot first;
  OrderSlot last;
};

class TriggerIndex {
 public:
  static std::size_t ArenaBytes(std::size_t max_orders) {
    return Arena::BytesFor<Trigger>(max_orders + 1);
  }
  TriggerIndex(Arena& arena, std::size_t max_orders, std::uint64_t seed)
      : triggers_(arena.ArrayInTurn<Trigger>(max_orders + 1)), seed_(seed) {}

  // Indexed by order slot.
  Trigger& operator[](OrderSlot order) { return triggers_[order]; }
  const Trigger& operator[](OrderSlot order) const { return triggers_[order]; }

  // Requires that price and id of the trigger are set.
  void Add(TriggerTree& tree, OrderSlot order);
  void Remove(TriggerTree& tree, OrderSlot order);

  // Whether a trade at this price triggers the tree's first order.
  [[nodiscard]] bool IsTriggered(const TriggerTree& tree, std::int64_t price_ticks) const {
    return tree.first != 0 &&
           (triggers_[tree.first].price_ticks ^ tree.flip) <= (price_ticks ^ tree.flip);
  }
  // The order's successor in its tree; kNoOrder after the last.
  [[nodiscard]] OrderSlot Next(OrderSlot order) const;

  void Append(OrderQueue& queue, OrderSlot order);
  void Remove(OrderQueue& queue, OrderSlot order);

 private:
  [[nodiscard]] bool IsBefore(const TriggerTree& tree, OrderSlot a, OrderSlot b) const;
  [[nodiscard]] std::uint64_t Weight(OrderSlot order) const;
  // Swaps `lower` with its parent, which becomes its child.
  void Rotate(TriggerTree& tree, OrderSlot lower);
  OrderSlot& LinkTo(TriggerTree& tree, OrderSlot order);

  Trigger* triggers_;
  std::uint64_t seed_;
};

}  // namespace lockstep
