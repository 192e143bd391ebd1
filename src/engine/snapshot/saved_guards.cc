#include "engine/snapshot/saved_guards.h"

#include <algorithm>
#include <cstdint>

#include "engine/book/slots.h"
#include "engine/book/symbol.h"
#include "engine/sessions/guard_table.h"
#include "engine/state/order_visits.h"
#include "engine/state/snapshot_io.h"

namespace lockstep {
namespace {

struct SavedGuards {
  std::uint64_t writer;
  std::uint64_t binding_hash;
  std::uint64_t bindings;
};

bool ForEachBinding(const EngineState& state, const auto& visit) {
  return std::ranges::all_of(state.symbols.all(), [&](const Symbol& symbol) {
    return ForEachOpen(state.orders, symbol, [&](OrderSlot slot) {
      const OrderBinding* const binding = BindingOf(state, slot);
      return binding == nullptr || visit(*binding);
    });
  });
}

}  // namespace

bool SaveGuardTable(const EngineState& state, SnapshotWriter& writer) {
  const GuardTable& table = *state.guards;
  SavedGuards saved{.writer = table.writer, .binding_hash = table.binding_hash, .bindings = 0};
  ForEachBinding(state, [&](const OrderBinding&) { return ++saved.bindings != 0; });
  const auto save = [&](const OrderBinding& binding) { return WriteRecord(writer, binding); };
  return WriteRecord(writer, saved) && (saved.bindings == 0 || ForEachBinding(state, save)) &&
         table.connections.Write(writer) && table.countdowns.Write(writer);
}

Status LoadGuardTable(EngineState& state, SnapshotReader& reader) {
  GuardTable& table = OpenGuards(state);
  SavedGuards saved{};
  LOCKSTEP_RETURN_IF_ERROR(ReadRecord(reader, saved));
  const auto load = [&](const OrderBinding& binding) {
    const OrderSlot slot =
        binding.symbol > state.symbols.count()
            ? kNoOrder
            : state.orders.Find(static_cast<SymbolSlot>(binding.symbol), binding.order_id);
    table.Bind(slot, binding);
    return slot == kNoOrder ? Corrupt("a bound order is not open") : Status::Ok();
  };
  LOCKSTEP_RETURN_IF_ERROR(ReadEach<OrderBinding>(reader, saved.bindings, load));
  table.writer = saved.writer;
  table.binding_hash = saved.binding_hash;
  LOCKSTEP_RETURN_IF_ERROR(table.connections.Read(reader, GuardTable::kMaxConnections));
  return table.countdowns.Read(reader, state.orders.pairs.count());
}

}  // namespace lockstep
