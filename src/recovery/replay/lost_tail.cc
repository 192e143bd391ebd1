#include "recovery/replay/lost_tail.h"

#include <fcntl.h>

#include <memory>

#include "base/event_sink.h"
#include "base/os/data_directory.h"
#include "base/os/posix_file.h"
#include "engine/balance_sheet.h"
#include "engine/config/pool_sizes.h"
#include "engine/engine_parts.h"
#include "engine/snapshot/snapshot_header.h"
#include "engine/snapshot/snapshot_loader.h"
#include "engine/snapshot/snapshot_saver.h"
#include "engine/state/debt.h"
#include "engine/timeline/loss_guards.h"
#include "lockstep_sbe/SymbolRole.h"
#include "sequencer/snapshot_file.h"
#include "sequencer/snapshot_store.h"

namespace lockstep {
namespace {

class SeedState {
 public:
  SeedState(const std::string& directory, std::int64_t position)
      : snapshots_(data_part::kSnapshots.In(directory), {}), position_(position) {}

  Status Load(EngineLimits limits) {
    LOCKSTEP_ASSIGN_OR_RETURN(auto reader, SnapshotFileReader::Open(snapshots_.PathOf(position_)));
    SnapshotHeader header{};
    LOCKSTEP_RETURN_IF_ERROR(ReadSnapshotHeader(reader, limits.newest_rules, header));
    limits.SetSizes(LargerOf(limits.Sizes(), header.NeededSizes()));
    limits.prefault = false;
    parts_ = std::make_unique<EngineParts>(limits, sink_);
    parts_->Reset();
    LOCKSTEP_RETURN_IF_ERROR(
        SnapshotLoader(parts_->state, parts_->requests, parts_->perpetuals).Load(header, reader));
    LOCKSTEP_RETURN_IF_ERROR(reader.Finish());
    metadata_ = reader.metadata();
    return Status::Ok();
  }

  Status Save() const {
    const std::string path = snapshots_.TemporaryPathOf(position_);
    LOCKSTEP_ASSIGN_OR_RETURN(const auto file, OpenFile(path, O_WRONLY | O_CREAT | O_TRUNC));
    const auto writer = std::make_unique<SnapshotFileWriter>();
    writer->Begin(file.get(), metadata_.position, metadata_.written_ns);
    const bool is_written =
        SnapshotSaver(parts_->state, parts_->requests, parts_->perpetuals).Save(*writer) &&
        writer->Finish(EngineDigest(parts_->state, parts_->requests, parts_->perpetuals));
    if (!is_written) {
      return IoError(path, "write", writer->error_number());
    }
    LOCKSTEP_RETURN_IF_ERROR(SyncData(file.get(), path));
    LOCKSTEP_RETURN_IF_ERROR(snapshots_.Verify(position_));
    return snapshots_.Accept(position_);
  }

  [[nodiscard]] SeedSummary Summary() const {
    SeedSummary summary = SummaryOf(parts_->state);
    summary.position = metadata_.position;
    summary.digest = metadata_.digest;
    const auto& symbols = parts_->state.symbols;
    for (const BalanceSheet::Migration& migration : BalanceSheetOf(*parts_).migrations) {
      if (migration.role == sbe::SymbolRole::LEAVING || migration.role == sbe::SymbolRole::FROZEN ||
          migration.role == sbe::SymbolRole::COMING) {
        summary.migrating.emplace_back(
            Unpadded(symbols[symbols.Find(migration.symbol)].record.name));
      }
    }
    return summary;
  }

  GuardedParts Guard() { return GuardLostTail(parts_->state); }

 private:
  const SnapshotStore snapshots_;
  const std::int64_t position_;
  DiscardingSink sink_;
  std::unique_ptr<EngineParts> parts_;
  SnapshotMetadata metadata_;
};

}  // namespace

Result<SeedSummary> EndLogAtSnapshot(const std::string& directory, std::int64_t position,
                                     LogTail tail, const EngineLimits& limits) {
  SeedState seed(directory, position);
  LOCKSTEP_RETURN_IF_ERROR(seed.Load(limits));
  SeedSummary summary = seed.Summary();
  if (tail == LogTail::kComplete) {
    return summary;
  }
  const GuardedParts guarded = seed.Guard();
  summary.guards_custody = guarded.custody;
  summary.guards_sessions = guarded.sessions;
  LOCKSTEP_RETURN_IF_ERROR(summary.is_guarded() ? seed.Save() : Status::Ok());
  return summary;
}

}  // namespace lockstep
