#include "engine/book/trail_index.h"

#include <algorithm>
#include <utility>

#include "base/int128.h"

namespace lockstep {

std::int64_t TrailIndex::TriggerAt(const TrailSide& side, std::int64_t extreme_ticks,
                                   std::uint32_t delta) {
  const auto extreme = static_cast<Int128>(extreme_ticks);
  const bool sells = side.tops.flip != 0;
  const Int128 trigger = sells
                             ? extreme * (kBasisPoints - delta) / kBasisPoints
                             : (extreme * (kBasisPoints + delta) + kBasisPoints - 1) / kBasisPoints;
  return static_cast<std::int64_t>(trigger);
}

void TrailIndex::ShowTrigger(TrailSide& side, OrderSlot top) {
  triggers_[top].price_ticks = TriggerAt(side, trails_[top].extreme_ticks, trails_[top].delta);
  triggers_.Add(side.tops, top);
}

void TrailIndex::Begin(TrailSide& side, OrderSlot order, std::int64_t extreme_ticks) {
  trails_[order].child = kNoOrder;
  triggers_[order].next = kNoOrder;
  triggers_[order].previous = kNoOrder;
  OrderSlot nearer = kNoOrder;
  OrderSlot group = side.nearest;
  // Only an order that has migrated from another cluster can belong to a farther group.
  while (group != 0 && IsNearer(side, trails_[group].extreme_ticks, extreme_ticks)) {
    nearer = std::exchange(group, trails_[group].farther);
  }
  if (group != 0 && trails_[group].extreme_ticks == extreme_ticks) {
    if (const OrderSlot top = Join(group, order); top != group) {
      ReplaceTop(side, group, top);
    }
    return;
  }
  AddGroup(side, order, extreme_ticks, nearer);
}

void TrailIndex::AddGroup(TrailSide& side, OrderSlot top, std::int64_t extreme_ticks,
                          OrderSlot nearer) {
  OrderSlot& link = nearer != 0 ? trails_[nearer].farther : side.nearest;
  trails_[top].extreme_ticks = extreme_ticks;
  trails_[top].farther = link;
  trails_[top].nearer = nearer;
  if (link != 0) {
    trails_[link].nearer = top;
  }
  link = top;
  ShowTrigger(side, top);
}

void TrailIndex::ReplaceTop(TrailSide& side, OrderSlot top, OrderSlot now) {
  triggers_.Remove(side.tops, top);
  const TrailRow before = trails_[top];
  (before.nearer != 0 ? trails_[before.nearer].farther : side.nearest) =
      now != 0 ? now : before.farther;
  if (before.farther != 0) {
    trails_[before.farther].nearer = now != 0 ? now : before.nearer;
  }
  if (now != 0) {
    trails_[now].extreme_ticks = before.extreme_ticks;
    trails_[now].farther = before.farther;
    trails_[now].nearer = before.nearer;
    ShowTrigger(side, now);
  }
}

void TrailIndex::End(TrailSide& side, OrderSlot order) {
  const OrderSlot rest = JoinChildren(order);
  const OrderSlot before = triggers_[order].previous;
  const OrderSlot after = triggers_[order].next;
  if (before == 0) {
    ReplaceTop(side, order, rest);
    return;
  }
  const OrderSlot now = rest != 0 ? rest : after;
  (trails_[before].child == order ? trails_[before].child : triggers_[before].next) = now;
  if (rest != 0) {
    triggers_[rest].previous = before;
    triggers_[rest].next = after;
  }
  if (after != 0) {
    triggers_[after].previous = rest != 0 ? rest : before;
  }
}

void TrailIndex::Follow(TrailSide& side, std::int64_t price_ticks) {
  OrderSlot joined = kNoOrder;
  while (side.nearest != 0 && !IsNearer(side, price_ticks, trails_[side.nearest].extreme_ticks)) {
    const OrderSlot top = side.nearest;
    const bool is_same = trails_[top].extreme_ticks == price_ticks;
    if (is_same && joined == 0) {
      return;
    }
    ReplaceTop(side, top, kNoOrder);
    joined = joined == 0 ? top : Join(joined, top);
    if (is_same) {
      break;
    }
  }
  if (joined != 0) {
    AddGroup(side, joined, price_ticks, kNoOrder);
  }
}

OrderSlot TrailIndex::Join(OrderSlot a, OrderSlot b) {
  const auto key = [this](OrderSlot order) {
    return std::pair(trails_[order].delta, triggers_[order].order_id);
  };
  const auto [top, lower] = key(a) < key(b) ? std::pair(a, b) : std::pair(b, a);
  const OrderSlot child = std::exchange(trails_[top].child, lower);
  triggers_[lower].previous = top;
  triggers_[lower].next = child;
  if (child != 0) {
    triggers_[child].previous = lower;
  }
  return top;
}

OrderSlot TrailIndex::JoinChildren(OrderSlot order) {
  const auto take = [this](OrderSlot& from) {
    const OrderSlot taken = from;
    from = std::exchange(triggers_[taken].next, kNoOrder);
    triggers_[taken].previous = kNoOrder;
    return taken;
  };
  // The two-pass merge of a pairing heap: first in pairs, then backwards from the last pair.
  OrderSlot pairs = kNoOrder;
  for (OrderSlot left = std::exchange(trails_[order].child, kNoOrder); left != 0;) {
    const OrderSlot first = take(left);
    const OrderSlot pair = left == 0 ? first : Join(first, take(left));
    triggers_[pair].next = std::exchange(pairs, pair);
  }
  OrderSlot top = kNoOrder;
  while (pairs != 0) {
    const OrderSlot pair = take(pairs);
    top = top == 0 ? pair : Join(top, pair);
  }
  return top;
}

OrderSlot TrailIndex::NextInGroup(OrderSlot order) const {
  if (trails_[order].child != 0) {
    return trails_[order].child;
  }
  while (triggers_[order].next == 0) {
    // Climb to the parent, which only the first sibling links to.
    OrderSlot before = triggers_[order].previous;
    while (before != 0 && trails_[before].child != order) {
      order = before;
      before = triggers_[order].previous;
    }
    if (before == 0) {
      return kNoOrder;
    }
    order = before;
  }
  return triggers_[order].next;
}

std::span<OrderSlot> TrailIndex::SortedGroup(OrderSlot top, OrderSlot* scratch) const {
  std::size_t count = 0;
  for (OrderSlot order = top; order != 0; order = NextInGroup(order)) {
    scratch[count++] = order;
  }
  const std::span group(scratch, count);
  std::ranges::sort(group, {}, [this](OrderSlot order) { return triggers_[order].order_id; });
  return group;
}

}  // namespace lockstep
