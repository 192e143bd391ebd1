#include "apps/store/store_replay.h"

#include <fmt/format.h>

#include <algorithm>
#include <filesystem>
#include <system_error>

#include "base/event_sink.h"
#include "base/os/data_directory.h"
#include "base/os/posix_file.h"
#include "engine/matching_engine.h"
#include "engine/state/record_batch.h"
#include "engine/state/record_table.h"
#include "protocol/entry.h"
#include "recovery/backup/log_chunk.h"
#include "recovery/backup/store/store_transfer.h"

namespace lockstep {
namespace {

// Applies only the records of the entries after `last`, and advances it. The other commands may be
// the reason for the restore.
Status ContinueRecords(const StoreReplaySource& source, LogMoment& last, MatchingEngine& engine) {
  const auto apply = [&](const LogEntry& entry) {
    EntryReader reader(entry.bytes);
    if (entry.position <= last.position || !reader.IsEntry()) {
      return;
    }
    last = {.position = entry.position, .time_ns = std::max(last.time_ns, entry.time_ns)};
    for (auto command = reader.Next(); !command.empty(); command = reader.Next()) {
      if (command.size() == sizeof(PieceCommand) &&
          ReadMessageHeader(command).template_id == sbe::CommitRecords::sbeTemplateId() &&
          ServiceRecords::IsWellFormed(command)) {
        engine.OpenRecords().Apply(command, last.time_ns);
      }
    }
  };
  return VisitStoredLog(source.store, source.catalog, last.position,
                        source.catalog.Reach(last.position),
                        [&](const LogChunk& chunk) { return chunk.Visit(apply); });
}

Status ContinueRecordsAtBase(const StoreReplaySource& source, const StoredBase& base,
                             const std::string& directory, LogMoment& last,
                             MatchingEngine& engine) {
  LOCKSTEP_RETURN_IF_ERROR(MakeDirectories(directory));
  LOCKSTEP_RETURN_IF_ERROR(DownloadBase(source.store, base, directory));
  DiscardingSink sink;
  MatchingEngine later(source.limits, sink);
  Replayer replayer(later);
  LOCKSTEP_RETURN_IF_ERROR(replayer.LoadSnapshot(directory, base.snapshot));
  engine.TakeRecordsFrom(later);
  last = replayer.moment();
  return ContinueRecords(source, last, engine);
}

// Reads past a gap or damage if a later base allows it. Otherwise it takes what is readable.
Status TakeLastRecords(const StoreReplaySource& source, LogMoment last, const std::string& scratch,
                       MatchingEngine& engine) {
  const auto is_fatal = [](const Status& read) {
    return !read.ok() && read.code() != StatusCode::kCorruption;
  };
  Status status = ContinueRecords(source, last, engine);
  if (const StoredBase& newest = source.catalog.bases.back();
      !is_fatal(status) && newest.snapshot > last.position) {
    status = ContinueRecordsAtBase(source, newest, scratch, last, engine);
  }
  if (is_fatal(status)) {
    return status;
  }
  if (engine.records() != nullptr) {
    const bool is_end = status.ok() && source.catalog.Reach(last.position) >= source.catalog.End();
    fmt::print("users, keys and the map are those of {}, {}\n", MomentText(last),
               is_end ? "the end of the backup"
                      : "AFTER WHICH THE BACKUP IS UNREADABLE: repeat later revocations");
  }
  return Status::Ok();
}

}  // namespace

Result<LogMoment> LocateInStore(const StoreReplaySource& source, LogMoment moment) {
  const StoreCatalog& catalog = source.catalog;
  LogMoment end{.position = catalog.End(), .time_ns = 0};
  for (const StoredSegment& segment : catalog.segments) {
    end.time_ns = std::max(end.time_ns, segment.time_ns);
    if (segment.time_ns <= moment.time_ns) {
      continue;
    }
    const auto stop_before_later = [&](const LogChunk& chunk) {
      return chunk.Visit([&](const LogEntry& entry) {
        if (entry.time_ns > moment.time_ns) {
          moment.position = std::min(moment.position, entry.position - 1);
        }
      });
    };
    LOCKSTEP_RETURN_IF_ERROR(
        VisitStoredLog(source.store, catalog, segment.from, segment.to, stop_before_later));
    return moment;
  }
  if ((moment.position != INT64_MAX && moment.position > end.position) ||
      (moment.time_ns != INT64_MAX && moment.time_ns > end.time_ns)) {
    return Error(StatusCode::kInvalidArgument,
                 "the backup ends at " + MomentText(end) + "; omit --at to restore all of it");
  }
  moment.position = std::min(moment.position, end.position);
  return moment;
}

Result<ReplayedStore> ReplayStore(const StoreReplaySource& source, const StoredBase& base,
                                  const LogMoment& moment, const std::string& work,
                                  RecordsFrom records) {
  const std::string directory = work + "/base";
  const std::string seed = work + "/seed";
  for (const std::string& path : {directory, seed}) {
    std::error_code ignored;
    std::filesystem::remove_all(path, ignored);
    LOCKSTEP_RETURN_IF_ERROR(MakeDirectories(path));
  }
  LOCKSTEP_RETURN_IF_ERROR(DownloadBase(source.store, base, directory));
  SeedBuilder builder(source.limits);
  LOCKSTEP_RETURN_IF_ERROR(builder.Open(data_part::kHistory.In(directory)));
  Replayer replayer(builder.state());
  if (base.snapshot != 0) {
    LOCKSTEP_RETURN_IF_ERROR(replayer.LoadSnapshot(directory, base.snapshot));
  }
  const auto apply = [&](const LogChunk& chunk) {
    return replayer.Replay(ChunkSource(chunk), {.position = moment.position});
  };
  LOCKSTEP_RETURN_IF_ERROR(
      VisitStoredLog(source.store, source.catalog, base.snapshot, moment.position, apply));
  ReplayedStore replayed{.last = replayer.moment(),
                         .entries = replayer.entries(),
                         .equal_digests = replayer.equal_digests()};
  if (replayed.last.position == 0 || !moment.Includes(replayed.last)) {
    return Error(StatusCode::kInvalidArgument, "the store cannot restore so early a moment");
  }
  if (records == RecordsFrom::kEndOfBackup) {
    LOCKSTEP_RETURN_IF_ERROR(
        TakeLastRecords(source, replayed.last, work + "/last", builder.engine()));
  }
  LOCKSTEP_ASSIGN_OR_RETURN(
      replayed.seed, builder.Finish(replayed.last.position, TimelineCause::kRestore,
                                    "the backup of cluster " + source.catalog.cluster_id, seed));
  return replayed;
}

}  // namespace lockstep
