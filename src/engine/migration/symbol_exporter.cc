#include "engine/migration/symbol_exporter.h"

#include <algorithm>
#include <array>
#include <cstddef>
#include <cstdint>
#include <cstring>
#include <span>

#include "base/limits.h"
#include "engine/book/records.h"
#include "engine/book/slots.h"
#include "engine/book/symbol.h"
#include "engine/commands/held_countdowns.h"
#include "engine/events/event_writer.h"
#include "engine/memory/hash.h"
#include "engine/migration/handover.h"
#include "engine/state/asset_table.h"
#include "engine/state/attribute_table.h"
#include "engine/state/engine_state.h"
#include "engine/state/list_table.h"
#include "engine/state/migration_table.h"
#include "engine/state/order_locks.h"
#include "engine/state/order_visits.h"
#include "protocol/query_kind.h"
#include "protocol/symbol_parts.h"

namespace lockstep {
namespace {

using Role = sbe::SymbolRole;

// Mixes each pair of words on its own, so that the CPU can overlap the multiplications.
template <class Part>
std::uint64_t HashPart(const Part& part) {
  std::array<std::uint64_t, kSymbolPartBytes / sizeof(std::uint64_t)> words;
  static_assert(sizeof(words) == sizeof(part) && words.size() % 2 == 0);
  std::memcpy(words.data(), &part, sizeof(part));
  std::uint64_t hash = 0;
  for (std::size_t i = 0; i < words.size(); i += 2) {
    hash += Mix(words[i], words[i + 1] + i);
  }
  return hash;
}

MigratedAsset ExportAsset(const Asset& asset) {
  MigratedAsset part{.name = {}, .id = asset.id, .scale = asset.scale, .reserved = {}};
  std::ranges::copy(asset.name, part.name);
  return part;
}

MigratedFilters FiltersPart(const Symbol& symbol) {
  const Filters& filters = symbol.record.filters;
  return {.kind = MigratedFilters::kKind,
          .reserved = {},
          .min_price_ticks = filters.min_price_ticks,
          .max_price_ticks = filters.max_price_ticks,
          .tick_multiple = filters.tick_multiple,
          .min_quantity_lots = filters.min_quantity_lots,
          .max_quantity_lots = filters.max_quantity_lots,
          .lot_multiple = filters.lot_multiple,
          .min_notional = filters.min_notional,
          .max_notional = filters.max_notional,
          .bid_up_ppm = filters.bid_up_ppm,
          .bid_down_ppm = filters.bid_down_ppm,
          .ask_up_ppm = filters.ask_up_ppm,
          .ask_down_ppm = filters.ask_down_ppm,
          .max_open_orders = filters.max_open_orders,
          .price_range_ppm = filters.price_range_ppm,
          .max_position = symbol.limits.max_position,
          .max_trigger_orders = symbol.limits.max_trigger_orders,
          .max_icebergs = symbol.limits.max_icebergs,
          .max_order_lists = symbol.limits.max_order_lists,
          .reserved3 = {}};
}

MigratedSymbol DefinitionPart(const AssetTable& assets, const Symbol& symbol, std::uint8_t status) {
  const SymbolRecord& record = symbol.record;
  MigratedSymbol part{.kind = MigratedSymbol::kKind,
                      .price_scale = record.price_scale,
                      .quantity_scale = record.quantity_scale,
                      .status = status,
                      .id = record.id,
                      .maker_fee_ppm = record.maker_fee_ppm,
                      .taker_fee_ppm = record.taker_fee_ppm,
                      .name = {},
                      .base = ExportAsset(assets[record.base_asset]),
                      .quote = ExportAsset(assets[record.quote_asset]),
                      .last_order_id = record.last_order_id,
                      .last_trade_id = record.last_trade_id,
                      .last_aggregate_trade_id = record.last_aggregate_trade_id,
                      .last_execution_id = record.last_execution_id,
                      .sequence = record.sequence,
                      .last_price_ticks = record.last_price_ticks,
                      .history_hash = record.history_hash,
                      .copied = 0,
                      .is_full_copy = 0,
                      .reserved = {},
                      .delist_ns = symbol.delist_ns};
  std::ranges::copy(record.name, part.name);
  return part;
}

MigratedOrder OrderPart(const EngineState& state, const Symbol& symbol, OrderSlot slot) {
  const Order& order = state.orders[slot];
  const OrderPlacement placement = state.orders.attributes.PlacementOf(slot);
  MigratedOrder part{
      .side = order.side,
      .type = order.type,
      .time_in_force = order.time_in_force,
      .self_trade_prevention = order.self_trade_prevention,
      .client_id_length = order.client_id_length,
      .account_status = state.accounts[order.account].status,
      .account = state.accounts[order.account].id,
      .id = order.id,
      .price_ticks = order.price_ticks,
      .leaves_lots = order.leaves_lots,
      .quantity_lots = order.quantity_lots,
      .cumulative_quote = order.cumulative_quote,
      .prevented_lots = order.prevented_lots,
      .created_ns = order.created_ns,
      .locked_asset = state.assets[symbol.LockedAsset(order.side)].id,
      .locked = AttributedLock(state.orders, symbol, slot),
      .stage = static_cast<std::uint8_t>(order.stage),
      .is_listed = placement.list != 0 ? std::uint8_t{1} : std::uint8_t{0},
      .has_iceberg = HasIcebergPart(state.orders, slot) ? std::uint8_t{1} : std::uint8_t{0},
      .rounds_once = order.rounds_once ? std::uint8_t{1} : std::uint8_t{0}};
  part.extreme_or_carry = part.HasCarry() ? state.orders.carries.Of(slot) : placement.extreme_ticks;
  PutAttributes(state.orders.attributes.Of(slot), part);
  std::memcpy(part.client_id, order.client_id, order.client_id_length);
  return part;
}

MigratedAuction AuctionPart(const Symbol& symbol) {
  return {.kind = MigratedAuction::kKind,
          .is_extended = symbol.auction.is_extended ? std::uint8_t{1} : std::uint8_t{0},
          .reserved = {},
          .ends_ns = symbol.auction.ends_ns,
          .reference_ticks = symbol.auction.reference_ticks,
          .reserved2 = {}};
}

MigratedIceberg IcebergPart(const OrderTable& orders, OrderSlot slot) {
  MigratedIceberg part{.id = orders[slot].id, .hidden_lots = orders.attributes.HiddenLots(slot)};
  PutAttributes(orders.attributes.Of(slot), part);
  return part;
}

MigratedList ListPart(const EngineState& state, std::uint32_t slot) {
  const OrderList& list = state.orders.lists[slot];
  MigratedList part{.kind = MigratedList::kKind,
                    .count = list.count,
                    .open = 0,
                    .working = list.Working(),
                    .shares = list.shares_lock ? std::uint8_t{1} : std::uint8_t{0},
                    .id_lengths = {},
                    .account = state.accounts[state.orders.pairs[list.account_symbol].account].id,
                    .id = list.id,
                    .first_order = list.first_order,
                    .created_ns = list.created_ns,
                    .locked = list.locked,
                    .client_ids = {},
                    .reserved = 0};
  std::size_t next = 0;
  const auto put = [&](const OrderList::ClientId& id) {
    part.id_lengths[next] = id.length;
    id.view().copy(part.client_ids[next++], limits::kMaxClientOrderIdBytes);
  };
  put(list.client_id);
  for (std::size_t index = 0; index < list.count; ++index) {
    if (list.orders[index] != 0) {
      part.open |= static_cast<std::uint8_t>(1U << index);
    } else {
      put(list.order_ids[index]);
    }
  }
  return part;
}

// The id of the order directly ahead in the same queue; 0 if there is none.
std::uint64_t IdBefore(const OrderTable& orders, OrderSlot slot) {
  const Order& order = orders[slot];
  const OrderSlot before = order.stage == Stage::kBook ? order.previous
                           : order.stage != Stage::kWaiting
                               ? orders.attributes.triggers()[slot].previous
                               : kNoOrder;
  return before == 0 ? 0 : orders[before].id;
}

// Whether the target can derive the order, and its place in the queue, from the history. `highest`
// is the highest id ahead of the order in its price level.
bool IsKnownFromHistory(const EngineState& state, OrderSlot slot, std::uint64_t highest) {
  const OrderTable& orders = state.orders;
  const Order& order = orders[slot];
  const bool is_trailing = order.is_extended && orders.attributes.Of(slot).trailing_ns != 0;
  const bool rounds_as_new =
      state.symbols[order.symbol].IsExact() || (order.rounds_once && orders.carries.Of(slot) == 0);
  return order.id > highest && rounds_as_new && order.stage != Stage::kTriggered &&
         order.stage != Stage::kDeferred && !is_trailing && orders.attributes.ListOf(slot) == 0 &&
         !HasIcebergPart(orders, slot) &&
         state.accounts[order.account].status != sbe::AccountStatus::DISABLED;
}

// Calls `visitor(part)`. With `is_placed`, a resting order names the order ahead of it.
template <class Visitor>
void VisitPart(const EngineState& state, const Symbol& symbol, std::uint8_t status,
               const PartName& name, bool is_placed, const Visitor& visitor) {
  const OrderTable& orders = state.orders;
  const OrderSlot slot = orders.Find(state.symbols.Find(symbol.record.id), name.order_id);
  switch (name.kind) {
    case SymbolPartKind::kSymbol:
      return visitor(DefinitionPart(state.assets, symbol, status));
    case SymbolPartKind::kFilters:
      return visitor(FiltersPart(symbol));
    case SymbolPartKind::kIceberg:
      return visitor(IcebergPart(orders, slot));
    case SymbolPartKind::kList:
      return visitor(ListPart(state, orders.attributes.ListOf(slot)));
    case SymbolPartKind::kAuction:
      return visitor(AuctionPart(symbol));
    case SymbolPartKind::kCountdown:
      return visitor(ExportCountdown(state, orders[slot].account_symbol));
    default:
      break;
  }
  MigratedOrder part = OrderPart(state, symbol, slot);
  if (is_placed && orders[slot].stage == Stage::kBook) {
    part.is_placed = 1;
    part.before = IdBefore(orders, slot);
  }
  visitor(part);
}

constexpr std::array<PartName, kPartsBeforeOrders> kDefinitionParts = {
    {{SymbolPartKind::kSymbol}, {SymbolPartKind::kFilters}}};

}  // namespace

PartTotals SymbolExporter::SumParts(const Symbol& symbol, std::uint8_t status) const {
  const OrderTable& orders = state_.orders;
  PartTotals totals;
  const auto add = [&](const auto& part) {
    ++totals.count;
    totals.hash += HashPart(part);
  };
  add(DefinitionPart(state_.assets, symbol, status));
  add(FiltersPart(symbol));
  ForEachOpenInterleaved(orders, symbol, [&](OrderSlot slot, std::uint64_t /*highest*/) {
    MigratedOrder part = OrderPart(state_, symbol, slot);
    part.account_status = 0;
    part.before = IdBefore(orders, slot);
    totals.locked[part.side & 1U] += part.locked;
    add(part);
    if (part.has_iceberg != 0) {
      add(IcebergPart(orders, slot));
    }
    if (const std::uint32_t list = orders.attributes.ListOf(slot);
        list != 0 && orders.lists[list].FirstOpen() == slot) {
      add(ListPart(state_, list));
    }
    return true;
  });
  if (symbol.auction != AuctionTimes{}) {
    add(AuctionPart(symbol));
  }
  ForEachMigratingCountdown(state_, state_.symbols.Find(symbol.record.id), [&](std::uint32_t pair) {
    add(MigratedCountdown{.account = state_.accounts[orders.pairs[pair].account].id});
  });
  return totals;
}

std::span<const PartName> SymbolExporter::ListParts(QueryKind kind, const Symbol& symbol,
                                                    const SymbolMigration& migration,
                                                    bool is_first_page) const {
  if (!list_) {
    // An order has at most its own part, an iceberg's, a list's and a countdown's.
    list_.emplace(4 * OrderTable::Slots(state_.engine_limits()));
  }
  PartList& list = *list_;
  if (!is_first_page && list.kind == kind && list.hash == migration.hash) {
    return {list.names, list.count};
  }
  const OrderTable& orders = state_.orders;
  PartName* end = std::ranges::copy(kDefinitionParts, list.names).out;
  const auto add_order = [&](OrderSlot slot) {
    *end++ = {SymbolPartKind::kOrder, orders[slot].id};
    if (HasIcebergPart(orders, slot)) {
      *end++ = {SymbolPartKind::kIceberg, orders[slot].id};
    }
    return true;
  };
  if (kind == QueryKind::kSymbolParts) {
    ForEachOpen(orders, symbol, add_order);
  } else {
    ForEachOpenInterleaved(orders, symbol, [&](OrderSlot slot, std::uint64_t highest) {
      return IsKnownFromHistory(state_, slot, highest) || add_order(slot);
    });
  }
  ForEachList(orders, symbol, [&](std::uint32_t slot) {
    *end++ = {SymbolPartKind::kList, orders[orders.lists[slot].FirstOpen()].id};
    return true;
  });
  if (symbol.auction != AuctionTimes{}) {
    *end++ = {SymbolPartKind::kAuction};
  }
  ForEachMigratingCountdown(state_, state_.symbols.Find(symbol.record.id), [&](std::uint32_t pair) {
    const OrderSlot oldest = PairCursor::AtStart(orders.pairs[pair]).Take(orders);
    *end++ = {SymbolPartKind::kCountdown, orders[oldest].id};
  });
  list.count = static_cast<std::size_t>(end - list.names);
  list.kind = kind;
  list.hash = migration.hash;
  return {list.names, list.count};
}

QuerySummary SymbolExporter::WriteParts(QueryKind kind, const Symbol& symbol,
                                        const SymbolMigration& migration, std::uint64_t after,
                                        std::uint32_t max_rows) const {
  const bool is_frozen = migration.role == Role::FROZEN;
  const bool is_rest = kind == QueryKind::kSymbolRest;
  if (!is_frozen && !(is_rest && migration.IsOpen())) {
    return {};
  }
  const std::span<const PartName> names = is_frozen ? ListParts(kind, symbol, migration, after == 0)
                                                    : std::span<const PartName>(kDefinitionParts);
  QuerySummary summary;
  std::uint64_t place = after;
  for (; place < names.size() && summary.rows < max_rows; ++place, ++summary.rows) {
    VisitPart(state_, symbol, is_frozen ? migration.status : symbol.record.status, names[place],
              is_rest,
              [&](const auto& part) { events_.WriteSymbolPart(place + 1, BytesOfPart(part)); });
  }
  summary.more = place < names.size();
  return summary;
}

}  // namespace lockstep
