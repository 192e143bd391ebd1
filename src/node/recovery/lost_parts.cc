#include "node/recovery/lost_parts.h"

#include <fmt/chrono.h>
#include <fmt/format.h>

#include <algorithm>
#include <atomic>
#include <cstdint>
#include <expected>
#include <filesystem>
#include <iterator>
#include <string>
#include <string_view>
#include <system_error>
#include <vector>

#include "base/clock.h"
#include "base/logging.h"
#include "base/os/data_directory.h"
#include "base/os/posix_file.h"
#include "base/threads/event_ring.h"
#include "history/history_recorder.h"
#include "node/recovery/history_repair.h"
#include "node/recovery/rollback.h"
#include "recovery/backup/heal_record.h"
#include "recovery/backup/restore.h"
#include "recovery/replay/loss_file.h"
#include "recovery/replay/lost_tail.h"
#include "sequencer/directory_lock.h"
#include "sequencer/journal/segment.h"
#include "sequencer/kept_snapshots.h"
#include "sequencer/snapshot_file.h"
#include "sequencer/snapshot_store.h"
#include "services/store/directory_contents.h"
#include "services/store/open_store.h"

namespace lockstep {
namespace {

namespace fs = std::filesystem;

constexpr std::int64_t kLockWaitNs = 3'000'000'000;

bool Exists(const std::string& path) {
  std::error_code error;
  return fs::status(path, error).type() != fs::file_type::not_found;
}

// Whether the directory has a non-empty file with this suffix.
bool ContainsFile(const std::string& directory, std::string_view ending) {
  std::error_code error;
  return std::ranges::any_of(fs::directory_iterator(directory, error), [&](const auto& entry) {
    std::error_code gone;
    return entry.path().native().ends_with(ending) && entry.file_size(gone) != 0 && !gone;
  });
}

bool HasHistory(const std::string& data) {
  return Exists(data_part::kHistory.In(data) + "/CURRENT");
}

// RocksDB keeps rows in its tables, and the newest ones in its log.
bool HistoryHasRows(const std::string& data) {
  return ContainsFile(data_part::kHistory.In(data), ".sst") ||
         ContainsFile(data_part::kHistory.In(data), ".log");
}

Status Lost(const std::string& part, const std::string& advice) {
  return {StatusCode::kNotFound, part + " is missing, although it existed before. " + advice};
}

Status CheckAuditLog(const ExchangeConfig& config) {
  const std::string path = data_part::kAuditLog.In(config.data_directory);
  if (config.begin_anew || Exists(path) ||
      !IsListedInContents(config.data_directory, data_part::kAuditLog.name)) {
    return Status::Ok();
  }
  return Lost(path, std::string("Put it back, or restore it from a backup; or, to begin a new "
                                "chain with line 1, start once with ") +
                        kBeginAnewOption);
}

// ---- an exchange ----

Result<std::int64_t> EndOfHistory(const std::string& data) {
  constexpr std::size_t kRingBytes = 65'536;
  EventRing events(kRingBytes, INT64_MAX / 2, [] {});
  HistoryOptions options;
  options.directory = data_part::kHistory.In(data);
  const auto history = HistoryRecorder::Open(options, events.Attach());
  return history ? Result<std::int64_t>((*history)->stored_position())
                 : std::unexpected(history.error());
}

// The newest intact snapshot. Its position is 0 if there is none.
SnapshotMetadata NewestSnapshot(const std::string& data) {
  const SnapshotStore snapshots(data_part::kSnapshots.In(data), nullptr);
  for (const std::int64_t position : snapshots.Positions().value_or(std::vector<std::int64_t>())) {
    if (const auto facts = VerifySnapshotFile(snapshots.PathOf(position))) {
      return *facts;
    }
  }
  return {};
}

// Creates a new log that starts where the newest snapshot ends.
Status StartNewLog(const ExchangeConfig& config) {
  const std::string& data = config.data_directory;
  LOCKSTEP_ASSIGN_OR_RETURN(const auto lock, LockDataDirectory(data, SystemClock(), kLockWaitNs));
  std::error_code ignored;
  fs::remove_all(KeptSnapshots::DirectoryIn(data), ignored);  // they belong to the lost log
  const std::int64_t begin = NewestSnapshot(data).position;
  LOCKSTEP_RETURN_IF_ERROR(
      WriteLossNote(data, {.cause = TimelineCause::kNewLog, .position = begin}));
  if (begin != 0) {
    LOCKSTEP_ASSIGN_OR_RETURN(const auto summary,
                              EndLogAtSnapshot(data, begin, LogTail::kMayBeLost, config.engine));
    LogGuards("journal", summary);
  }
  if (HasHistory(data)) {
    // Later rows describe orders and trades that the new log lacks.
    const auto end = EndOfHistory(data);
    LOCKSTEP_RETURN_IF_ERROR(!end           ? end.error()
                             : *end > begin ? SetHistoryAside(data)
                                            : Status::Ok());
  }
  const std::string directory = data_part::kJournal.In(data);
  LOCKSTEP_RETURN_IF_ERROR(MakeDirectories(directory));
  const std::atomic<bool> never{false};
  const auto first =
      CreateSegment(directory, begin, config.journal.segment_bytes, SystemClock().WallNs(), never);
  if (!first) {
    return first.error();
  }
  LogInfo("journal", "a new log begins at position {}", begin);
  return Status::Ok();
}

// Handles a missing log: either the data directory is new, or the log is lost.
Status CheckWithoutLog(const ExchangeConfig& config) {
  const std::string& data = config.data_directory;
  const std::string directory = data_part::kJournal.In(data);
  const bool has_snapshot = ContainsFile(data_part::kSnapshots.In(data), ".snapshot");
  if (!IsListedInContents(data, data_part::kJournal.name) && !has_snapshot &&
      !HistoryHasRows(data)) {
    return Status::Ok();
  }
  if (config.begin_anew) {
    return StartNewLog(config);
  }
  const SnapshotMetadata newest = NewestSnapshot(data);
  const std::string left =
      newest.position == 0
          ? std::string("with an empty market")
          : fmt::format("from the snapshot of {:%F %T} UTC, without what came later",
                        fmt::gmtime(newest.written_ns / 1'000'000'000));
  return Lost("the log in " + directory,
              fmt::format("Restore the whole of {} from a backup; or, to continue {}, start once "
                          "with {}",
                          data, left, kBeginAnewOption));
}

// Makes the next start replay as much of the log as possible, so that history gets all of it: from
// the beginning, or from the oldest snapshot that the log still covers. Moves the other snapshots
// to DATA/snapshots.old.
Status SetSnapshotsAside(const std::string& data, std::int64_t log_begin) {
  LOCKSTEP_ASSIGN_OR_RETURN(const auto lock, LockDataDirectory(data, SystemClock(), kLockWaitNs));
  const SnapshotStore snapshots(data_part::kSnapshots.In(data), nullptr);
  auto positions = snapshots.Positions().value_or(std::vector<std::int64_t>());
  if (log_begin != 0) {
    const auto oldest =
        std::ranges::find_if(positions.rbegin(), positions.rend(), [&](std::int64_t position) {
          return position >= log_begin &&
                 VerifySnapshotFile(snapshots.PathOf(position)).has_value();
        });
    if (oldest == positions.rend()) {
      return Status::Ok();  // the sequencer reports the problem
    }
    positions.erase(std::next(oldest).base());
  }
  const SnapshotStore aside(data_part::kOldSnapshots.In(data), nullptr);
  Status status = positions.empty() ? Status::Ok() : MakeDirectories(aside.directory());
  for (const std::int64_t position : positions) {
    if (status.ok()) {
      status = RenameFile(snapshots.PathOf(position), aside.PathOf(position));
    }
  }
  return status;
}

Status CheckHistory(const ExchangeConfig& config) {
  const std::string& data = config.data_directory;
  if (HasHistory(data) || !IsListedInContents(data, data_part::kHistory.name)) {
    return Status::Ok();
  }
  const auto log = ListSegments(data_part::kJournal.In(data));
  if (!log || log->empty()) {
    return Status::Ok();  // the sequencer reports the problem
  }
  const bool is_whole = log->front().base == 0;
  if (!is_whole && !config.begin_anew) {
    return Lost(data_part::kHistory.In(data),
                std::string("The log no longer reaches back to the beginning, so older orders and "
                            "trades are only in a backup: restore the directory from one; or, to "
                            "have history as far back as the log reaches, start once with ") +
                    kBeginAnewOption);
  }
  LogWarning("history", "{}/history is missing, and will be rebuilt from the log, {}", data,
             is_whole ? "which is complete" : "as far back as that reaches");
  return SetSnapshotsAside(data, log->front().base);
}

// ---- a node ----

// The path of a missing part that the node needs, or "" if nothing is missing.
std::string LostPartOf(const std::string& data) {
  // A cluster that was seeded from another log starts without an archive.
  const bool is_seeded = Exists(data_part::kLogBase.In(data)) &&
                         !Exists(data_part::kCluster.In(data) + "/recording.log");
  if (IsListedInContents(data, data_part::kArchive.name) &&
      !Exists(data_part::kArchive.In(data) + "/archive.catalog") && !is_seeded) {
    return data_part::kArchive.In(data);
  }
  return IsListedInContents(data, data_part::kHistory.name) && !HasHistory(data)
             ? data_part::kHistory.In(data)
             : std::string();
}

}  // namespace

Status CheckExchangeParts(const ExchangeConfig& config) {
  LOCKSTEP_RETURN_IF_ERROR(CheckAuditLog(config));
  return ContainsFile(data_part::kJournal.In(config.data_directory), kSegmentEnding)
             ? CheckHistory(config)
             : CheckWithoutLog(config);
}

Status CheckNodeParts(const ExchangeConfig& config) {
  const std::string& data = config.data_directory;
  LOCKSTEP_RETURN_IF_ERROR(CheckAuditLog(config));
  const std::string lost = LostPartOf(data);
  if (lost.empty()) {
    return Status::Ok();
  }
  if (config.begin_anew) {
    // If only history is lost, the node continues with a gap.
    if (!lost.ends_with(data_part::kArchive.name)) {
      return Status::Ok();
    }
    LOCKSTEP_RETURN_IF_ERROR(SetAside(data));
    return AcceptedLoss{.stage = AcceptedLoss::Stage::kBegunAnew}.Write(data);
  }
  const std::string advice =
      std::string("To begin without the data of this node, start it once with ") + kBeginAnewOption;
  if (!config.heals || config.members.size() == 1) {
    return Lost(lost, "Restore a backup, or reseed the node (docs/recover/backup.md). " + advice);
  }
  if (const auto record = ReadHealRecord(data); record && !record->due.empty()) {
    return Status::Ok();
  }
  LogError("heal", "{} is missing. {}", lost, advice);
  return RecordHealDue(data, lost + " is missing", {}, SystemClock().WallNs());
}

void RecordParts(const ExchangeConfig& config) {
  for (const char* const part :
       {config.members.empty() ? data_part::kJournal.name : data_part::kArchive.name,
        data_part::kHistory.name, data_part::kAuditLog.name}) {
    if (const Status noted = AddToContents(config.data_directory, part); !noted.ok()) {
      LogWarning("storage", "a loss of {} would not be noticed: {}", part, noted.message());
    }
  }
}

}  // namespace lockstep
