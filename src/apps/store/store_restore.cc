#include "apps/store/store_restore.h"

#include <fmt/format.h>

#include <algorithm>
#include <cerrno>
#include <cstddef>
#include <cstdint>
#include <cstdio>
#include <cstdlib>
#include <filesystem>
#include <functional>
#include <set>
#include <string>
#include <system_error>

#include "apps/common/command_error.h"
#include "apps/inspect/moment_option.h"
#include "base/clock.h"
#include "base/os/posix_file.h"
#include "base/os/shell_command.h"
#include "base/time_units.h"
#include "recovery/backup/backup_manifest.h"
#include "recovery/backup/store/store_catalog.h"
#include "recovery/backup/store/store_transfer.h"
#include "recovery/replay/seed_summary.h"

namespace lockstep {
namespace {

Status InScratchDirectory(const std::string& parent,
                          const std::function<Status(const std::string&)>& work) {
  std::string path = parent + "/lockstep-restore-XXXXXX";
  if (mkdtemp(path.data()) == nullptr) {
    return IoError(parent, "mkdtemp", errno);
  }
  Status status = work(path);
  std::error_code ignored;
  std::filesystem::remove_all(path, ignored);
  return status;
}

std::string StoredBaseText(const StoredBase& base) {
  return base.IsEmptyState() ? "the start of the log"
                             : fmt::format("the base backup at position {}", base.position);
}

void PrintReplayedStore(const StoredBase& base, const ReplayedStore& replayed) {
  fmt::print("{}: digest {:016x}\n  from {} and {} entries; ", MomentText(replayed.last),
             replayed.seed.summary.digest, StoredBaseText(base), replayed.entries);
  if (replayed.equal_digests.count == 0) {
    fmt::print("the store has no digest of the cluster for them\n");
  } else {
    fmt::print("{} digests equal the cluster's, the last at position {}\n",
               replayed.equal_digests.count, replayed.equal_digests.last_position);
  }
  std::fflush(stdout);
}

// Prints the ranges that can be restored, and returns the end of the last one.
LogMoment PrintRestorable(const StoreCatalog& catalog) {
  LogMoment end{.position = 0, .time_ns = 0};
  for (const StoredBase& base : catalog.bases) {
    const std::int64_t reach = catalog.Reach(base.snapshot);
    if (reach < base.position || reach <= end.position) {
      continue;
    }
    end.position = reach;
    for (const StoredSegment& segment : catalog.segments) {
      end.time_ns = std::max(end.time_ns, segment.to <= reach ? segment.time_ns : 0);
    }
    fmt::print("restorable from {} to {}\n", MomentText({base.position, base.created_ns}),
               MomentText(end));
  }
  return end;
}

Result<ReplayedStore> ReplayNewestBase(const StoreReplaySource& source, const LogMoment& moment,
                                       const std::string& work) {
  const StoreCatalog& catalog = source.catalog;
  StatusCode code = StatusCode::kInvalidArgument;
  for (auto base = catalog.bases.rbegin(); base != catalog.bases.rend(); ++base) {
    // A later base has history from after the moment, even if its snapshot is earlier.
    if (base->position > moment.position || catalog.Reach(base->snapshot) < moment.position) {
      continue;
    }
    auto replayed = ReplayStore(source, *base, moment, work, RecordsFrom::kEndOfBackup);
    if (replayed) {
      PrintReplayedStore(*base, *replayed);
    }
    if (replayed || replayed.error().code() != StatusCode::kCorruption) {
      return replayed;
    }
    PrintError("cluster", "from " + StoredBaseText(*base) + ": " + replayed.error().message());
    code = StatusCode::kCorruption;
  }
  if (code == StatusCode::kCorruption) {
    return Error(code, "the store is damaged; an earlier position may still be restorable");
  }
  PrintRestorable(catalog);
  return Error(code, "no base backup has an unbroken log to that moment; choose another with --at");
}

Status VerifyStoreIn(const StoreReplaySource& source, std::size_t first, const std::string& work) {
  const StoreCatalog& catalog = source.catalog;
  std::set<std::string> problems;
  const auto report = [&problems](const std::string& problem) {
    if (problems.insert(problem).second) {
      fmt::print("{}\n", problem);
    }
  };
  for (const StoreGap& gap : catalog.Gaps()) {
    if (gap.to > catalog.bases[first].snapshot) {
      report(gap.Text());
    }
  }
  std::int64_t compared = 0;
  for (std::size_t index = first; index < catalog.bases.size(); ++index) {
    const StoredBase& base = catalog.bases[index];
    const std::int64_t next =
        index + 1 < catalog.bases.size() ? catalog.bases[index + 1].position : INT64_MAX;
    const std::int64_t until = std::min(next, catalog.Reach(base.snapshot));
    if (until < base.position) {
      report(StoredBaseText(base) + " lacks its log");
      continue;
    }
    const auto replayed =
        ReplayStore(source, base, {.position = until}, work, RecordsFrom::kMoment);
    if (replayed) {
      PrintReplayedStore(base, *replayed);
      compared += replayed->equal_digests.count;
      continue;
    }
    if (replayed.error().code() != StatusCode::kCorruption) {
      return replayed.error();
    }
    report(replayed.error().message());
    // The replay has stopped at the first problem.
    for (const StoredSegment& segment : catalog.segments) {
      if (segment.to > base.snapshot && segment.from < until) {
        if (const auto read = ReadStoredSegment(source.store, segment, catalog.cluster_id); !read) {
          report(read.error().message());
        }
      }
    }
  }
  if (problems.empty() && compared == 0) {
    report("the store has no digest of the cluster yet");
  }
  if (!problems.empty()) {
    return {StatusCode::kCorruption, "the backup FAILED its verification"};
  }
  fmt::print("the backup is verified\n");
  return Status::Ok();
}

}  // namespace

Status ShowStoreStatus(const StoreReplaySource& source, const StoreArguments& arguments) {
  const StoreCatalog& catalog = source.catalog;
  fmt::print("cluster {}: {} log segments\n", catalog.cluster_id, catalog.segments.size());
  for (const StoredBase& base : catalog.bases) {
    if (!base.IsEmptyState()) {
      fmt::print("base backup at {}\n", MomentText({base.position, base.created_ns}));
    }
  }
  const LogMoment end = PrintRestorable(catalog);
  const auto gaps = catalog.Gaps();
  for (const StoreGap& gap : gaps) {
    fmt::print("{}\n", gap.Text());
  }
  if (end.position == 0) {
    return {StatusCode::kNotFound, "the store has no base backup with its log"};
  }
  const std::int64_t age_ns = SystemClock().WallNs() - end.time_ns;
  fmt::print("age {} s\n", age_ns / kNsPerSecond);
  if (age_ns > arguments.max_age_ns) {
    return {StatusCode::kUnavailable, "the backup is older than --max-age"};
  }
  return gaps.empty() ? Status::Ok() : Status(StatusCode::kCorruption, "the stored log has gaps");
}

Status RestoreFromStore(const StoreReplaySource& source, const StoreArguments& arguments) {
  std::error_code error;
  auto seed =
      std::filesystem::weakly_canonical(std::filesystem::absolute(arguments.seed, error), error);
  seed = seed.has_filename() ? seed : seed.parent_path();
  if (!std::filesystem::is_directory(seed.parent_path(), error) ||
      std::filesystem::exists(seed, error)) {
    return {StatusCode::kInvalidArgument,
            "'" + arguments.seed + "' must be a new name in an existing directory"};
  }
  auto moment = ParseLogMoment(arguments.at);
  if (moment) {
    moment = LocateInStore(source, *moment);
  }
  if (!moment) {
    return moment.error();
  }
  return InScratchDirectory(seed.parent_path(), [&](const std::string& work) -> Status {
    LOCKSTEP_ASSIGN_OR_RETURN(const auto replayed, ReplayNewestBase(source, *moment, work));
    const std::string staged = work + "/seed";
    LOCKSTEP_RETURN_IF_ERROR(WriteBackupManifest(staged, replayed.seed.manifest));
    LOCKSTEP_RETURN_IF_ERROR(RenameFile(staged, seed));
    LOCKSTEP_RETURN_IF_ERROR(SyncDirectory(seed.parent_path()));
    fmt::print(
        "{}Stop all nodes, copy the seed to each, and run there:\n"
        "  {} cluster restore {} --replace --config {}\n",
        Describe(replayed.seed.summary), ProgramCommand(), ShellWord(seed.string()),
        ShellWord(arguments.config.empty() ? "/etc/lockstep/node.toml" : arguments.config));
    return Status::Ok();
  });
}

Status VerifyStore(const StoreReplaySource& source, const StoreArguments& arguments) {
  if (source.catalog.bases.empty()) {
    return {StatusCode::kNotFound, "the store has no base backup"};
  }
  const std::size_t first = arguments.only_newest ? source.catalog.bases.size() - 1 : 0;
  return InScratchDirectory(
      arguments.work.empty() ? "/var/tmp" : arguments.work,
      [&](const std::string& work) { return VerifyStoreIn(source, first, work); });
}

}  // namespace lockstep
