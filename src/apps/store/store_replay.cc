#include "apps/store/store_replay.h"

#include <algorithm>
#include <expected>
#include <filesystem>
#include <system_error>

#include "backup/shipping/log_chunk.h"
#include "backup/store/store_transfer.h"
#include "base/os/data_directory.h"
#include "base/os/posix_file.h"

namespace lockstep {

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
                                  const LogMoment& moment, const std::string& work) {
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
  LOCKSTEP_ASSIGN_OR_RETURN(
      replayed.seed, builder.Finish(replayed.last.position, TimelineCause::kRestore,
                                    "the backup of cluster " + source.catalog.cluster_id, seed));
  return replayed;
}

}  // namespace lockstep
