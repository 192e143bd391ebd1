// The changes that both sides of a migration make when orders arrive or leave.
//
// The orders stay open on one of the two clusters, so their owners get no reports. Market data
// follows through events with the "image" flag, which do not advance the symbol's sequence.
#pragma once

#include <cstdint>

#include "engine/book/slots.h"
#include "engine/book/symbol.h"
#include "engine/events/event_writer.h"
#include "engine/events/reporter.h"
#include "engine/state/engine_state.h"
#include "engine/state/order_table.h"

namespace lockstep {

// Whether a MigratedIceberg follows the order's own part.
inline bool HasIcebergPart(const OrderTable& orders, OrderSlot slot) {
  return orders[slot].is_extended && orders.attributes.Of(slot).HasModifier();
}

void WriteDefinitionImage(const Reporter& reporter, const Symbol& symbol);

// Brings the funds that an order locks into this cluster (sign 1), or takes them out (-1).
void HandOverLock(EngineState& state, EventWriter& events, const Symbol& symbol, OrderSlot slot,
                  int sign, const SymbolMigration& migration);

// Fills PairTable::Exported for a symbol that has migrated away. DropExportedParts updates it.
void SumExportedLocks(OrderTable& orders, const Symbol& symbol);

// Removes an order, and its list if no other order of the list is left. Changes no balance. Returns
// the number of parts that it has removed.
std::uint32_t DropOrder(OrderTable& orders, EventWriter& events, Symbol& symbol, OrderSlot slot);

// Removes about `max_parts` parts of a symbol whose migration is done: first its orders with the
// funds that they lock, then its auction. Returns the number of parts that it has removed.
std::uint32_t DropExportedParts(EngineState& state, EventWriter& events, Symbol& symbol,
                                std::uint32_t max_parts, const SymbolMigration& migration);

// Removes all orders, and the auction, of a symbol whose orders lock no funds yet.
void DropImportedParts(EngineState& state, EventWriter& events, Symbol& symbol);

}  // namespace lockstep
