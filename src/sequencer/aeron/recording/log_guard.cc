#include "sequencer/aeron/recording/log_guard.h"

#include <fcntl.h>
#include <fmt/format.h>

#include <algorithm>
#include <array>
#include <chrono>
#include <expected>
#include <filesystem>
#include <system_error>
#include <utility>

#include "base/os/data_directory.h"
#include "base/os/lost_pages.h"
#include "base/os/posix_file.h"
#include "sequencer/aeron/recording/log_base.h"
#include "sequencer/aeron/recording/snapshot_checksums.h"
#include "sequencer/kept_snapshots.h"

namespace lockstep {
namespace {

constexpr std::array kTermFiles = {"/archive/archive.catalog", "/cluster/recording.log",
                                   "/cluster/node-state.dat"};

// The files whose writes may have failed. The kernel writes a page within 35 s, and the node exits
// a second after a failure.
std::vector<std::string> RecentlyWrittenFiles(const std::string& data_directory) {
  const std::string archive = data_part::kArchive.In(data_directory) + "/";
  std::vector<std::pair<std::filesystem::file_time_type, std::string>> recordings;
  for (const std::string& name : ListFiles(archive).value_or(std::vector<std::string>())) {
    std::error_code gone;
    if (const auto time = std::filesystem::last_write_time(archive + name, gone);
        !gone && name.ends_with(".rec")) {
      recordings.emplace_back(time, archive + name);
    }
  }
  std::ranges::sort(recordings);
  std::vector<std::string> paths;
  for (const auto& [time, path] : recordings) {
    if (recordings.back().first - time < std::chrono::minutes(1)) {
      paths.push_back(path);
    }
  }
  for (const char* name : kTermFiles) {
    paths.push_back(data_directory + name);
  }
  return paths;
}

SnapshotStore SnapshotsIn(const std::string& data_directory) {
  return {data_part::kSnapshots.In(data_directory), nullptr};
}

}  // namespace

LogGuard::LogGuard(std::string data_directory, bool syncs, WarningHandler warn)
    : directory_(std::move(data_directory)), syncs_(syncs), warn_(std::move(warn)) {}

Result<LogState> LogGuard::Open(std::int64_t wall_ns) {
  for (const std::string& path : RecentlyWrittenFiles(directory_)) {
    LOCKSTEP_RETURN_IF_ERROR(RewriteLostPages(path));
  }
  LOCKSTEP_ASSIGN_OR_RETURN(log_base_, ReadLogBase(directory_));
  LOCKSTEP_RETURN_IF_ERROR(ReadMarker());
  LOCKSTEP_ASSIGN_OR_RETURN(auto terms, RecordingLog::Read(directory_));
  if (terms.last_term() < marker_.term) {
    return Error(StatusCode::kCorruption,
                 fmt::format("{}/cluster/recording.log lacks term {}", directory_, marker_.term));
  }
  LOCKSTEP_ASSIGN_OR_RETURN(const auto end, FindEnd(terms, wall_ns));
  LOCKSTEP_ASSIGN_OR_RETURN(const auto vote, NewestVote(terms.last_term()));
  // The previous run may not have synced data that this run declares durable.
  Status status = Sync();
  marker_.is_synced = syncs_;
  marker_.has_log = end.term >= 0;
  marker_.term = end.term;
  marker_.committed = std::min(marker_.committed, end.position);
  marker_.mount = MountIdOf(directory_);
  status = status.ok() ? WriteLogMarker(directory_, marker_, MarkerSync::kYes) : status;
  status = status.ok() ? SyncTerms() : status;
  status = status.ok() ? Repair(terms, end) : status;
  status = status.ok() ? ChecksumSnapshots() : status;
  if (!status.ok()) {
    return std::unexpected(status);
  }
  doubt_.store(marker_.doubt);
  return LogState{.end = end, .newest_term = std::max(vote, terms.last_term())};
}

void LogGuard::Doubt(LogDoubt doubt) {
  if (marker_.doubt == LogDoubt::kNone) {
    marker_.doubt = doubt;
  }
}

// Data from an earlier version has no marker, and is trusted.
Status LogGuard::ReadMarker() {
  for (const char* folder : {"/archive", "/cluster"}) {
    LOCKSTEP_RETURN_IF_ERROR(MakeDirectories(directory_ + folder));
  }
  const auto read = ReadLogMarker(directory_);
  if (!read && read.error().code() == StatusCode::kCorruption) {
    warn_(read.error().message());
    Doubt(LogDoubt::kDamage);
    return Status::Ok();
  }
  if (!read) {
    return read.error().code() == StatusCode::kNotFound ? Status::Ok() : read.error();
  }
  marker_ = *read;
  if (marker_.is_synced || IsSameMount(marker_.mount, MountIdOf(directory_))) {
    return Status::Ok();
  }
  Doubt(LogDoubt::kPowerLoss);
  return marker_.has_log ? Status::Ok() : RemoveUnfinishedFiles();
}

// The power failed while Aeron was creating its files.
Status LogGuard::RemoveUnfinishedFiles() const {
  for (const char* name : {"/archive", "/cluster/recording.log", "/cluster/node-state.dat"}) {
    std::error_code error;
    std::filesystem::remove_all(directory_ + name, error);
    if (error) {
      return {StatusCode::kIoError, directory_ + name + ": " + error.message()};
    }
  }
  return MakeDirectories(data_part::kArchive.In(directory_));
}

Result<std::int64_t> LogGuard::NewestVote(std::int64_t last_term) {
  auto vote = ReadNewestVote(directory_, last_term);
  if (vote || vote.error().code() == StatusCode::kIoError) {
    return vote;
  }
  if (vote.error().code() == StatusCode::kNotFound) {
    Doubt(LogDoubt::kNewData);
    return -1;
  }
  warn_(vote.error().message());
  Doubt(LogDoubt::kDamage);
  const Status removed = RemoveFile(data_part::kCluster.In(directory_) + "/node-state.dat");
  return removed.ok() ? Result<std::int64_t>(-1) : std::unexpected(removed);
}

Result<LastEntry> LogGuard::FindEnd(const RecordingLog& terms, std::int64_t wall_ns) {
  const auto snapshots = SnapshotsIn(directory_).Positions().value_or(std::vector<std::int64_t>());
  GapSearch gaps{.from = snapshots.empty() ? 0 : snapshots.front() - log_base_};
  const Status closed = CloseRecordings(data_part::kArchive.In(directory_), wall_ns, warn_, &gaps);
  LOCKSTEP_ASSIGN_OR_RETURN(recordings_, closed.ok()
                                             ? ListRecordings(data_part::kArchive.In(directory_))
                                             : std::unexpected(closed));
  if (terms.log_recording() < 0) {
    Doubt(LogDoubt::kNewData);
    return LastEntry{.position = log_base_};
  }
  const auto log = std::ranges::find(recordings_, terms.log_recording(), &RecordingExtent::id);
  if (log == recordings_.end()) {
    return Error(StatusCode::kCorruption,
                 data_part::kArchive.In(directory_) + "/archive.catalog lacks the log");
  }
  const LastEntry end{.term = terms.LastTermUpTo(log->end), .position = log_base_ + log->end};
  if (std::ranges::count(gaps.found, log->id) != 0 || end.position < marker_.committed) {
    warn_(fmt::format("the log has lost its entries after position {}", end.position));
    Doubt(LogDoubt::kDamage);
  }
  if (end.term < terms.last_term() && marker_.doubt == LogDoubt::kNone) {
    return Error(StatusCode::kCorruption, data_part::kCluster.In(directory_) +
                                              "/recording.log has a term after the end of the log");
  }
  std::vector<std::int64_t> unusable = std::move(gaps.found);
  for (const std::int64_t id : FindDamagedSnapshots(directory_, terms.SnapshotRecordings())) {
    warn_(
        fmt::format("{}/archive/{}-0.rec is damaged, so its snapshot is skipped", directory_, id));
    unusable.push_back(id);
  }
  std::erase_if(recordings_, [&](const RecordingExtent& recording) {
    return std::ranges::count(unusable, recording.id) != 0;
  });
  return end;
}

// Aeron cannot start from a snapshot that is newer than its log.
Status LogGuard::Repair(RecordingLog& terms, const LastEntry& end) const {
  Status status = terms.FitTo(end.position - log_base_, recordings_);
  for (const SnapshotStore& snapshots :
       {SnapshotStore(KeptSnapshots::DirectoryIn(directory_), nullptr), SnapshotsIn(directory_)}) {
    for (const std::int64_t position :
         snapshots.Positions().value_or(std::vector<std::int64_t>())) {
      if (status.ok() && position > end.position) {
        status = RemoveFile(snapshots.PathOf(position));
      }
    }
  }
  return status;
}

Status LogGuard::Update(std::int64_t term, std::int64_t committed) {
  const std::scoped_lock lock(mutex_);
  LogMarker next = marker_;
  next.doubt = doubt_.load();
  next.has_log = next.has_log || term >= 0;
  next.term = term;
  next.committed = std::max(next.committed, committed);
  const bool must_sync = next.term != marker_.term || next.doubt != marker_.doubt;
  if (!must_sync && next.committed == marker_.committed) {
    return Status::Ok();
  }
  Status status = must_sync ? SyncTerms() : Status::Ok();
  if (status.ok()) {
    status = WriteLogMarker(directory_, next, must_sync ? MarkerSync::kYes : MarkerSync::kNo);
  }
  if (status.ok()) {
    marker_ = next;
  }
  return status;
}

Status LogGuard::CheckDisk() const {
  for (const std::string& path : RecentlyWrittenFiles(directory_)) {
    LOCKSTEP_RETURN_IF_ERROR(Remember(CheckWriteback(path)));
  }
  return Remember(Status::Ok());
}

Status LogGuard::Remember(const Status& synced) const {
  const std::scoped_lock lock(failure_mutex_);
  failure_ = failure_.ok() ? synced : failure_;
  return failure_;
}

// A file that has since been removed needs no sync.
Status LogGuard::SyncFile(const std::string& path) const {
  const auto file = OpenFile(path, O_RDONLY);
  if (!file) {
    return file.error().code() == StatusCode::kNotFound ? Status::Ok() : file.error();
  }
  return Remember(SyncData(file->get(), path));
}

Status LogGuard::SyncTerms() const {
  for (const char* name : kTermFiles) {
    LOCKSTEP_RETURN_IF_ERROR(SyncFile(directory_ + name));
  }
  for (const char* folder : {"/archive", "/cluster", ""}) {
    LOCKSTEP_RETURN_IF_ERROR(SyncDirectory(directory_ + folder));
  }
  return Status::Ok();
}

Status LogGuard::Sync() const {
  LOCKSTEP_ASSIGN_OR_RETURN(const auto names, ListFiles(data_part::kArchive.In(directory_)));
  for (const std::string& name : names) {
    LOCKSTEP_RETURN_IF_ERROR(name.ends_with(".rec")
                                 ? SyncFile(data_part::kArchive.In(directory_) + "/" + name)
                                 : Status::Ok());
  }
  return SyncTerms();
}

Status LogGuard::ChecksumSnapshots() const {
  // If Aeron is changing the list right now, the next snapshot or restart adds the checksums.
  const auto terms = RecordingLog::Read(directory_);
  return terms ? StoreSnapshotChecksums(directory_, terms->SnapshotRecordings()) : Status::Ok();
}

Status LogGuard::Close() {
  LOCKSTEP_RETURN_IF_ERROR(Sync());
  const std::scoped_lock lock(mutex_);
  marker_.doubt = doubt_.load();
  marker_.is_synced = true;
  return WriteLogMarker(directory_, marker_, MarkerSync::kYes);
}

Result<RecordingExtent> FindLogRecording(const std::string& data_directory) {
  LOCKSTEP_ASSIGN_OR_RETURN(const auto terms, RecordingLog::Read(data_directory));
  LOCKSTEP_ASSIGN_OR_RETURN(const auto recordings,
                            ListRecordings(data_part::kArchive.In(data_directory)));
  const auto log = std::ranges::find(recordings, terms.log_recording(), &RecordingExtent::id);
  if (log == recordings.end()) {
    return Error(StatusCode::kNotFound, data_directory + " has no log");
  }
  return *log;
}

}  // namespace lockstep
