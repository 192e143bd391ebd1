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

void TrailIndex::ShowTrigger(TrailSide& side, std::uint32_t top) {
  triggers_[top].price_ticks = TriggerAt(side, trails_[top].extreme_ticks, trails_[top].delta);
  triggers_.Add(side.tops, top);
}

void TrailIndex::Begin(TrailSide& side, std::uint32_t order, std::int64_t extreme_ticks) {
  trails_[order].child = 0;
  triggers_[order].next = 0;
  triggers_[order].previous = 0;
  std::uint32_t nearer = 0;
  std::uint32_t group = side.nearest;
  // Only orders that come from another cluster may not belong to the nearest group.
  while (group != 0 && IsNearer(side, trails_[group].extreme_ticks, extreme_ticks)) {
    nearer = std::exchange(group, trails_[group].farther);
  }
  if (group != 0 && trails_[group].extreme_ticks == extreme_ticks) {
    if (const std::uint32_t top = Join(group, order); top != group) {
      ReplaceTop(side, group, top);
    }
    return;
  }
  AddGroup(side, order, extreme_ticks, nearer);
}

void TrailIndex::AddGroup(TrailSide& side, std::uint32_t top, std::int64_t extreme_ticks,
                          std::uint32_t nearer) {
  std::uint32_t& link = nearer != 0 ? trails_[nearer].farther : side.nearest;
  trails_[top].extreme_ticks = extreme_ticks;
  trails_[top].farther = link;
  trails_[top].nearer = nearer;
  if (link != 0) {
    trails_[link].nearer = top;
  }
  link = top;
  ShowTrigger(side, top);
}

void TrailIndex::ReplaceTop(TrailSide& side, std::uint32_t top, std::uint32_t now) {
  triggers_.Remove(side.tops, top);
  const Trail before = trails_[top];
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

void TrailIndex::End(TrailSide& side, std::uint32_t order) {
  const std::uint32_t rest = JoinChildren(order);
  const std::uint32_t before = triggers_[order].previous;
  const std::uint32_t after = triggers_[order].next;
  if (before == 0) {
    ReplaceTop(side, order, rest);
    return;
  }
  const std::uint32_t now = rest != 0 ? rest : after;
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
  std::uint32_t joined = 0;
  while (side.nearest != 0 && !IsNearer(side, price_ticks, trails_[side.nearest].extreme_ticks)) {
    const std::uint32_t top = side.nearest;
    const bool is_same = trails_[top].extreme_ticks == price_ticks;
    if (is_same && joined == 0) {
      return;
    }
    ReplaceTop(side, top, 0);
    joined = joined == 0 ? top : Join(joined, top);
    if (is_same) {
      break;
    }
  }
  if (joined != 0) {
    AddGroup(side, joined, price_ticks, 0);
  }
}

std::uint32_t TrailIndex::Join(std::uint32_t a, std::uint32_t b) {
  const auto key = [this](std::uint32_t order) {
    return std::pair(trails_[order].delta, triggers_[order].order_id);
  };
  const auto [top, lower] = key(a) < key(b) ? std::pair(a, b) : std::pair(b, a);
  const std::uint32_t child = std::exchange(trails_[top].child, lower);
  triggers_[lower].previous = top;
  triggers_[lower].next = child;
  if (child != 0) {
    triggers_[child].previous = lower;
  }
  return top;
}

std::uint32_t TrailIndex::JoinChildren(std::uint32_t order) {
  const auto take = [this](std::uint32_t& from) {
    const std::uint32_t taken = from;
    from = std::exchange(triggers_[taken].next, 0);
    triggers_[taken].previous = 0;
    return taken;
  };
  // First in pairs, then from the last pair on: this keeps heaps flat.
  std::uint32_t pairs = 0;
  for (std::uint32_t left = std::exchange(trails_[order].child, 0); left != 0;) {
    const std::uint32_t first = take(left);
    const std::uint32_t pair = left == 0 ? first : Join(first, take(left));
    triggers_[pair].next = std::exchange(pairs, pair);
  }
  std::uint32_t top = 0;
  while (pairs != 0) {
    const std::uint32_t pair = take(pairs);
    top = top == 0 ? pair : Join(top, pair);
  }
  return top;
}

std::uint32_t TrailIndex::NextInGroup(std::uint32_t order) const {
  if (trails_[order].child != 0) {
    return trails_[order].child;
  }
  while (triggers_[order].next == 0) {
    // Back to the parent: from the first of the brothers.
    std::uint32_t before = triggers_[order].previous;
    while (before != 0 && trails_[before].child != order) {
      order = before;
      before = triggers_[order].previous;
    }
    if (before == 0) {
      return 0;
    }
    order = before;
  }
  return triggers_[order].next;
}

std::span<std::uint32_t> TrailIndex::SortedGroup(std::uint32_t top, std::uint32_t* scratch) const {
  std::size_t count = 0;
  for (std::uint32_t order = top; order != 0; order = NextInGroup(order)) {
    scratch[count++] = order;
  }
  const std::span group(scratch, count);
  std::ranges::sort(group, {}, [this](std::uint32_t order) { return triggers_[order].order_id; });
  return group;
}

}  // namespace lockstep
