// What a cluster tells of a symbol that moves to another one: docs/matching.md, "Moves of symbols".
#include <algorithm>
#include <array>
#include <cstring>

#include "engine/engine_core.h"
#include "engine/memory/hash.h"
#include "engine/state/order_visits.h"  // IWYU pragma: keep
#include "lockstep_sbe/SymbolRole.h"

namespace lockstep {
namespace {

using Role = sbe::SymbolRole;

constexpr std::uint8_t kDisabled = 2;  // AccountStatus

// Pairs of words do not wait for each other.
template <class Part>
std::uint64_t HashOfPart(const Part& part) {
  std::array<std::uint64_t, kSymbolPartBytes / sizeof(std::uint64_t)> words;
  static_assert(sizeof(words) == sizeof(part) && words.size() % 2 == 0);
  std::memcpy(words.data(), &part, sizeof(part));
  std::uint64_t hash = 0;
  for (std::size_t i = 0; i < words.size(); i += 2) {
    hash += Mix(words[i], words[i + 1] + i);
  }
  return hash;
}

MigratedAsset Moved(const Asset& asset) {
  MigratedAsset moved{.name = {}, .id = asset.id, .scale = asset.scale, .reserved = {}};
  std::ranges::copy(asset.name, moved.name);
  return moved;
}

MigratedFilters MigratedFiltersOf(const Symbol& symbol) {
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

}  // namespace

MigratedSymbol MatchingEngine::Impl::MovedOf(const Symbol& symbol, std::uint8_t status) const {
  const SymbolRecord& record = symbol.record;
  MigratedSymbol moved{.kind = MigratedSymbol::kKind,
                       .price_scale = record.price_scale,
                       .quantity_scale = record.quantity_scale,
                       .status = status,
                       .id = record.id,
                       .maker_fee_ppm = record.maker_fee_ppm,
                       .taker_fee_ppm = record.taker_fee_ppm,
                       .name = {},
                       .base = Moved(assets_[record.base_asset]),
                       .quote = Moved(assets_[record.quote_asset]),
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
  std::ranges::copy(record.name, moved.name);
  return moved;
}

MigratedOrder MatchingEngine::Impl::MovedOf(const Symbol& symbol, std::uint32_t slot) const {
  const Order& order = book_.orders[slot];
  const TriggerState trigger = order.is_extended ? TriggerOf(slot) : TriggerState{};
  MigratedOrder moved{.kind = MigratedOrder::kKind,
                      .side = order.side,
                      .type = order.type,
                      .time_in_force = order.time_in_force,
                      .self_trade_prevention = order.self_trade_prevention,
                      .client_id_length = order.client_id_length,
                      .account_status = accounts_[order.account].status,
                      .is_placed = 0,
                      .account = accounts_[order.account].id,
                      .id = order.id,
                      .price_ticks = order.price_ticks,
                      .leaves_lots = order.leaves_lots,
                      .quantity_lots = order.quantity_lots,
                      .cumulative_quote = order.cumulative_quote,
                      .prevented_lots = order.prevented_lots,
                      .created_ns = order.created_ns,
                      .client_id = {},
                      .locked_asset = assets_[symbol.LockedAsset(order.side)].id,
                      .locked = HeldBy(symbol, slot),
                      .before = 0,
                      .stop_ticks = trigger.stop_ticks,
                      .working_ns = std::max(trigger.working_ns, trigger.trailing_ns),
                      .stage = static_cast<std::uint8_t>(order.stage),
                      .is_listed = trigger.list != 0 ? std::uint8_t{1} : std::uint8_t{0},
                      .has_iceberg = HasRest(slot) ? std::uint8_t{1} : std::uint8_t{0},
                      .reserved = 0,
                      .trailing_delta = trigger.trailing_delta,
                      .extreme_ticks = trigger.extreme_ticks};
  std::memcpy(moved.client_id, order.client_id, order.client_id_length);
  return moved;
}

MigratedAuction MatchingEngine::Impl::MigratedAuctionOf(const Symbol& symbol) {
  return {.kind = MigratedAuction::kKind,
          .is_extended = symbol.auction.is_extended ? std::uint8_t{1} : std::uint8_t{0},
          .reserved = {},
          .ends_ns = symbol.auction.ends_ns,
          .reference_ticks = symbol.auction.reference_ticks,
          .reserved2 = {}};
}

MigratedIceberg MatchingEngine::Impl::MigratedIcebergOf(std::uint32_t slot) const {
  return {.kind = MigratedIceberg::kKind,
          .peg = trails_[slot].peg,
          .reserved = {},
          .id = book_.orders[slot].id,
          .display_lots = triggers_[slot].display_lots,
          .hidden_lots = triggers_[slot].hidden_lots,
          .named_ticks = trails_[slot].named_ticks,
          .reserved2 = {}};
}

MigratedList MatchingEngine::Impl::MovedOf(std::uint32_t at) const {
  const OrderList& list = lists_[at];
  MigratedList moved{.kind = MigratedList::kKind,
                     .count = list.count,
                     .open = 0,
                     .working = list.Working(),
                     .shares = list.shares ? std::uint8_t{1} : std::uint8_t{0},
                     .id_lengths = {},
                     .account = accounts_[account_symbols_[list.account_symbol].account].id,
                     .id = list.id,
                     .first_order = list.first_order,
                     .created_ns = list.created_ns,
                     .locked = list.locked,
                     .client_ids = {},
                     .reserved = 0};
  std::size_t next = 0;
  const auto put = [&](const OrderList::ClientId& id) {
    moved.id_lengths[next] = id.length;
    id.view().copy(moved.client_ids[next++], limits::kMaxClientOrderIdBytes);
  };
  put(list.client_id);
  for (std::size_t place = 0; place < list.count; ++place) {
    if (list.orders[place] != 0) {
      moved.open |= static_cast<std::uint8_t>(1U << place);
    } else {
      put(list.order_ids[place]);
    }
  }
  return moved;
}

// Visits the parts of a symbol in their order, until `visitor(bytes)` returns false.
template <class Visitor>
bool MatchingEngine::Impl::ForEachPart(const Symbol& symbol, std::uint8_t status,
                                       Visitor&& visitor) const {
  return visitor(BytesOfPart(MovedOf(symbol, status))) &&
         visitor(BytesOfPart(MigratedFiltersOf(symbol))) &&
         ForEachOpen(symbol,
                     [&](std::uint32_t slot) {
                       return visitor(BytesOfPart(MovedOf(symbol, slot))) &&
                              (!HasRest(slot) || visitor(BytesOfPart(MigratedIcebergOf(slot))));
                     }) &&
         ForEachList(symbol,
                     [&](std::uint32_t list) { return visitor(BytesOfPart(MovedOf(list))); }) &&
         (symbol.auction == AuctionTimes{} || visitor(BytesOfPart(MigratedAuctionOf(symbol))));
}

std::uint64_t MatchingEngine::Impl::IdBefore(std::uint32_t slot) const {
  const Order& order = book_.orders[slot];
  const std::uint32_t before = order.stage == Stage::kBook      ? order.previous
                               : order.stage != Stage::kWaiting ? triggers_[slot].previous
                                                                : 0;
  return before == 0 ? 0 : book_.orders[before].id;
}

MatchingEngine::Impl::Parts MatchingEngine::Impl::PartsOf(const Symbol& symbol, std::uint8_t status,
                                                          SidesLocked& locked) const {
  Parts parts{.count = 2,
              .hash = HashOfPart(MovedOf(symbol, status)) + HashOfPart(MigratedFiltersOf(symbol))};
  VisitQueues(symbol, [&](std::uint32_t slot, std::uint64_t /*highest*/) {
    MigratedOrder moved = MovedOf(symbol, slot);
    moved.account_status = 0;
    moved.before = IdBefore(slot);
    ++parts.count;
    parts.hash += HashOfPart(moved);
    locked.of[moved.side & 1U] += moved.locked;
    if (HasRest(slot)) [[unlikely]] {
      ++parts.count;
      parts.hash += HashOfPart(MigratedIcebergOf(slot));
    }
    return true;
  });
  ForEachList(symbol, [&](std::uint32_t list) {
    ++parts.count;
    parts.hash += HashOfPart(MovedOf(list));
    return true;
  });
  if (symbol.auction != AuctionTimes{}) {
    ++parts.count;
    parts.hash += HashOfPart(MigratedAuctionOf(symbol));
  }
  return parts;
}

// Visits what the target of the move does not know from history: definition, filters, and orders
// that are behind one with a higher id in their queue, whose owner is disabled, that trade next, whose
// triggers follow the price, that belong to a list, are icebergs or pegged; then the lists, and an auction.
template <class Visitor>
bool MatchingEngine::Impl::ForEachOther(const Symbol& symbol, const SymbolMove& move,
                                        Visitor&& visitor) const {
  const std::uint8_t status = move.role == Role::FROZEN ? move.status : symbol.record.status;
  if (!visitor(BytesOfPart(MovedOf(symbol, status))) ||
      !visitor(BytesOfPart(MigratedFiltersOf(symbol)))) {
    return false;
  }
  return move.role != Role::FROZEN ||
         (VisitQueues(symbol,
                      [&](std::uint32_t slot, std::uint64_t highest) {
                        const Order& order = book_.orders[slot];
                        const bool follows = order.is_extended && trails_[slot].since_ns != 0;
                        if (order.id > highest && order.stage != Stage::kReached &&
                            order.stage != Stage::kDeferred && !follows && ListOf(slot) == 0 &&
                            !HasRest(slot) && accounts_[order.account].status != kDisabled) {
                          return true;
                        }
                        MigratedOrder moved = MovedOf(symbol, slot);
                        moved.is_placed = order.stage == Stage::kBook ? 1 : 0;
                        moved.before = moved.is_placed != 0 ? IdBefore(slot) : 0;
                        return visitor(BytesOfPart(moved)) &&
                               (!HasRest(slot) || visitor(BytesOfPart(MigratedIcebergOf(slot))));
                      }) &&
          ForEachList(symbol,
                      [&](std::uint32_t list) { return visitor(BytesOfPart(MovedOf(list))); }) &&
          (symbol.auction == AuctionTimes{} || visitor(BytesOfPart(MigratedAuctionOf(symbol)))));
}

MatchingEngine::Impl::Answer MatchingEngine::Impl::QuerySymbolParts(QueryKind kind,
                                                                    std::uint64_t after,
                                                                    std::uint32_t max_rows) {
  Answer response;
  const std::uint32_t slot = moves_.Find(context_.symbol_id);
  SymbolMove move = moves_[slot];
  if (slot == 0) {
    move = {};
    move.symbol = context_.symbol_id;
    move.role = symbol_ == 0 ? Role::AWAY : Role::OPEN;
  }
  events_.WriteMoveReport(SymbolSequence(), move, RejectReason::NONE);
  ++response.rows;
  if (after == UINT64_MAX) {
    return response;  // only the state is wanted
  }
  std::uint64_t place = 0;
  const auto write = [&](std::span<const std::byte> part) {
    if (++place <= after) {
      return true;
    }
    response.more = response.rows > max_rows;
    if (!response.more) {
      events_.WriteSymbolPart(place, part);
      ++response.rows;
    }
    return !response.more;
  };
  if (kind == QueryKind::kSymbolRest && (move.IsOpen() || move.role == Role::FROZEN)) {
    ForEachOther(symbols_[symbol_], move, write);
  } else if (kind == QueryKind::kSymbolParts && move.role == Role::FROZEN) {
    ForEachPart(symbols_[symbol_], move.status, write);
  }
  return response;
}

}  // namespace lockstep
