// The optional fields of extended orders, and the queues in which orders wait outside the book.
//
// An order is extended (Order::is_extended) if it has a trigger, belongs to an order list, is an
// iceberg, is pegged or labelled, or trades a perpetual contract. Plain orders never touch this
// table. The rest of the engine sees a row as an OrderAttributes; only this class packs it.
//
// While an iceberg rests, its Order has only the visible quantity and leaves; the hidden lots are
// here. The book, the matching loop and book updates therefore need no special case for icebergs.
#pragma once

#include <cstddef>
#include <cstdint>

#include "engine/book/records.h"
#include "engine/book/slots.h"
#include "engine/book/symbol.h"
#include "engine/book/trail_index.h"
#include "engine/book/trigger_index.h"
#include "engine/memory/arena.h"
#include "engine/state/pair_table.h"
#include "protocol/order_attributes.h"

namespace lockstep {

// Where a new row's order waits.
struct OrderPlacement {
  Stage stage = Stage::kBook;
  std::int64_t extreme_ticks = 0;  // the best price that a trailing stop has seen; 0: not trailing
  std::uint32_t list = 0;          // slot
};

class AttributeTable {
 public:
  // Counts of open orders over all symbols.
  struct Totals {
    std::uint32_t extended = 0;
    std::uint32_t trailing = 0;  // trailing stops, whether or not they trail yet
    std::uint32_t icebergs = 0;
    std::uint32_t pegged = 0;     // pegged orders and extended MARKET orders
    std::uint32_t triggered = 0;  // in a symbol's `triggered` queue
  };

  static std::size_t ArenaBytes(std::size_t order_slots) {
    return TriggerIndex::ArenaBytes(order_slots) + TrailIndex::ArenaBytes(order_slots);
  }
  // `orders` and `pairs` must outlive the table.
  AttributeTable(Arena& arena, std::size_t order_slots, std::uint64_t hash_seed, OrderPool& orders,
                 PairTable& pairs);
  void Reset();

  // ---- look-ups, which accept plain orders too ----

  // Leaves the fields of order lists and perpetual positions at 0.
  [[nodiscard]] OrderAttributes Of(OrderSlot slot) const;
  [[nodiscard]] OrderPlacement PlacementOf(OrderSlot slot) const;
  [[nodiscard]] std::uint32_t ListOf(OrderSlot slot) const {
    return orders_[slot].is_extended ? triggers_[slot].list : 0;
  }
  [[nodiscard]] bool IsIceberg(OrderSlot slot) const {
    return orders_[slot].is_extended && triggers_[slot].display_lots != 0;
  }
  [[nodiscard]] bool IsPegged(OrderSlot slot) const {
    return orders_[slot].is_extended && trails_[slot].peg != 0;
  }
  [[nodiscard]] std::int64_t HiddenLots(OrderSlot slot) const {
    return orders_[slot].is_extended ? triggers_[slot].hidden_lots : 0;
  }
  [[nodiscard]] const TriggerIndex& triggers() const { return triggers_; }
  [[nodiscard]] const TrailIndex& trails() const { return trails_; }
  [[nodiscard]] const Totals& totals() const { return totals_; }

  // ---- rows ----

  // Makes an order extended, and queues it unless its stage is kBook. Requires that the Order's
  // other fields are set.
  void Add(Symbol& symbol, OrderSlot slot, const OrderAttributes& attributes,
           const OrderPlacement& placement);
  // Replaces the fields that do not decide where the order waits.
  void Amend(OrderSlot slot, const OrderAttributes& attributes);
  // Requires that the order is in no queue.
  void Remove(OrderSlot slot);
  void SetList(OrderSlot slot, std::uint32_t list) { triggers_[slot].list = list; }
  // Makes a restored stop order watch the mark price instead of trades.
  void WatchMarkPrice(Symbol& symbol, OrderSlot slot);

  // ---- stages ----

  // Moves an order from the queue of its current stage to the queue of `stage`.
  void SetStage(Symbol& symbol, OrderSlot slot, Stage stage);
  // Makes a trailing stop trail from `extreme_ticks`.
  void StartTrailing(Symbol& symbol, OrderSlot slot, std::int64_t now_ns,
                     std::int64_t extreme_ticks);
  // Moves the trailing stops of one side with the price that they watch.
  void Trail(TrailSide& side, std::int64_t price_ticks) { trails_.Follow(side, price_ticks); }
  // Dequeues an order that may trade from now on.
  void StartWorking(Symbol& symbol, OrderSlot slot, std::int64_t now_ns);
  // Dequeues an order that is ending. Its final report still shows the stage.
  void Dequeue(Symbol& symbol, OrderSlot slot);

  // ---- icebergs: for the OrderTable, whose digest covers the Order that these change ----

  // Hides all but `max_shown` lots. A `max_shown` of 0 hides nothing.
  void Hide(OrderSlot slot, std::int64_t max_shown);
  // Returns the hidden lots to the Order.
  [[gnu::cold, gnu::noinline]] void Reveal(OrderSlot slot);
  void SetHiddenLots(OrderSlot slot, std::int64_t lots);

  [[nodiscard]] std::uint64_t digest() const { return digest_; }
  [[nodiscard]] std::uint64_t DigestOf(OrderSlot slot) const;

 private:
  // Calls `change` and updates the digest.
  template <class Change>
  void Update(OrderSlot slot, Change&& change);
  void Store(OrderSlot slot, const OrderAttributes& attributes);
  // Adds the row to the totals and to its owner's counts (sign 1), or subtracts it (-1).
  void Count(OrderSlot slot, int sign);
  void Enqueue(Symbol& symbol, OrderSlot slot, Stage stage, std::int64_t extreme_ticks);

  OrderPool& orders_;
  PairTable& pairs_;
  TriggerIndex triggers_;
  TrailIndex trails_;
  Totals totals_;
  std::uint64_t digest_ = 0;
};

}  // namespace lockstep
