// The trailing stops. A sell order triggers `delta` basis points below the highest price since it
// started trailing, and a buy order as far above the lowest price.
//
// Orders of one side that have seen the same extreme price form a group. A price that passes the
// extremes of several groups merges them, so a price change never visits individual orders.
//
// Shape: the groups form a list, nearest extreme first; a new order nearly always joins at the
// front. Each group is a pairing heap by delta and id. Its top order has the group's nearest
// trigger price, and represents the group in a TriggerTree.
// Cost: O(log n) for Begin, for End and for each merged group. A price that neither triggers an
// order nor passes an extreme costs two comparisons.
#pragma once

#include <cstddef>
#include <cstdint>
#include <span>

#include "engine/book/slots.h"
#include "engine/book/trigger_index.h"
#include "engine/memory/arena.h"

namespace lockstep {

inline constexpr std::int64_t kBasisPoints = 10'000;

// The second half of an extended order's row, next to its Trigger. Indexed by order slot.
struct TrailRow {
  std::int64_t extreme_ticks;  // the group's; valid at its top and during ForEach
  std::int64_t stop_ticks;     // the stop price, at which a trailing stop starts trailing; 0: none
  std::int64_t since_ns;       // when trailing started; 0: not yet, or the order has triggered
  OrderSlot farther;           // the tops of the neighbouring groups; valid only at a top
  OrderSlot nearer;
  OrderSlot child;           // in the heap; Trigger::next and previous link siblings
  std::uint16_t delta;       // 0: not a trailing stop
  std::uint8_t peg;          // Peg::Byte; 0: not pegged
  bool is_on_mark;           // perpetuals only: the stop watches the mark price
  std::int64_t named_ticks;  // the price in a pegged order's command; 0: none
  std::int64_t strategy_id;  // StrategyLabels
  std::int64_t strategy_type;
};
static_assert(sizeof(TrailRow) == 64);

// The trailing stops of one side of a symbol.
struct TrailSide {
  TriggerTree tops;   // flip is -1 for sell orders, which a falling price triggers
  OrderSlot nearest;  // the top of the group with the nearest extreme; 0: no order trails
};

class TrailIndex {
 public:
  static std::size_t ArenaBytes(std::size_t max_orders) {
    return Arena::BytesFor<TrailRow>(max_orders + 1);
  }
  // `triggers` must outlive this object.
  TrailIndex(Arena& arena, std::size_t max_orders, TriggerIndex& triggers)
      : trails_(arena.ArrayInTurn<TrailRow>(max_orders + 1)), triggers_(triggers) {}

  TrailRow& operator[](OrderSlot order) { return trails_[order]; }
  const TrailRow& operator[](OrderSlot order) const { return trails_[order]; }

  // Requires that the order's delta and the id of its trigger are set.
  void Begin(TrailSide& side, OrderSlot order, std::int64_t extreme_ticks);
  void End(TrailSide& side, OrderSlot order);
  // Updates the extremes after a trade at this price.
  void Follow(TrailSide& side, std::int64_t price_ticks);

  // The first order that a move to this price triggers; kNoOrder if there is none.
  [[nodiscard]] OrderSlot FirstTriggered(const TrailSide& side, std::int64_t price_ticks) const {
    return triggers_.IsTriggered(side.tops, price_ticks) ? side.tops.first : kNoOrder;
  }
  [[nodiscard]] static std::int64_t TriggerAt(const TrailSide& side, std::int64_t extreme_ticks,
                                              std::uint32_t delta);

  // Visits all orders of a side, farthest group first, because Begin is fast in that order. Within
  // a group the orders come by id, since a heap's shape depends on its history. Stops when
  // `visitor(order)` returns false. `scratch` must have room for all orders.
  template <class Visitor>
  bool ForEach(const TrailSide& side, OrderSlot* scratch, Visitor&& visitor) const {
    OrderSlot top = side.nearest;
    while (top != 0 && trails_[top].farther != 0) {
      top = trails_[top].farther;
    }
    for (; top != 0; top = trails_[top].nearer) {
      const std::span<OrderSlot> group = SortedGroup(top, scratch);
      for (const OrderSlot order : group) {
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
  [[nodiscard]] OrderSlot NextInGroup(OrderSlot order) const;
  [[nodiscard]] std::span<OrderSlot> SortedGroup(OrderSlot top, OrderSlot* scratch) const;
  // Merges two heaps, and returns the new top.
  OrderSlot Join(OrderSlot a, OrderSlot b);
  // Detaches an order's children and merges them into one heap. Returns its top, or kNoOrder.
  OrderSlot JoinChildren(OrderSlot order);
  // Makes `now` the top of a group. With kNoOrder, removes the group.
  void ReplaceTop(TrailSide& side, OrderSlot top, OrderSlot now);
  // `nearer` is the top of the preceding group, or kNoOrder for the nearest group.
  void AddGroup(TrailSide& side, OrderSlot top, std::int64_t extreme_ticks, OrderSlot nearer);
  void ShowTrigger(TrailSide& side, OrderSlot top);

  TrailRow* trails_;
  TriggerIndex& triggers_;
};

}  // namespace lockstep
