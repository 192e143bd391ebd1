// Describes a symbol as the parts of protocol/symbol_parts.h, for the cluster that it migrates to.
// Changes no state.
#pragma once

#include <cstddef>
#include <cstdint>
#include <optional>
#include <span>

#include "engine/book/symbol.h"
#include "engine/events/event_writer.h"
#include "engine/memory/arena.h"
#include "engine/state/engine_state.h"
#include "engine/state/migration_table.h"
#include "protocol/query_kind.h"
#include "protocol/symbol_parts.h"

namespace lockstep {

// Every symbol has these two parts: its definition and its filters.
inline constexpr std::uint32_t kPartsBeforeOrders = 2;

// The source and the target compare these totals before the target opens the symbol.
struct PartTotals {
  std::uint32_t count = 0;
  std::uint64_t hash = 0;
  Int128 locked[2] = {0, 0};  // by the sell orders, by the buy orders
};

// Names one part of a symbol. `order_id` is a list's first open order or, for a countdown, any
// order of its account.
struct PartName {
  SymbolPartKind kind;
  std::uint64_t order_id = 0;
};

class SymbolExporter {
 public:
  // The arguments must outlive the exporter.
  SymbolExporter(const EngineState& state, EventWriter& events) : state_(state), events_(events) {}

  // `status`: the symbol's TradingStatus before the migration. Cost: linear in its open orders.
  [[nodiscard]] PartTotals SumParts(const Symbol& symbol, std::uint8_t status) const;

  // Writes up to `max_rows` of the parts after the first `after`. kSymbolParts gives all parts of a
  // frozen symbol; kSymbolRest gives those that the target cannot derive from the history.
  // Cost: the first page lists the parts, and a later page costs only its rows.
  [[nodiscard]] QuerySummary WriteParts(QueryKind kind, const Symbol& symbol,
                                        const SymbolMigration& migration, std::uint64_t after,
                                        std::uint32_t max_rows) const;

 private:
  // The parts of the frozen symbol that a Coordinator is reading. This cache is not replicated.
  struct PartList {
    explicit PartList(std::size_t max_parts)
        : arena(Arena::BytesFor<PartName>(max_parts), false),
          names(arena.Array<PartName>(max_parts)) {}

    Arena arena;
    PartName* names;
    std::size_t count = 0;
    std::uint64_t hash = 0;  // of the frozen symbol
    QueryKind kind{};
  };

  [[nodiscard]] std::span<const PartName> ListParts(QueryKind kind, const Symbol& symbol,
                                                    const SymbolMigration& migration,
                                                    bool is_first_page) const;

  const EngineState& state_;
  EventWriter& events_;
  mutable std::optional<PartList> list_;
};

}  // namespace lockstep
