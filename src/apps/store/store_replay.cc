#include "apps/store/store_replay.h"

#include <fmt/format.h>

#include <algorithm>
#include <expected>
#include <filesystem>
#include <system_error>
#include <utility>

#include "backup/shipping/log_chunk.h"
#include "backup/store/store_transfer.h"
#include "base/os/data_directory.h"
#include "base/os/posix_file.h"
#include "base/state_machine.h"
#include "engine/snapshot/snapshot_header.h"
#include "node/recovery/journal_seed.h"
#include "sequencer/snapshot_file.h"
#include "sequencer/snapshot_store.h"

namespace lockstep {
namespace {

Status LoadBaseSnapshot(const std::string& directory, std::int64_t position, StateMachine& state,
                        ReplayedStore& replayed) {
  const SnapshotStore snapshots(data_part::kSnapshots.In(directory), {});
  auto reader = SnapshotFileReader::Open(snapshots.PathOf(position));
  SnapshotHeader header{};
  LOCKSTEP_RETURN_IF_ERROR(reader ? ReadSnapshotHeader(*reader, UINT32_MAX, header)
                                  : reader.error());
  // LoadOne compares the state's digest with the one that the node wrote.
  if (const auto loaded = snapshots.LoadOne(position, state); !loaded) {
    return loaded.error();
  }
  replayed.last = {.position = position, .time_ns = header.now_ns};
  replayed.compared = 1;
  replayed.last_compared_position = position;
  return Status::Ok();
}

Status ApplyStoredChunk(const LogChunk& chunk, std::int64_t until, StateMachine& state,
                        ReplayedStore& replayed) {
  const LogChunkHeader& header = chunk.header();
  std::uint64_t digest = header.digest;
  LOCKSTEP_RETURN_IF_ERROR(chunk.Visit([&](const LogEntry& entry) {
    if (entry.position <= replayed.last.position || entry.position > until) {
      return;
    }
    state.Apply(entry.position, entry.time_ns, entry.bytes);
    replayed.last = {.position = entry.position,
                     .time_ns = std::max(entry.time_ns, replayed.last.time_ns)};
    ++replayed.entries;
    if (entry.position == header.digest_position) {
      digest = state.Digest();
      ++replayed.compared;
      replayed.last_compared_position = entry.position;
    }
  }));
  if (const RulesInForce rules = state.Rules(); !rules.is_known) {
    return {StatusCode::kUnimplemented,
            fmt::format("the log activates rules {}: use a newer program", rules.number)};
  }
  if (digest != header.digest) {
    return {StatusCode::kCorruption,
            fmt::format("the digest DIFFERS at position {}: {:016x}, but the cluster had {:016x}",
                        header.digest_position, digest, header.digest)};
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
                                  const LogMoment& moment, const std::string& work) {
  const std::string directory = work + "/base";
  const std::string seed = work + "/seed";
  for (const std::string& path : {directory, seed}) {
    std::error_code ignored;
    std::filesystem::remove_all(path, ignored);
    LOCKSTEP_RETURN_IF_ERROR(MakeDirectories(path));
  }
  LOCKSTEP_RETURN_IF_ERROR(DownloadBase(source.store, base, directory));
  ReplayedStore replayed;
  const auto replay = [&](StateMachine& state) -> Result<std::int64_t> {
    if (base.snapshot != 0) {
      LOCKSTEP_RETURN_IF_ERROR(LoadBaseSnapshot(directory, base.snapshot, state, replayed));
    }
    const auto apply = [&](const LogChunk& chunk) {
      return ApplyStoredChunk(chunk, moment.position, state, replayed);
    };
    LOCKSTEP_RETURN_IF_ERROR(
        VisitStoredLog(source.store, source.catalog, base.snapshot, moment.position, apply));
    if (replayed.last.position == 0 || !moment.Includes(replayed.last)) {
      return Error(StatusCode::kInvalidArgument, "the store cannot restore so early a moment");
    }
    replayed.digest = state.Digest();
    return replayed.last.position;
  };
  LOCKSTEP_ASSIGN_OR_RETURN(
      replayed.manifest,
      SeedFromReplay(data_part::kHistory.In(directory), source.limits, replay,
                     "the backup of cluster " + source.catalog.cluster_id, seed));
  return replayed;
}

}  // namespace lockstep
