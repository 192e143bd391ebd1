#include "engine/migration/symbol_exporter.h"

#include <algorithm>
#include <array>
#include <cstddef>
#include <cstring>

#include "engine/migration/handover.h"
#include "engine/state/order_locks.h"
#include "engine/state/order_visits.h"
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
                      .reserved = {}};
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
      .extreme_ticks = placement.extreme_ticks};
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
  return order.id > highest && order.stage != Stage::kTriggered &&
         order.stage != Stage::kDeferred && !is_trailing && orders.attributes.ListOf(slot) == 0 &&
         !HasIcebergPart(orders, slot) &&
         state.accounts[order.account].status != sbe::AccountStatus::DISABLED;
}

// ---- traversals: each calls `visitor(part)`, and stops as soon as that returns false ----

template <class Visitor>
bool VisitDefinition(const EngineState& state, const Symbol& symbol, std::uint8_t status,
                     const Visitor& visitor) {
  return visitor(DefinitionPart(state.assets, symbol, status)) && visitor(FiltersPart(symbol));
}

template <class Visitor>
bool VisitOrder(const OrderTable& orders, OrderSlot slot, const MigratedOrder& part,
                const Visitor& visitor) {
  return visitor(part) && (!HasIcebergPart(orders, slot) || visitor(IcebergPart(orders, slot)));
}

template <class Visitor>
bool VisitListsAndAuction(const EngineState& state, const Symbol& symbol, const Visitor& visitor) {
  return ForEachList(state.orders, symbol,
                     [&](std::uint32_t list) { return visitor(ListPart(state, list)); }) &&
         (symbol.auction == AuctionTimes{} || visitor(AuctionPart(symbol)));
}

template <class Visitor>
bool VisitAllParts(const EngineState& state, const Symbol& symbol, std::uint8_t status,
                   const Visitor& visitor) {
  const auto visit_order = [&](OrderSlot slot) {
    return VisitOrder(state.orders, slot, OrderPart(state, symbol, slot), visitor);
  };
  return VisitDefinition(state, symbol, status, visitor) &&
         ForEachOpen(state.orders, symbol, visit_order) &&
         VisitListsAndAuction(state, symbol, visitor);
}

// Like VisitAllParts, but skips the orders that the target knows from the history.
template <class Visitor>
bool VisitRemainingParts(const EngineState& state, const Symbol& symbol, std::uint8_t status,
                         const Visitor& visitor) {
  const auto visit_order = [&](OrderSlot slot, std::uint64_t highest) {
    if (IsKnownFromHistory(state, slot, highest)) {
      return true;
    }
    MigratedOrder part = OrderPart(state, symbol, slot);
    if (state.orders[slot].stage == Stage::kBook) {
      part.is_placed = 1;
      part.before = IdBefore(state.orders, slot);
    }
    return VisitOrder(state.orders, slot, part, visitor);
  };
  return VisitDefinition(state, symbol, status, visitor) &&
         ForEachOpenInterleaved(state.orders, symbol, visit_order) &&
         VisitListsAndAuction(state, symbol, visitor);
}

}  // namespace

PartTotals SymbolExporter::SumParts(const Symbol& symbol, std::uint8_t status) const {
  PartTotals totals;
  const auto add = [&](const auto& part) {
    ++totals.count;
    totals.hash += HashPart(part);
    return true;
  };
  VisitDefinition(state_, symbol, status, add);
  ForEachOpenInterleaved(state_.orders, symbol, [&](OrderSlot slot, std::uint64_t /*highest*/) {
    MigratedOrder part = OrderPart(state_, symbol, slot);
    part.account_status = 0;
    part.before = IdBefore(state_.orders, slot);
    totals.locked[part.side & 1U] += part.locked;
    return VisitOrder(state_.orders, slot, part, add);
  });
  VisitListsAndAuction(state_, symbol, add);
  return totals;
}

QuerySummary SymbolExporter::WriteParts(QueryKind kind, const Symbol& symbol,
                                        const SymbolMigration& migration, std::uint64_t after,
                                        std::uint32_t max_rows) const {
  QuerySummary summary;
  std::uint64_t place = 0;
  const auto write = [&](const auto& part) {
    if (++place <= after) {
      return true;
    }
    summary.more = summary.rows >= max_rows;
    if (!summary.more) {
      events_.WriteSymbolPart(place, BytesOfPart(part));
      ++summary.rows;
    }
    return !summary.more;
  };
  const bool is_frozen = migration.role == Role::FROZEN;
  if (kind == QueryKind::kSymbolParts && is_frozen) {
    VisitAllParts(state_, symbol, migration.status, write);
  } else if (kind == QueryKind::kSymbolRest && is_frozen) {
    VisitRemainingParts(state_, symbol, migration.status, write);
  } else if (kind == QueryKind::kSymbolRest && migration.IsOpen()) {
    VisitDefinition(state_, symbol, symbol.record.status, write);
  }
  return summary;
}

}  // namespace lockstep
