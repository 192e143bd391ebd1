// A symbol's resting orders, kept only for the first snapshot of an order-by-order subscription.
// They are not sorted: each order records when it joined its queue, and a snapshot sorts them.
//
// The changes must come from a correct engine, in order; anything else aborts the process.
// Shape: a hash table with linear probing. Changes are applied in batches, so that their cache misses
// overlap.
// Cost: O(1) for each change, and O(n log n) for a snapshot. Memory: 50 to 100 bytes for each order.
// Threads: one.
#pragma once

#include <array>
#include <cstddef>
#include <cstdint>
#include <vector>

#include "market_data/price_levels.h"

namespace lockstep {

struct FoldedOrder {
  std::uint64_t order_id = 0;
  std::int64_t price_ticks = 0;
  std::int64_t quantity_lots = 0;  // the open quantity
  BookSide side = BookSide::kBuy;

  friend bool operator==(const FoldedOrder&, const FoldedOrder&) = default;
};

class RestingOrders {
 public:
  // Puts a new order, or one that has moved, at the end of its price's queue.
  void Join(const FoldedOrder& order) {
    const std::uint64_t turn = ++joins_ << 1U | (order.side == BookSide::kSell ? 1U : 0U);
    Queue({order.order_id, order.price_ticks, order.quantity_lots, turn});
  }
  // Sets the open quantity. The order keeps its time priority; 0 removes it.
  void Reduce(std::uint64_t order_id, std::int64_t quantity_lots) {
    Queue({.id = order_id, .quantity_lots = quantity_lots});
  }

  // Bids, then asks, each in price-time priority.
  [[nodiscard]] std::vector<FoldedOrder> Sorted();

 private:
  static constexpr std::size_t kBatchChanges = 32;
  struct Order {
    std::uint64_t id = 0;  // 0: an empty bucket
    std::int64_t price_ticks = 0;
    std::int64_t quantity_lots = 0;
    // Time priority: 2 × the number of its last Join, + 1 for a sell. 0 marks a queued Reduce.
    std::uint64_t turn = 0;
  };

  void Queue(const Order& change) {
    changes_[queued_++] = change;
    if (queued_ == kBatchChanges) {
      ApplyChanges();
    }
  }
  void ApplyChanges();
  void Erase(std::size_t hole);
  void Grow();
  // Ids are consecutive. The multiplication spreads them, so that old ids do not form long runs.
  [[nodiscard]] std::size_t HomeOf(std::uint64_t id) const {
    return Wrap(id * 0x9E37'79B9'7F4A'7C15U >> 32U);
  }
  [[nodiscard]] std::size_t Wrap(std::size_t place) const { return place & (buckets_.size() - 1); }
  // The order's bucket, or the empty one where it belongs.
  [[nodiscard]] std::size_t PlaceOf(std::uint64_t id) const;

  std::size_t queued_ = 0;
  std::uint64_t joins_ = 0;
  std::size_t size_ = 0;
  std::vector<Order> buckets_ = std::vector<Order>(2 * kBatchChanges);  // a power of two
  std::array<Order, kBatchChanges> changes_;
};

}  // namespace lockstep
