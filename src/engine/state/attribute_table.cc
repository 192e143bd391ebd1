#include "engine/state/attribute_table.h"

namespace lockstep {

AttributeTable::AttributeTable(Arena& arena, std::size_t order_slots, std::uint64_t hash_seed,
                               OrderPool& orders, PairTable& pairs)
    : orders_(orders),
      pairs_(pairs),
      triggers_(arena, order_slots, hash_seed),
      trails_(arena, order_slots, triggers_) {}

void AttributeTable::Reset() {
  totals_ = {};
  digest_ = 0;
}

// ---- packing: a new optional field needs a line in Of, Store and DigestOf ----

OrderAttributes AttributeTable::Of(OrderSlot slot) const {
  OrderAttributes attributes{};
  if (orders_[slot].is_extended) {
    const Trigger& trigger = triggers_[slot];
    const TrailRow& trail = trails_[slot];
    attributes.stop_price = trail.stop_ticks;
    attributes.working_ns = trigger.working_ns;
    attributes.trailing_ns = trail.since_ns;
    attributes.trailing_delta = trail.delta;
    attributes.on_mark = trail.is_on_mark ? 1 : 0;
    attributes.display_quantity = trigger.display_lots;
    attributes.peg = trail.peg;
    attributes.named_price = trail.named_ticks;
    attributes.strategy = {.id = trail.strategy_id, .type = trail.strategy_type};
  }
  return attributes;
}

void AttributeTable::Store(OrderSlot slot, const OrderAttributes& attributes) {
  triggers_[slot].display_lots = attributes.display_quantity;
  trails_[slot].peg = attributes.peg;
  trails_[slot].named_ticks = attributes.named_price;
  trails_[slot].strategy_id = attributes.strategy.id;
  trails_[slot].strategy_type = attributes.strategy.type;
}

// A trailing stop's extreme price is left out: it depends only on trades, which the digest covers.
std::uint64_t AttributeTable::DigestOf(OrderSlot slot) const {
  const Order& order = orders_[slot];
  const Trigger& trigger = triggers_[slot];
  const TrailRow& trail = trails_[slot];
  const std::uint64_t digest =
      Mix(Mix(order.id, order.account_symbol), static_cast<std::uint64_t>(trail.stop_ticks),
          static_cast<std::uint64_t>(trigger.working_ns) + static_cast<std::uint64_t>(order.stage));
  // Each of the other terms is 0 unless its field is set.
  if ((trail.delta | trigger.display_lots | trail.peg | trail.strategy_id | trail.strategy_type) ==
          0 &&
      !trail.is_on_mark) [[likely]] {
    return digest;
  }
  return digest + trail.delta * Mix(order.id, static_cast<std::uint64_t>(trail.since_ns)) +
         static_cast<std::uint64_t>(trigger.display_lots) *
             Mix(order.id + 1, static_cast<std::uint64_t>(trigger.hidden_lots)) +
         trail.peg * Mix(order.id + 2, static_cast<std::uint64_t>(trail.named_ticks)) +
         (trail.is_on_mark ? Mix(order.id, 3) : 0) +
         static_cast<std::uint64_t>(trail.strategy_id) * Mix(order.id, 4) +
         static_cast<std::uint64_t>(trail.strategy_type) * Mix(order.id, 5);
}

// ---- rows ----

template <class Change>
void AttributeTable::Update(OrderSlot slot, Change&& change) {
  digest_ -= DigestOf(slot);
  change();
  digest_ += DigestOf(slot);
}

OrderPlacement AttributeTable::PlacementOf(OrderSlot slot) const {
  const bool is_trailing = orders_[slot].is_extended && trails_[slot].since_ns != 0;
  return {.stage = orders_[slot].stage,
          .extreme_ticks = is_trailing ? trails_[slot].extreme_ticks : 0,
          .list = ListOf(slot)};
}

void AttributeTable::Add(Symbol& symbol, OrderSlot slot, const OrderAttributes& attributes,
                         const OrderPlacement& placement) {
  Order& order = orders_[slot];
  order.is_extended = true;
  Trigger& trigger = triggers_[slot];
  trigger = {};
  trigger.price_ticks = attributes.stop_price;
  trigger.working_ns = attributes.working_ns;
  trigger.order_id = order.id;
  trigger.list = placement.list;
  TrailRow& trail = trails_[slot];
  trail = {};
  trail.stop_ticks = attributes.stop_price;
  trail.since_ns = attributes.trailing_ns;
  trail.delta = static_cast<std::uint16_t>(attributes.trailing_delta);
  trail.is_on_mark = attributes.on_mark != 0;
  Store(slot, attributes);

  Enqueue(symbol, slot, placement.stage, placement.extreme_ticks);
  Count(slot, 1);
  digest_ += DigestOf(slot);
}

void AttributeTable::Amend(OrderSlot slot, const OrderAttributes& attributes) {
  Count(slot, -1);
  Update(slot, [&] { Store(slot, attributes); });
  Count(slot, 1);
}

void AttributeTable::Remove(OrderSlot slot) {
  Count(slot, -1);
  digest_ -= DigestOf(slot);
}

void AttributeTable::Count(OrderSlot slot, int sign) {
  const Order& order = orders_[slot];
  const auto change = static_cast<std::uint32_t>(sign);
  const std::uint32_t icebergs = triggers_[slot].display_lots != 0 ? change : 0;
  totals_.extended += change;
  totals_.trailing += trails_[slot].delta != 0 ? change : 0;
  totals_.icebergs += icebergs;
  totals_.pegged += trails_[slot].peg != 0 || order.type == kMarket ? change : 0;
  // Most orders on contracts are neither, and need not wait for this memory.
  if (order.HasTrigger() || icebergs != 0) {
    OpenCounts& counts = pairs_.Counts(order.account_symbol);
    counts.trigger_orders += order.HasTrigger() ? change : 0;
    counts.icebergs += icebergs;
  }
}

void AttributeTable::WatchMarkPrice(Symbol& symbol, OrderSlot slot) {
  const bool is_waiting = orders_[slot].stage == Stage::kWaiting;
  if (is_waiting) {
    Dequeue(symbol, slot);
  }
  Update(slot, [&] { trails_[slot].is_on_mark = true; });
  if (is_waiting) {
    Enqueue(symbol, slot, Stage::kWaiting, 0);
  }
}

// ---- stages ----

void AttributeTable::Enqueue(Symbol& symbol, OrderSlot slot, Stage stage,
                             std::int64_t extreme_ticks) {
  Order& order = orders_[slot];
  order.stage = stage;
  switch (stage) {
    case Stage::kWaiting:
      symbol.quiet_prices = {};
      if (extreme_ticks != 0) {
        trails_.Begin(symbol.TrailsOf(order.side, trails_[slot].is_on_mark), slot, extreme_ticks);
      } else {
        triggers_.Add(symbol.TreeOf(order, trails_[slot].is_on_mark), slot);
      }
      break;
    case Stage::kTriggered:
    case Stage::kReleased:
      triggers_.Append(symbol.triggered, slot);
      ++totals_.triggered;
      break;
    case Stage::kPending:
      triggers_.Append(symbol.pending, slot);
      break;
    case Stage::kDeferred:
      triggers_.Append(symbol.deferred, slot);
      break;
    case Stage::kBook:
    case Stage::kSelected:
      break;
  }
}

void AttributeTable::Dequeue(Symbol& symbol, OrderSlot slot) {
  const Order& order = orders_[slot];
  switch (order.stage) {
    case Stage::kWaiting:
      if (trails_[slot].since_ns != 0) {
        trails_.End(symbol.TrailsOf(order.side, trails_[slot].is_on_mark), slot);
      } else {
        triggers_.Remove(symbol.TreeOf(order, trails_[slot].is_on_mark), slot);
      }
      break;
    case Stage::kTriggered:
    case Stage::kReleased:
      triggers_.Remove(symbol.triggered, slot);
      --totals_.triggered;
      break;
    case Stage::kPending:
      triggers_.Remove(symbol.pending, slot);
      break;
    case Stage::kDeferred:
      triggers_.Remove(symbol.deferred, slot);
      break;
    case Stage::kBook:
    case Stage::kSelected:
      break;
  }
}

void AttributeTable::SetStage(Symbol& symbol, OrderSlot slot, Stage stage) {
  Update(slot, [&] {
    Dequeue(symbol, slot);
    if (stage == Stage::kTriggered) {
      trails_[slot].since_ns = 0;
    }
    Enqueue(symbol, slot, stage, 0);
  });
}

void AttributeTable::StartTrailing(Symbol& symbol, OrderSlot slot, std::int64_t now_ns,
                                   std::int64_t extreme_ticks) {
  Update(slot, [&] {
    Dequeue(symbol, slot);
    orders_[slot].stage = Stage::kWaiting;
    trails_[slot].since_ns = now_ns;
    trails_.Begin(symbol.TrailsOf(orders_[slot].side, trails_[slot].is_on_mark), slot,
                  extreme_ticks);
    symbol.quiet_prices = {};
  });
}

void AttributeTable::StartWorking(Symbol& symbol, OrderSlot slot, std::int64_t now_ns) {
  Update(slot, [&] {
    Dequeue(symbol, slot);
    orders_[slot].stage = Stage::kBook;
    triggers_[slot].working_ns = now_ns;
  });
}

// ---- icebergs ----

void AttributeTable::SetHiddenLots(OrderSlot slot, std::int64_t lots) {
  Update(slot, [&] { triggers_[slot].hidden_lots = lots; });
}

void AttributeTable::Hide(OrderSlot slot, std::int64_t max_shown) {
  Order& order = orders_[slot];
  if (max_shown != 0 && order.leaves_lots > max_shown) {
    const std::int64_t hidden = order.leaves_lots - max_shown;
    SetHiddenLots(slot, hidden);
    order.leaves_lots -= hidden;
    order.quantity_lots -= hidden;
  }
}

void AttributeTable::Reveal(OrderSlot slot) {
  Order& order = orders_[slot];
  order.leaves_lots += triggers_[slot].hidden_lots;
  order.quantity_lots += triggers_[slot].hidden_lots;
  SetHiddenLots(slot, 0);
}

}  // namespace lockstep
