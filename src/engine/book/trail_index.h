// Orders whose trigger follows the price: a sale stays `delta` basis points below the highest price
// since it began to follow, a purchase above the lowest one.
//
// Orders of one side that have seen the same extreme form a group. A price that goes beyond the
// nearest extremes makes one group of theirs. So no price change visits the orders.
//
// Shape: the groups are a list, the nearest extreme first. An order nearly always joins at its
// beginning. Each group is a pairing heap by delta and id. Its top has the group's nearest trigger, and
// stands with it in a TriggerTree.
// Cost: O(log n) to begin, to end and for each group that ends; a price that neither reaches a trigger
// nor goes beyond an extreme costs two comparisons.
#pragma once

#include <cstddef>
#include <cstdint>
#include <span>

#include "engine/book/trigger_index.h"
#include "engine/memory/arena.h"

namespace lockstep {

inline constexpr std::int64_t kBasisPoints = 10'000;

// What a following or pegged order has besides its Trigger, by the slot of the order.
struct Trail {
  std::int64_t
      extreme_ticks;        // of the group; right at its top, and at an order that ForEach visits
  std::int64_t stop_ticks;  // from where on it follows the price; 0: from the beginning
  std::int64_t since_ns;    // when it began to follow; 0: not yet, or its trigger was reached
  std::uint32_t farther;    // tops of the neighbouring groups; only at a top
  std::uint32_t nearer;
  std::uint32_t child;       // in the heap. Its brothers are linked by Trigger::next and previous
  std::uint16_t delta;       // 0: the trigger does not follow the price
  std::uint8_t peg;          // Peg::Byte; 0: it is not pegged
  bool is_on_mark;           // in a perpetual contract: the trigger waits for the mark
  std::int64_t named_ticks;  // of a pegged order: the price in its command; 0: none
};
static_assert(sizeof(Trail) == 48);

// The orders of one side that follow the price of a symbol.
struct TrailSide {
  TriggerTree tops;       // flip: -1 for sales, whose triggers a falling price reaches
  std::uint32_t nearest;  // the top of the group with the nearest extreme; 0: none follows
};

class TrailIndex {
 public:
  static std::size_t ArenaBytes(std::size_t max_orders) {
    return Arena::BytesFor<Trail>(max_orders + 1);
  }
  // `triggers` must outlive this object.
  TrailIndex(Arena& arena, std::size_t max_orders, TriggerIndex& triggers)
      : trails_(arena.ArrayInTurn<Trail>(max_orders + 1)), triggers_(triggers) {}

  Trail& operator[](std::uint32_t order) { return trails_[order]; }
  const Trail& operator[](std::uint32_t order) const { return trails_[order]; }

  // Requires that the order's delta and the id of its trigger are set.
  void Begin(TrailSide& side, std::uint32_t order, std::int64_t extreme_ticks);
  void End(TrailSide& side, std::uint32_t order);
  // There was a trade at this price.
  void Follow(TrailSide& side, std::int64_t price_ticks);

  // The order that a price on its way reaches first; 0: this price reaches none.
  [[nodiscard]] std::uint32_t Reached(const TrailSide& side, std::int64_t price_ticks) const {
    return triggers_.IsReached(side.tops, price_ticks) ? side.tops.first : 0;
  }
  [[nodiscard]] static std::int64_t TriggerAt(const TrailSide& side, std::int64_t extreme_ticks,
                                              std::uint32_t delta);

  // Visits all orders of a side, the farthest group first, because in this order Begin is fast. Those of a
  // group come by id: the shape of its heap depends on what there was before. Stops when
  // `visitor(order)` returns false. `scratch` has room for all orders.
  template <class Visitor>
  bool ForEach(const TrailSide& side, std::uint32_t* scratch, Visitor&& visitor) const {
    std::uint32_t top = side.nearest;
    while (top != 0 && trails_[top].farther != 0) {
      top = trails_[top].farther;
    }
    for (; top != 0; top = trails_[top].nearer) {
      const std::span<std::uint32_t> group = SortedGroup(top, scratch);
      for (const std::uint32_t order : group) {
        trails_[order].extreme_ticks = trails_[top].extreme_ticks;
        if (!visitor(order)) {
          return false;
        }
      }
    }
    return true;
  }

 private:
  [[nodiscard]] static bool IsNearer(const TrailSide& side, std::int64_t a, std::int64_t b) {
    return (a ^ ~side.tops.flip) < (b ^ ~side.tops.flip);
  }
  [[nodiscard]] std::uint32_t NextInGroup(std::uint32_t order) const;
  [[nodiscard]] std::span<std::uint32_t> SortedGroup(std::uint32_t top,
                                                     std::uint32_t* scratch) const;
  // Makes one heap of two; returns its top.
  std::uint32_t Join(std::uint32_t a, std::uint32_t b);
  // Takes all children from an order, and makes one heap of them; 0: there are none.
  std::uint32_t JoinChildren(std::uint32_t order);
  // Puts `now` in the place of a group's top; 0: the group is empty.
  void ReplaceTop(TrailSide& side, std::uint32_t top, std::uint32_t now);
  // `nearer`: the top of the group before it; 0: it is the nearest.
  void AddGroup(TrailSide& side, std::uint32_t top, std::int64_t extreme_ticks,
                std::uint32_t nearer);
  void ShowTrigger(TrailSide& side, std::uint32_t top);

  Trail* trails_;
  TriggerIndex& triggers_;
};

}  // namespace lockstep
