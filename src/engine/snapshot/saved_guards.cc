#include "engine/snapshot/saved_guards.h"

#include <algorithm>
#include <cstdint>

#include "engine/book/slots.h"
#include "engine/book/symbol.h"
#include "engine/state/guard_table.h"
#include "engine/state/order_visits.h"
#include "engine/state/snapshot_io.h"

namespace lockstep {
namespace {

struct SavedGuards {
  std::uint64_t writer;
  std::uint64_t binding_hash;
  std::int64_t last_shortfall_ns;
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
  SavedGuards saved{.writer = table.writer,
                    .binding_hash = table.binding_hash,
                    .last_shortfall_ns = table.last_shortfall_ns,
                    .bindings = 0};
  ForEachBinding(state, [&](const OrderBinding&) { return ++saved.bindings != 0; });
  const auto save = [&](const OrderBinding& binding) { return WriteRecord(writer, binding); };
  return WriteRecord(writer, saved) && (saved.bindings == 0 || ForEachBinding(state, save)) &&
         table.connections.Write(writer) && table.countdowns.Write(writer) &&
         table.renewals.Write(writer) && table.recent_cancels.Write(writer);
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
  table.last_shortfall_ns = saved.last_shortfall_ns;
  LOCKSTEP_RETURN_IF_ERROR(table.connections.Read(reader, GuardTable::kMaxConnections));
  LOCKSTEP_RETURN_IF_ERROR(table.countdowns.Read(reader, state.orders.pairs.count()));
  LOCKSTEP_RETURN_IF_ERROR(table.renewals.Read(reader, state.engine_limits().max_account_symbols));
  return table.recent_cancels.Read(reader, GuardTable::kMaxRecentCancels);
}

}  // namespace lockstep
