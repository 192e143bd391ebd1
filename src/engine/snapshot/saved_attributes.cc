#include "engine/snapshot/saved_attributes.h"

#include "engine/checks/attribute_checks.h"

namespace lockstep {
namespace {

// The attributes of an extended order. The records of orders outside the book follow the order of
// the queues in which they wait.
struct SavedTrigger {
  std::uint64_t order_id;
  std::int64_t price_ticks;  // the stop price; 0: none
  std::int64_t working_ns;
  std::uint32_t symbol;  // slot
  std::uint8_t stage;    // 0 in the book, 1 waiting, 2 triggered, 3 pending, 4 released, 6 deferred
  std::uint8_t trails;   // 1: a SavedTrail follows
  std::uint8_t extras;   // kHasIceberg and kHasLabels
  std::uint8_t peg;      // Peg::Byte. Not 0: a SavedPeg follows
};
static_assert(sizeof(SavedTrigger) == 32);

constexpr unsigned kHasIceberg = 1;  // a SavedIceberg follows
constexpr unsigned kHasLabels = 2;   // StrategyLabels follow, after all other records

// A trailing stop. Its SavedTrigger has price 0 if the order has no stop price.
struct SavedTrail {
  std::int64_t since_ns;       // 0: not trailing now
  std::int64_t extreme_ticks;  // 0: not trailing now
  std::uint32_t delta;         // in basis points
  std::uint32_t is_on_mark;
};
static_assert(sizeof(SavedTrail) == 24);

// An iceberg order. Its SavedOrder has only the visible lots.
struct SavedIceberg {
  std::int64_t display_lots;  // the max visible lots
  std::int64_t hidden_lots;
};
static_assert(sizeof(SavedIceberg) == 16);

// A pegged order.
struct SavedPeg {
  std::int64_t named_ticks;  // the price in its command; 0: none
};
static_assert(sizeof(SavedPeg) == 8);

// A SavedTrigger and the records that follow it. Absent records are zero.
struct AttributeRecords {
  SavedTrigger trigger;
  SavedTrail trail;
  SavedIceberg iceberg;
  SavedPeg peg;
  StrategyLabels labels;
};

bool AreValidFor(const Order& order, const AttributeRecords& records) {
  const auto& [trigger, trail, iceberg, peg, labels] = records;
  const auto stage = static_cast<Stage>(trigger.stage);
  const bool has_trigger = trigger.price_ticks != 0 || trail.delta != 0;
  const bool is_trailing = trail.since_ns != 0;
  return !order.is_extended && trigger.price_ticks >= 0 &&
         (order.stage == Stage::kBook) == (stage == Stage::kBook) &&
         (stage <= Stage::kReleased || stage == Stage::kDeferred) &&
         order.HasTrigger() == has_trigger &&
         (has_trigger || (stage != Stage::kWaiting && stage != Stage::kTriggered)) &&
         is_trailing == (trail.extreme_ticks > 0) &&
         (!is_trailing || (trail.delta != 0 && stage == Stage::kWaiting)) &&
         (trigger.peg == 0 || (Peg::IsValid(trigger.peg) && peg.named_ticks >= 0)) &&
         IsValidIceberg(order, stage, iceberg.display_lots, iceberg.hidden_lots);
}

Status RestoreAttributes(EngineState& state, const AttributeRecords& records) {
  const auto& [trigger, trail, iceberg, peg, labels] = records;
  const auto symbol = static_cast<SymbolSlot>(trigger.symbol);
  const OrderSlot slot = state.symbols.slots().Contains(trigger.symbol)
                             ? state.orders.Find(symbol, trigger.order_id)
                             : kNoOrder;
  if (slot == 0 || !AreValidFor(state.orders[slot], records)) {
    return Corrupt("invalid trigger");
  }
  OrderAttributes attributes{};
  attributes.stop_price = trigger.price_ticks;
  attributes.working_ns = trigger.working_ns;
  attributes.trailing_ns = trail.since_ns;
  attributes.trailing_delta = trail.delta;
  attributes.on_mark = trail.is_on_mark != 0 ? 1 : 0;
  attributes.display_quantity = iceberg.display_lots;
  attributes.peg = trigger.peg;
  attributes.named_price = peg.named_ticks;
  attributes.strategy = labels;
  state.orders.attributes.Add(
      state.symbols[symbol], slot, attributes,
      {.stage = static_cast<Stage>(trigger.stage), .extreme_ticks = trail.extreme_ticks});
  state.orders.RestoreHiddenLots(slot, iceberg.hidden_lots);
  return Status::Ok();
}

}  // namespace

bool SaveAttributes(const OrderTable& orders, OrderSlot slot, SnapshotWriter& writer) {
  const OrderAttributes attributes = orders.attributes.Of(slot);
  const OrderPlacement placement = orders.attributes.PlacementOf(slot);
  const bool trails = attributes.trailing_delta != 0;
  const bool is_iceberg = attributes.display_quantity != 0;
  const bool has_labels = attributes.strategy.IsSet();
  const unsigned extras = (is_iceberg ? kHasIceberg : 0) | (has_labels ? kHasLabels : 0);
  return WriteRecord(writer, SavedTrigger{.order_id = orders[slot].id,
                                          .price_ticks = attributes.stop_price,
                                          .working_ns = attributes.working_ns,
                                          .symbol = orders[slot].symbol,
                                          .stage = static_cast<std::uint8_t>(placement.stage),
                                          .trails = static_cast<std::uint8_t>(trails),
                                          .extras = static_cast<std::uint8_t>(extras),
                                          .peg = attributes.peg}) &&
         (!trails || WriteRecord(writer, SavedTrail{.since_ns = attributes.trailing_ns,
                                                    .extreme_ticks = placement.extreme_ticks,
                                                    .delta = attributes.trailing_delta,
                                                    .is_on_mark = attributes.on_mark})) &&
         (!is_iceberg ||
          WriteRecord(writer, SavedIceberg{.display_lots = attributes.display_quantity,
                                           .hidden_lots = orders.attributes.HiddenLots(slot)})) &&
         (attributes.peg == 0 ||
          WriteRecord(writer, SavedPeg{.named_ticks = attributes.named_price})) &&
         (!has_labels || WriteRecord(writer, attributes.strategy));
}

Status LoadAttributes(EngineState& state, SnapshotReader& reader, std::uint64_t count) {
  return ReadEach<SavedTrigger>(reader, count, [&](const SavedTrigger& saved) {
    AttributeRecords records{.trigger = saved, .trail = {}, .iceberg = {}, .peg = {}, .labels = {}};
    Status status = ReadOptional(reader, saved.trails != 0, records.trail);
    status = status.ok() ? ReadOptional(reader, (saved.extras & kHasIceberg) != 0, records.iceberg)
                         : status;
    status = status.ok() ? ReadOptional(reader, saved.peg != 0, records.peg) : status;
    status = status.ok() ? ReadOptional(reader, (saved.extras & kHasLabels) != 0, records.labels)
                         : status;
    return status.ok() ? RestoreAttributes(state, records) : status;
  });
}

}  // namespace lockstep
