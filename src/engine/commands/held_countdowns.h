// Keeps CancelAllAfter countdowns in force through a migration: docs/reference/matching.md, §21.
//
// No cluster may cancel the orders of a frozen symbol. So their deadlines are held, travel with the
// symbol, and take effect on whichever cluster opens it. A client may renew its countdown while the
// old deadline is in transit, so both clusters record renewals, and the target uses the newer one.
#pragma once

#include <cstdint>

#include "engine/book/slots.h"
#include "engine/matching/mass_cancels.h"
#include "engine/memory/keyed_table.h"
#include "engine/state/engine_state.h"
#include "engine/state/guard_table.h"
#include "protocol/symbol_parts.h"

namespace lockstep {

class HeldCountdowns {
 public:
  explicit HeldCountdowns(EngineState& state) : state_(state) {}

  // ---- an account's events. Cost: the symbols that have ever migrated ----

  // A new countdown for all symbols replaces those of migrated symbols. `ends_ns` 0: it is stopped.
  void OnRenewal(std::uint64_t account_id, std::int64_t ends_ns);
  void OnExpiry(AccountSlot account);
  // A connection that protected all of the account's orders has ended.
  void OnDisconnect(AccountSlot account);

  // ---- a migration's steps ----

  // The symbol freezes. Cost: a pass over the pairs, if any countdown runs.
  void Hold(SymbolSlot symbol);
  void Import(SymbolSlot symbol, const MigratedCountdown& part);
  // The symbol has opened. Cancels the orders that are overdue, and starts the other countdowns.
  void Resume(SymbolSlot symbol, MassCancels& cancels);
  // The migration has ended without opening the symbol here. Returns the number of dropped parts.
  std::uint32_t Drop(SymbolSlot symbol);

 private:
  // Calls `visit(pair, role)` for the account's pair in each symbol that a migration has named.
  void ForEachMigrated(AccountSlot account, const auto& visit);
  void NoteRenewal(const TableKey& key, std::int64_t ends_ns);
  // Erases the symbol's renewals and countdowns, and calls `visit(pair, countdown)` for each.
  void TakeAll(SymbolSlot symbol, const auto& visit);
  void Expire(std::uint32_t pair);

  EngineState& state_;
};

// Requires that the pair's countdown is held.
[[nodiscard]] MigratedCountdown ExportCountdown(const EngineState& state, std::uint32_t pair);

// Calls `visit(pair)` for each countdown that migrates with the symbol.
template <class Visitor>
void ForEachMigratingCountdown(const EngineState& state, SymbolSlot symbol, const Visitor& visit) {
  if (state.guards == nullptr) {
    return;
  }
  for (const auto& [key, held] : state.guards->countdowns.rows()) {
    const auto pair = static_cast<std::uint32_t>(key[0]);
    if (held.is_part != 0 && state.orders.pairs[pair].symbol == symbol) {
      visit(pair);
    }
  }
}

}  // namespace lockstep
