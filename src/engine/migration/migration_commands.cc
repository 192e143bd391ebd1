#include "engine/migration/migration_commands.h"

#include <algorithm>
#include <cstddef>
#include <cstdint>
#include <span>
#include <string_view>

#include "base/limits.h"
#include "engine/book/records.h"
#include "engine/book/slots.h"
#include "engine/commands/connection_guards.h"
#include "engine/commands/held_countdowns.h"
#include "engine/config/pool_sizes.h"
#include "engine/dedup/deduplicator.h"
#include "engine/events/event_writer.h"
#include "engine/matching/matcher.h"
#include "engine/memory/keyed_table.h"
#include "engine/migration/handover.h"
#include "engine/migration/migrated_requests.h"
#include "engine/migration/symbol_exporter.h"
#include "engine/state/current_command.h"
#include "engine/state/engine_state.h"
#include "engine/state/migration_table.h"
#include "engine/state/order_visits.h"
#include "engine/state/pair_table.h"
#include "engine/state/timeline_tables.h"
#include "lockstep_sbe/MoveStep.h"
#include "protocol/entry.h"
#include "protocol/query_kind.h"
#include "protocol/sessions.h"
#include "protocol/symbol_parts.h"
#include "protocol/timeline/timeline.h"
#include "protocol/transfers.h"

