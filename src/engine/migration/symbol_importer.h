// Builds a symbol from the parts that another cluster sends: §12 of docs/reference/matching.md.
//
// The source may still trade the symbol, so a part arrives again when it has changed. Each part is
// validated on its own; MigrationCommands checks the whole before it opens the symbol. Until then
// the imported orders lock no funds.
#pragma once

#include <cstddef>
#include <cstdint>
#include <span>

#include "engine/book/records.h"
#include "engine/book/slots.h"
#include "engine/book/symbol.h"
#include "engine/events/event_writer.h"
#include "engine/events/reporter.h"
#include "engine/state/current_command.h"
#include "engine/state/engine_state.h"
#include "engine/state/migration_table.h"
#include "protocol/symbol_parts.h"

namespace lockstep {

class SymbolImporter {
 public:
  // The arguments must outlive the importer.
  SymbolImporter(EngineState& state, CurrentCommand& current, EventWriter& events)
      : state_(state), current_(current), events_(events), reporter_(state, current, events) {}

  // Creates or overwrites the current command's symbol, with the status CLOSED. Stores the real
  // status in `migration`.
  RejectReason ImportDefinition(MigratedSymbol part, SymbolMigration& migration);
  // Imports any other part. Requires that the current command's symbol has been imported.
  RejectReason ImportPart(std::span<const std::byte> part);

 private:
  RejectReason ImportFilters(Symbol& symbol, const MigratedFilters& part);
  RejectReason ImportOrder(Symbol& symbol, MigratedOrder part);
  RejectReason ImportIceberg(const MigratedIceberg& part);
  RejectReason ImportList(const MigratedList& part);
  RejectReason ImportAuction(Symbol& symbol, const MigratedAuction& part);

  // Disables an account that the source has disabled, unless it has funds here.
  void DisableIfUnused(AccountSlot account);
  OrderSlot AddOrder(Symbol& symbol, std::uint32_t pair, const MigratedOrder& part);
  // Requires that the order rests in the book, both before and after.
  void UpdateOrder(Symbol& symbol, OrderSlot slot, const MigratedOrder& part);
  // Queues an order directly behind the order `before_id`; 0 means at the front of its level.
  void PlaceOrder(const Symbol& symbol, OrderSlot slot, std::uint64_t before_id);
  void WriteBookImage(const Symbol& symbol, const Order& order, std::uint8_t action,
                      std::int64_t old_price_ticks, std::int64_t old_lots);
  [[nodiscard]] OrderSlot FindOrder(std::uint64_t id) const {
    return state_.orders.Find(current_.parties.symbol, id);
  }

  EngineState& state_;
  CurrentCommand& current_;
  EventWriter& events_;
  Reporter reporter_;
};

}  // namespace lockstep
