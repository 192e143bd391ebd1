// The commands and queries that migrate a symbol between clusters: docs/reference/matching.md, §12.
//
// A symbol that is not open on this cluster has the status CLOSED, so every order command rejects
// it. The Reporter then gives the reason SYMBOL_MOVES. The SymbolMigration keeps the real status.
#pragma once

#include <cstddef>
#include <cstdint>
#include <span>
#include <string_view>

#include "engine/book/slots.h"
#include "engine/book/symbol.h"
#include "engine/dedup/deduplicator.h"
#include "engine/events/event_writer.h"
#include "engine/events/reporter.h"
#include "engine/matching/matcher.h"
#include "engine/migration/symbol_exporter.h"
#include "engine/migration/symbol_importer.h"
#include "engine/state/current_command.h"
#include "engine/state/engine_state.h"
#include "engine/state/migration_table.h"
#include "protocol/query_kind.h"

namespace lockstep {

class MigrationCommands {
 public:
  // The arguments must outlive this object.
  MigrationCommands(EngineState& state, CurrentCommand& current, EventWriter& events,
                    Deduplicator& deduplicator, Matcher& matcher);

  // Applies a MoveSymbol, ImportChunk or ImportAhead, and writes a MoveReport. If the command is
  // invalid, or its migration has no room, writes a Reject instead and returns the reason.
  RejectReason Apply(std::span<const std::byte> command);

  // Repairs after a loss; the caller writes the Reject. Own opens the symbol with the orders that
  // are here. Disown hands part of their funds to `owner`: repeat it until `remaining` is 0.
  RejectReason Own(std::uint32_t symbol_id, std::uint64_t number);
  RejectReason Disown(std::uint32_t symbol_id, std::uint64_t number, std::string_view owner,
                      std::int64_t& remaining);

  // Writes the rows of a kSymbolParts or kSymbolRest query about the current command's symbol: a
  // MoveReport, then the parts that follow `after`. An `after` of UINT64_MAX requests no parts.
  [[nodiscard]] QuerySummary QuerySymbolParts(QueryKind kind, std::uint64_t after,
                                              std::uint32_t max_rows) const;
  // Writes the rows of a kSymbolRequests query: the results later than log position `since`.
  [[nodiscard]] QuerySummary QuerySymbolRequests(std::int64_t since, std::uint64_t after,
                                                 std::uint32_t max_rows) const;
  // What an account still has locked here for orders that another cluster has taken over.
  [[nodiscard]] std::int64_t LockedForOthers(AccountSlot account, std::uint32_t asset) const;

 private:
  RejectReason MoveSymbol(std::span<const std::byte> command);
  RejectReason ImportChunk(std::span<const std::byte> command);
  RejectReason ImportAhead(std::span<const std::byte> command);

  // Makes `symbol_id` the current command's symbol, and finds or adds its migration. Returns the
  // migration's slot, or 0 if the table is full.
  std::uint32_t SelectMigration(std::uint32_t symbol_id);
  // The record of the current symbol if no migration has named it yet.
  [[nodiscard]] SymbolMigration InitialMigration() const;
  [[nodiscard]] Symbol& CurrentSymbol() const { return state_.symbols[current_.parties.symbol]; }
  void ReportMigration(std::uint32_t slot, RejectReason reason) const;

  // The symbol stays LEAVING while it has pending work, and the Coordinator repeats the step.
  void Freeze(SymbolMigration& migration);
  // Cancels the marked orders, those under cancel on disconnect, and those whose fills a durable
  // session would miss on another cluster. Returns false if later entries have work left.
  bool EndPendingWork();
  // Opens the symbol if its state equals the source's. Its orders lock their funds from then on.
  RejectReason OpenImported(SymbolMigration& migration, std::uint32_t parts, std::uint64_t hash);
  void Reopen(SymbolMigration& migration);
  // Cancels the orders that should have ended while the symbol was closed for its migration.
  void CancelOverdueOrders();
  void AbortImport(SymbolMigration& migration);
  void Leave(SymbolMigration& migration);

  EngineState& state_;
  CurrentCommand& current_;
  EventWriter& events_;
  Deduplicator& deduplicator_;
  Matcher& matcher_;
  Reporter reporter_;
  SymbolExporter exporter_;
  SymbolImporter importer_;
};

}  // namespace lockstep