namespace lockstep {
namespace {

// The max parts that one command removes, so that other markets do not wait long.
constexpr std::uint32_t kMaxDroppedParts = 2'000;

using Role = sbe::SymbolRole;
using Step = sbe::MoveStep;

template <class Codec>
std::span<const std::byte> PartOf(const Codec& codec) {
  return std::as_bytes(std::span(codec.part(), kSymbolPartBytes));
}

}  // namespace

MigrationCommands::MigrationCommands(EngineState& state, CurrentCommand& current,
                                     EventWriter& events, Deduplicator& deduplicator,
                                     Matcher& matcher)
    : state_(state),
      current_(current),
      events_(events),
      deduplicator_(deduplicator),
      matcher_(matcher),
      reporter_(state, current, events),
      exporter_(state, events),
      importer_(state, current, events) {}

// ---- commands ----

RejectReason MigrationCommands::Apply(std::span<const std::byte> command) {
  const std::uint16_t template_id = current_.context.template_id;
  const RejectReason reason = template_id == sbe::MoveSymbol::sbeTemplateId() ? MoveSymbol(command)
                              : template_id == sbe::ImportChunk::sbeTemplateId()
                                  ? ImportChunk(command)
                                  : ImportAhead(command);
  return reason == RejectReason::NONE ? reason : reporter_.RejectCommand(reason);
}

RejectReason MigrationCommands::MoveSymbol(std::span<const std::byte> command) {
  auto codec = Decode<sbe::MoveSymbol>(command);
  const std::string_view cluster = codec.getClusterAsStringView();
  const std::uint64_t number = codec.number();
  const std::uint8_t step = codec.stepRaw();
  if (codec.symbol() == 0 || number == 0 || step < Step::EXPORT_SYMBOL ||
      step > Step::EXPORT_AHEAD || !IsClusterName(cluster)) {
    return RejectReason::INVALID_DEFINITION;
  }
  if (state_.symbols[state_.symbols.Find(codec.symbol())].is_contract) {
    return RejectReason::INVALID_DEFINITION;  // positions cannot migrate
  }
  const std::uint32_t slot = SelectMigration(codec.symbol());
  if (slot == 0) {
    return RejectReason::EXCHANGE_FULL;
  }
  SymbolMigration migration = state_.migrations[slot];
  const std::uint8_t before = migration.role;
  // A command for an older migration changes nothing. A higher number starts the next migration,
  // or aborts one that this log has not seen yet.
  const bool is_next = number > migration.number;
  const bool is_last = number == migration.number;
  const bool is_leaving = is_last && before == Role::LEAVING;
  RejectReason rejection = RejectReason::NONE;
  if (step == Step::EXPORT_AHEAD && is_next && before == Role::OPEN) {
    migration.role = Role::LEAVING;
  } else if (step == Step::EXPORT_SYMBOL && (is_leaving || (is_next && before == Role::OPEN))) {
    Freeze(migration);
  } else if (step == Step::OPEN_IMPORTED && is_last && before == Role::COMING) {
    migration.SetCluster(cluster);
    rejection = OpenImported(migration, codec.parts(), codec.hash());
  } else if (step == Step::IMPORT_BACK && is_last && before == Role::COMING) {
    AbortImport(migration);
  } else if (step == Step::EXPORT_BACK && is_leaving) {
    migration.role = Role::OPEN;
    HeldCountdowns(state_).Drop(current_.parties.symbol);
  } else if (step == Step::EXPORT_BACK && is_last && before == Role::FROZEN) {
    Reopen(migration);
  } else if (step == Step::EXPORT_DONE && is_last && before == Role::FROZEN) {
    Leave(migration);
  } else if (step == Step::EXPORT_DONE && is_last && before == Role::AWAY && migration.parts != 0) {
    migration.parts -=
        DropExportedParts(state_, events_, CurrentSymbol(), kMaxDroppedParts, migration);
  }
  const bool is_aborted_early = is_next && ((step == Step::IMPORT_BACK && before == Role::AWAY) ||
                                            (step == Step::EXPORT_BACK && before == Role::OPEN));
  if (migration.role != before || migration.parts != state_.migrations[slot].parts ||
      is_aborted_early) {
    migration.number = number;
    migration.SetCluster(cluster);
    state_.migrations.Set(slot, migration);
  }
  ReportMigration(slot, rejection);
  // After the report, because the target's history and market data take the symbol over there.
  if (migration.role == Role::OPEN && (before == Role::COMING || before == Role::FROZEN)) {
    reporter_.Unsolicited([&] { CancelOverdueOrders(); });
  }
  return RejectReason::NONE;
}

RejectReason MigrationCommands::ImportChunk(std::span<const std::byte> command) {
  auto codec = Decode<sbe::ImportChunk>(command);
  const std::span<const std::byte> part = PartOf(codec);
  if (codec.symbol() == 0 || codec.number() == 0) {
    return RejectReason::INVALID_DEFINITION;
  }
  const std::uint32_t slot = SelectMigration(codec.symbol());
  if (slot == 0) {
    return RejectReason::EXCHANGE_FULL;
  }
  SymbolMigration migration = state_.migrations[slot];
  const bool is_definition = KindOfPart(part) == MigratedSymbol::kKind;
  // The orders of the last migration must be gone before the next one starts.
  const bool starts = is_definition && migration.role == Role::AWAY && migration.parts == 0 &&
                      codec.number() > migration.number;
  const bool continues = migration.role == Role::COMING && codec.number() == migration.number;
  RejectReason rejection = RejectReason::NONE;
  if (starts || (continues && is_definition)) {
    rejection = importer_.ImportDefinition(PartAs<MigratedSymbol>(part), migration);
    migration.role = Role::COMING;
    migration.number = codec.number();
    migration.copier = codec.copier();
  } else if (continues) {
    rejection = codec.copier() != migration.copier ? RejectReason::SYMBOL_MOVES
                                                   : importer_.ImportPart(part);
  }
  if ((starts || continues) && rejection == RejectReason::NONE) {
    ++migration.parts;
    state_.migrations.Set(slot, migration);
  }
  ReportMigration(slot, rejection);
  return RejectReason::NONE;
}

RejectReason MigrationCommands::ImportAhead(std::span<const std::byte> command) {
  auto codec = Decode<sbe::ImportAhead>(command);
  const std::span<const std::byte> part = PartOf(codec);
  const auto request = PartAs<MigratedRequest>(part);
  const bool is_history = KindOfPart(part) == MigratedHistory::kKind;
  const bool is_request = KindOfPart(part) == MigratedRequest::kKind &&
                          (request.request_id_high | request.request_id_low) != 0;
  if (codec.symbol() == 0 || (!is_history && !is_request)) {
    return RejectReason::INVALID_DEFINITION;
  }
  const std::uint32_t slot = SelectMigration(codec.symbol());
  if (slot == 0) {
    return RejectReason::EXCHANGE_FULL;
  }
  RejectReason rejection = RejectReason::NONE;
  SymbolMigration migration = state_.migrations[slot];
  if (is_request) {
    rejection = ImportRequest(deduplicator_, request);
  } else if (migration.role != sbe::SymbolRole::COMING || codec.copier() != migration.copier) {
    rejection = RejectReason::SYMBOL_MOVES;
  } else {
    events_.WriteHistoryPart(part);
    ++migration.parts;
    state_.migrations.Set(slot, migration);
  }
  ReportMigration(slot, rejection);
  return RejectReason::NONE;
}

// ---- the migration's record ----

std::uint32_t MigrationCommands::SelectMigration(std::uint32_t symbol_id) {
  current_.context.symbol_id = symbol_id;
  current_.parties.symbol = state_.symbols.Find(symbol_id);
  const std::uint32_t known = state_.migrations.Find(symbol_id);
  if (known != 0 || state_.migrations.count() >= state_.Capacity(Pool::kSymbols)) {
    return known;
  }
  return state_.migrations.Add(InitialMigration());
}

SymbolMigration MigrationCommands::InitialMigration() const {
  SymbolMigration migration{};
  migration.symbol = current_.context.symbol_id;
  migration.role = current_.parties.symbol == 0 ? Role::AWAY : Role::OPEN;
  return migration;
}

void MigrationCommands::ReportMigration(std::uint32_t slot, RejectReason reason) const {
  events_.WriteMigrationReport(reporter_.SymbolSequence(), state_.migrations[slot], reason);
}

// ---- closing and opening ----

bool MigrationCommands::EndPendingWork() {
  const SymbolSlot symbol = current_.parties.symbol;
  MassCancels& cancels = matcher_.mass_cancels();
  // Far more than traders can place between two attempts, so they cannot put the freeze off.
  std::uint64_t budget = std::min<std::uint64_t>(state_.MaxFills(), UINT32_MAX);
  const TableKey symbol_key = {CurrentSymbol().record.id};
  if ((state_.HasPendingWork() && (state_.pending->auctions.Find(symbol_key) != nullptr ||
                                   state_.pending->delistings.Find(symbol_key) != nullptr)) ||
      !cancels.CancelMarkedOrders(symbol, budget)) {
    return false;
  }
  bool is_done = true;
  if (state_.sessions != nullptr) {
    for (const auto& [key, session] : state_.sessions->sessions.rows()) {
      if ((session.options & (kSessionIsDropCopy | kSessionFollowsMigrations)) == 0) {
        const AccountSlot account = state_.accounts.Find(key[0]);
        is_done &=
            cancels.CancelWithin(budget, account, {.symbol = symbol}, EndReason::MIGRATION).is_done;
      }
    }
  }
  return ConnectionGuards(state_, current_, events_, matcher_).CancelForMigration(symbol, budget) &&
         is_done;
}

void MigrationCommands::Freeze(SymbolMigration& migration) {
  Symbol& symbol = CurrentSymbol();
  bool is_ready = false;
  reporter_.Unsolicited([&] { is_ready = EndPendingWork(); });
  if (!is_ready) {
    migration.role = Role::LEAVING;
    return;
  }
  migration.role = Role::FROZEN;
  HeldCountdowns(state_).Hold(current_.parties.symbol);
  migration.status = symbol.record.status;
  state_.symbols.SetStatus(symbol, sbe::TradingStatus::CLOSED);
  const PartTotals totals = exporter_.SumParts(symbol, migration.status);
  migration.parts = totals.count;
  migration.hash = totals.hash;
}

RejectReason MigrationCommands::OpenImported(SymbolMigration& migration, std::uint32_t parts,
                                             std::uint64_t hash) {
  const Symbol& symbol = CurrentSymbol();
  const PartTotals totals = exporter_.SumParts(symbol, migration.status);
  if (totals.count != parts || totals.hash != hash) {
    return RejectReason::NONE;
  }
  for (const std::uint8_t side : {kBuy, kSell}) {
    if (totals.locked[side & 1U] >
        limits::kMaxAmount - state_.ledger.Totals(symbol.LockedAsset(side)).net_deposits) {
      return RejectReason::INVALID_AMOUNT;
    }
  }
  ForEachOpenInterleaved(state_.orders, symbol, [&](OrderSlot slot, std::uint64_t /*highest*/) {
    HandOverLock(state_, events_, symbol, slot, 1, migration);
    return true;
  });
  Reopen(migration);
  return RejectReason::NONE;
}

void MigrationCommands::Reopen(SymbolMigration& migration) {
  Symbol& symbol = CurrentSymbol();
  migration.role = Role::OPEN;
  migration.parts = 0;
  // No cluster delists a migrating symbol, so its time may have passed. The next second looks again.
  if (!symbol.IsDelistedAt(state_.clock.now_ns)) {
    state_.symbols.SetStatus(symbol, migration.status);
  }
  state_.symbols.SetDelisting(symbol, symbol.delist_ns);
  state_.symbols.RaiseIds(symbol, TimelineOf(state_).id_floor);
  WriteDefinitionImage(reporter_, symbol);
}

void MigrationCommands::CancelOverdueOrders() {
  HeldCountdowns(state_).Resume(current_.parties.symbol, matcher_.mass_cancels());
  if (!CurrentSymbol().IsClosed()) {
    matcher_.mass_cancels().CancelFrozenOrders(current_.parties.symbol);
  }
}

void MigrationCommands::AbortImport(SymbolMigration& migration) {
  migration.role = Role::AWAY;
  migration.parts = 0;
  HeldCountdowns(state_).Drop(current_.parties.symbol);
  DropImportedParts(state_, events_, CurrentSymbol());
  WriteDefinitionImage(reporter_, CurrentSymbol());
}

void MigrationCommands::Leave(SymbolMigration& migration) {
  migration.role = Role::AWAY;
  migration.parts -= kPartsBeforeOrders + HeldCountdowns(state_).Drop(current_.parties.symbol);
  SumExportedLocks(state_.orders, CurrentSymbol());
  WriteDefinitionImage(reporter_, CurrentSymbol());
}

// ---- repairs after a loss ----

RejectReason MigrationCommands::Own(std::uint32_t symbol_id, std::uint64_t number) {
  const SymbolSlot symbol = state_.symbols.Find(symbol_id);
  if (symbol == kNoSymbol || state_.symbols[symbol].is_contract) {
    return RejectReason::UNKNOWN_SYMBOL;
  }
  const std::uint32_t slot = SelectMigration(symbol_id);
  if (slot == 0) {
    return RejectReason::EXCHANGE_FULL;
  }
  SymbolMigration migration = state_.migrations[slot];
  if (number < migration.number || migration.role == Role::COMING ||
      (migration.role == Role::AWAY && migration.parts != 0)) {
    return RejectReason::STALE_REPAIR;
  }
  const bool reopens = !migration.IsOpen();
  if (reopens) {
    Reopen(migration);
  }
  migration.role = Role::OPEN;
  migration.number = number;
  migration.SetCluster({});
  state_.migrations.Set(slot, migration);
  ReportMigration(slot, RejectReason::NONE);
  if (reopens) {
    CancelOverdueOrders();
  }
  return RejectReason::NONE;
}

RejectReason MigrationCommands::Disown(std::uint32_t symbol_id, std::uint64_t number,
                                       std::string_view owner, std::int64_t& remaining) {
  if (symbol_id == 0 || number == 0 || owner.empty() ||
      state_.symbols[state_.symbols.Find(symbol_id)].is_contract) {
    return RejectReason::INVALID_DEFINITION;
  }
  const std::uint32_t slot = SelectMigration(symbol_id);
  if (slot == 0) {
    return RejectReason::EXCHANGE_FULL;
  }
  SymbolMigration migration = state_.migrations[slot];
  if (number < migration.number) {
    return RejectReason::STALE_REPAIR;
  }
  if (migration.IsOpen()) {
    Freeze(migration);
    // If the symbol ever reopens here, it gets the status from before the timeline.
    if (const std::uint64_t* const status = state_.timeline->closed_markets.Find({symbol_id})) {
      migration.status = static_cast<std::uint8_t>(*status);
    }
  } else if (migration.role == Role::AWAY && migration.parts != 0) {
    migration.parts -=
        DropExportedParts(state_, events_, CurrentSymbol(), kMaxDroppedParts, migration);
  } else {
    if (migration.role == Role::FROZEN) {
      Leave(migration);
    } else if (migration.role == Role::COMING) {
      AbortImport(migration);
    }
    migration.number = number;
    migration.SetCluster(owner);
  }
  state_.migrations.Set(slot, migration);
  ReportMigration(slot, RejectReason::NONE);
  remaining = std::int64_t{migration.parts} + (migration.role == Role::AWAY ? 0 : 1);
  return RejectReason::NONE;
}

// ---- queries ----

QuerySummary MigrationCommands::QuerySymbolParts(QueryKind kind, std::uint64_t after,
                                                 std::uint32_t max_rows) const {
  const std::uint32_t slot = state_.migrations.Find(current_.context.symbol_id);
  const SymbolMigration migration = slot == 0 ? InitialMigration() : state_.migrations[slot];
  events_.WriteMigrationReport(reporter_.SymbolSequence(), migration, RejectReason::NONE);
  QuerySummary summary;
  if (after != UINT64_MAX) {
    summary = exporter_.WriteParts(kind, CurrentSymbol(), migration, after, max_rows);
  }
  ++summary.rows;  // the MoveReport
  return summary;
}

QuerySummary MigrationCommands::QuerySymbolRequests(std::int64_t since, std::uint64_t after,
                                                    std::uint32_t max_rows) const {
  return ExportRequests(deduplicator_, state_.clock.second,
                        {.since = since, .after = after, .max_rows = max_rows}, events_);
}

std::int64_t MigrationCommands::LockedForOthers(AccountSlot account, std::uint32_t asset) const {
  PairTable& pairs = state_.orders.pairs;
  std::int64_t locked = 0;
  for (std::uint32_t at = 1; at <= state_.migrations.count(); ++at) {
    const SymbolMigration& migration = state_.migrations[at];
    const SymbolSlot slot = migration.role == Role::AWAY && migration.parts != 0
                                ? state_.symbols.Find(migration.symbol)
                                : kNoSymbol;
    if (slot == 0) {
      continue;
    }
    for (const std::uint8_t side : {kBuy, kSell}) {
      if (state_.symbols[slot].LockedAsset(side) == asset) {
        locked += pairs.Exported(pairs.Find(account, slot))[side & 1U];
      }
    }
  }
  return locked;
}

}  // namespace lockstep
