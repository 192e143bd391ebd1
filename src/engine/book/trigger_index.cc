#include "engine/book/trigger_index.h"

#include "engine/memory/hash.h"

namespace lockstep {

bool TriggerIndex::IsBefore(const TriggerTree& tree, OrderSlot a, OrderSlot b) const {
  const std::int64_t price_a = triggers_[a].price_ticks ^ tree.flip;
  const std::int64_t price_b = triggers_[b].price_ticks ^ tree.flip;
  return price_a != price_b ? price_a < price_b : triggers_[a].order_id < triggers_[b].order_id;
}

std::uint64_t TriggerIndex::Weight(OrderSlot order) const {
  return Mix(seed_, triggers_[order].order_id);
}

OrderSlot& TriggerIndex::LinkTo(TriggerTree& tree, OrderSlot order) {
  const OrderSlot parent = triggers_[order].parent;
  if (parent == 0) {
    return tree.root;
  }
  return triggers_[parent].left == order ? triggers_[parent].left : triggers_[parent].right;
}

void TriggerIndex::Rotate(TriggerTree& tree, OrderSlot lower) {
  const OrderSlot upper = triggers_[lower].parent;
  LinkTo(tree, upper) = lower;
  Trigger& rising = triggers_[lower];
  Trigger& falling = triggers_[upper];
  const bool was_left = falling.left == lower;
  OrderSlot& moved = was_left ? rising.right : rising.left;
  (was_left ? falling.left : falling.right) = moved;
  if (moved != 0) {
    triggers_[moved].parent = upper;
  }
  moved = upper;
  rising.parent = falling.parent;
  falling.parent = lower;
}

void TriggerIndex::Add(TriggerTree& tree, OrderSlot order) {
  Trigger& added = triggers_[order];
  added.parent = kNoOrder;
  added.left = kNoOrder;
  added.right = kNoOrder;
  if (tree.first == 0 || IsBefore(tree, order, tree.first)) {
    tree.first = order;
  }
  for (OrderSlot at = tree.root; at != 0;) {
    added.parent = at;
    at = IsBefore(tree, order, at) ? triggers_[at].left : triggers_[at].right;
  }
  if (added.parent == 0) {
    tree.root = order;
    return;
  }
  (IsBefore(tree, order, added.parent) ? triggers_[added.parent].left
                                       : triggers_[added.parent].right) = order;
  while (added.parent != 0 && Weight(order) > Weight(added.parent)) {
    Rotate(tree, order);
  }
}

void TriggerIndex::Remove(TriggerTree& tree, OrderSlot order) {
  if (tree.first == order) {
    tree.first = Next(order);
  }
  const Trigger& removed = triggers_[order];
  while ((removed.left | removed.right) != 0) {
    const bool left_rises =
        removed.right == 0 || (removed.left != 0 && Weight(removed.left) > Weight(removed.right));
    Rotate(tree, left_rises ? removed.left : removed.right);
  }
  LinkTo(tree, order) = kNoOrder;
}

void TriggerIndex::Append(OrderQueue& queue, OrderSlot order) {
  triggers_[order].next = kNoOrder;
  triggers_[order].previous = queue.last;
  (queue.last != 0 ? triggers_[queue.last].next : queue.first) = order;
  queue.last = order;
}

void TriggerIndex::Remove(OrderQueue& queue, OrderSlot order) {
  const Trigger& removed = triggers_[order];
  (removed.previous != 0 ? triggers_[removed.previous].next : queue.first) = removed.next;
  (removed.next != 0 ? triggers_[removed.next].previous : queue.last) = removed.previous;
}

OrderSlot TriggerIndex::Next(OrderSlot order) const {
  OrderSlot at = triggers_[order].right;
  if (at != 0) {
    while (triggers_[at].left != 0) {
      at = triggers_[at].left;
    }
    return at;
  }
  at = order;
  OrderSlot above = triggers_[at].parent;
  while (above != 0 && triggers_[above].right == at) {
    at = above;
    above = triggers_[at].parent;
  }
  return above;
}

}  // namespace lockstep
