// A subscriber's book by order, built from published events: every open order with its queue position at its
// price.
//
// Each mutator returns the order's previous state. The changes must
// come from a correct engine, in order; anything else is a bug and aborts the process. A
// subscriber's replica, which may have missed changes, must call Contains first.
// Shape: orders in a pool with a free list, linked in queue order; one PriceLevels per side; an
// OrderIndex by id.
// Cost: O(log levels) for each change. Memory: 48 bytes for each order and 32 for its index.
// Threads: one.
#pragma once

#include <cstddef>
#include <cstdint>
#include <vector>

#include "market_data/price_levels.h"
#include "market_data/resting_orders.h"
#include "testing/support/order_index.h"

namespace lockstep {

class OrderBookFold {
 public:
  // Adds the order at the end of its price's queue. Requires price_ticks > 0, quantity_lots > 0 and
  // an id that is not in the book.
  void Add(const FoldedOrder& order);

  // Reduces the open quantity, which must stay above 0. The order keeps its time priority.
  FoldedOrder Reduce(std::uint64_t order_id, std::int64_t quantity_lots);

  FoldedOrder Remove(std::uint64_t order_id);

  // Moves the order to the end of the queue of `price_ticks`, even if its price stays the same.
  FoldedOrder Move(std::uint64_t order_id, std::int64_t price_ticks, std::int64_t quantity_lots);

  // Applies a trade to its maker. A leaves quantity of 0 removes the order.
  FoldedOrder Fill(std::uint64_t order_id, std::int64_t leaves_quantity_lots) {
    return leaves_quantity_lots == 0 ? Remove(order_id) : Reduce(order_id, leaves_quantity_lots);
  }

  void Clear();

  [[nodiscard]] bool Contains(std::uint64_t order_id) const {
    return index_.Find(order_id) != OrderIndex::kNone;
  }
  [[nodiscard]] std::size_t size() const { return index_.size(); }

  // The order that trades next, or null if the side is empty. Valid until the next change.
  [[nodiscard]] const FoldedOrder* First(BookSide side) const;

  // Calls visit(const FoldedOrder&) in price-time priority.
  template <class Visitor>
  void VisitBestFirst(BookSide side, Visitor&& visit) const {
    (side == BookSide::kBuy ? bids_ : asks_).VisitBestFirst([&](std::int64_t, const Queue& queue) {
      for (std::uint32_t slot = queue.first; slot != kNoSlot; slot = pool_[slot].next) {
        visit(pool_[slot].order);
      }
      return true;
    });
  }

 private:
  static constexpr std::uint32_t kNoSlot = OrderIndex::kNone;

  struct Node {
    FoldedOrder order;
    std::uint32_t previous = kNoSlot;
    std::uint32_t next = kNoSlot;
  };
  struct Queue {
    std::uint32_t first = kNoSlot;
    std::uint32_t last = kNoSlot;
  };

  PriceLevels<Queue>& Levels(BookSide side) { return side == BookSide::kBuy ? bids_ : asks_; }
  [[nodiscard]] Node& Known(std::uint64_t order_id);
  void Join(std::uint32_t slot);
  void Leave(std::uint32_t slot);

  PriceLevels<Queue> bids_{BookSide::kBuy};
  PriceLevels<Queue> asks_{BookSide::kSell};
  OrderIndex index_;
  std::vector<Node> pool_;
  std::vector<std::uint32_t> free_;
};

}  // namespace lockstep
