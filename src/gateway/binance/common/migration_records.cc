#include "gateway/binance/common/migration_records.h"

#include <cstddef>
#include <cstdint>
#include <span>
#include <vector>

#include "base/strong_id.h"
#include "client/routing/partition_map.h"
#include "client/routing/partition_view.h"
#include "gateway/api/crossings.h"
#include "gateway/api/engine_queries.h"
#include "lockstep_sbe/MoveReport.h"
#include "protocol/entry.h"
#include "protocol/reference_data.h"

namespace lockstep {
namespace {

using Role = sbe::SymbolRole;

// Grows with each step that a record takes, so the sum over all records never repeats.
std::uint64_t StepsOf(const auto& record) {
  constexpr std::uint64_t kStepsPerMigration = 8;
  const std::uint64_t step = record.role == Role::COMING || record.role == Role::LEAVING ? 0
                             : record.role == Role::FROZEN                               ? 1
                             : record.is_unfinished                                      ? 2
                                                                                         : 3;
  return record.number == 0 ? 0 : record.number * kStepsPerMigration + step;
}

bool HasEnded(const ListedMigration* listed, std::uint64_t number) {
  return listed != nullptr &&
         (listed->number > number ||
          (listed->number == number && listed->phase == MigrationPhase::kSettled));
}

}  // namespace

void MigrationRecords::OnMoveReport(std::span<const std::byte> report) {
  const auto codec = Decode<sbe::MoveReport>(report);
  const SymbolId symbol(codec.symbol());
  const Record& known = records_[symbol];
  const Role::Value role = codec.role();
  if (role != Role::OPEN || known.role != role || known.number != codec.number()) {
    Set(symbol,
        {.number = codec.number(),
         .role = role,
         .is_unfinished = role == Role::OPEN || (role == Role::AWAY && codec.parts() != 0)});
  }
}

void MigrationRecords::Set(SymbolId symbol, const Record& record) {
  Record& known = records_[symbol];
  version_ += StepsOf(record) - StepsOf(known);
  dropping_ += static_cast<int>(record.IsDropping()) - static_cast<int>(known.IsDropping());
  known = record;
  if (record.role == Role::FROZEN || (record.role == Role::OPEN && record.is_unfinished)) {
    crossing_.insert(symbol);
  } else {
    crossing_.erase(symbol);
  }
}

Crossings MigrationRecords::Report(const ReferenceData& reference, const PartitionView* partition) {
  Crossings crossings;
  const auto state = partition == nullptr || crossing_.empty() ? nullptr : partition->state();
  for (const SymbolId id : std::vector(crossing_.begin(), crossing_.end())) {
    const Record record = records_[id];
    const SymbolInfo* const symbol = reference.FindSymbol(id);
    if (symbol == nullptr) {
      continue;
    }
    if (record.role == Role::FROZEN) {
      crossings.frozen.push_back(symbol->name);
    } else if (state != nullptr &&
               HasEnded(state->map().FindMigration(symbol->name), record.number)) {
      Set(id, {.number = record.number, .role = record.role});
    } else {
      crossings.imported.push_back(symbol->name);
    }
  }
  crossings.migrations = version_;
  return crossings;
}

Crossings MigrationRecords::Report(const ReferenceData& reference, const PartitionView* partition,
                                   const QueryResponse& wallet) {
  Crossings crossings = Report(reference, partition);
  crossings.sequence = wallet.private_sequence;
  crossings.transfers = wallet.transfers;
  for (const auto& [symbol, lock] : wallet.frozen_locks) {
    const AssetInfo& asset = reference.assets().at(lock.asset);
    crossings.locks.push_back({.symbol = reference.symbols().at(symbol).name,
                               .asset = asset.name,
                               .scale = asset.scale,
                               .units = lock.locked});
  }
  return crossings;
}

}  // namespace lockstep
