#include "sequencer/snapshot_store.h"

#include <algorithm>
#include <utility>

#include "base/os/posix_file.h"
#include "base/strings.h"

namespace lockstep {
namespace {

constexpr std::string_view kSuffix = ".snapshot";
constexpr std::string_view kTemporarySuffix = ".snapshot.tmp";
constexpr std::size_t kPositionDigits = 20;

}  // namespace

std::string PositionFileName(std::int64_t position, std::string_view suffix) {
  const std::string digits = std::to_string(position);
  return std::string(kPositionDigits - digits.size(), '0') + digits + std::string(suffix);
}

std::int64_t ParsePositionFileName(std::string_view name, std::string_view suffix) {
  if (name.size() != kPositionDigits + suffix.size() || !name.ends_with(suffix)) {
    return -1;
  }
  return ParseExact<std::int64_t>(name.substr(0, kPositionDigits)).value_or(-1);
}

Status RemovePositionFiles(const std::string& directory, std::string_view suffix) {
  LOCKSTEP_ASSIGN_OR_RETURN(const auto names, ListFiles(directory));
  for (const std::string& name : names) {
    if (ParsePositionFileName(name, suffix) >= 0) {
      LOCKSTEP_RETURN_IF_ERROR(RemoveFile(directory + "/" + name));
    }
  }
  return Status::Ok();
}

SnapshotStore::SnapshotStore(std::string directory, WarningHandler warn)
    : directory_(std::move(directory)), warn_(std::move(warn)) {}

std::string SnapshotStore::PathOf(std::int64_t position) const {
  return directory_ + "/" + PositionFileName(position, kSuffix);
}

std::string SnapshotStore::TemporaryPathOf(std::int64_t position) const {
  return directory_ + "/" + PositionFileName(position, kTemporarySuffix);
}

Status SnapshotStore::Prepare() {
  Status created = MakeDirectories(directory_);
  return created.ok() ? RemovePositionFiles(directory_, kTemporarySuffix) : created;
}

Result<std::vector<std::int64_t>> SnapshotStore::Positions() const {
  LOCKSTEP_ASSIGN_OR_RETURN(const auto names, ListFiles(directory_));
  std::vector<std::int64_t> positions;
  for (const std::string& name : names) {
    const std::int64_t position = ParsePositionFileName(name, kSuffix);
    if (position >= 0) {
      positions.push_back(position);
    }
  }
  std::reverse(positions.begin(), positions.end());
  return positions;
}

Status SnapshotStore::Load(const std::string& path, StateMachine& state,
                           SnapshotMetadata& metadata) const {
  LOCKSTEP_ASSIGN_OR_RETURN(auto reader, SnapshotFileReader::Open(path));
  Status loaded = state.LoadSnapshot(reader);
  if (loaded.ok()) {
    loaded = reader.Finish();
  }
  if (!loaded.ok()) {
    return {loaded.code(), path + ": " + loaded.message()};
  }
  metadata = reader.metadata();
  if (state.Digest() != metadata.digest) {
    return {StatusCode::kCorruption,
            path + ": the digest of the loaded state differs from the snapshot's"};
  }
  return Status::Ok();
}

Status SnapshotStore::VerifyOne(std::int64_t position) const {
  const std::string path = PathOf(position);
  LOCKSTEP_ASSIGN_OR_RETURN(const auto verified, VerifySnapshotFile(path));
  if (verified.position != position) {
    return {StatusCode::kCorruption,
            path + ": the file is for position " + std::to_string(verified.position)};
  }
  return Status::Ok();
}

Result<SnapshotMetadata> SnapshotStore::LoadOne(std::int64_t position, StateMachine& state) const {
  SnapshotMetadata metadata;
  Status outcome = VerifyOne(position);
  if (outcome.ok()) {
    outcome = Load(PathOf(position), state, metadata);
  }
  if (!outcome.ok()) {
    return std::unexpected(outcome);
  }
  return metadata;
}

Result<SnapshotMetadata> SnapshotStore::LoadNewest(StateMachine& state) const {
  LOCKSTEP_ASSIGN_OR_RETURN(const auto positions, Positions());
  Status load_error;  // why a snapshot failed after `state` was changed
  for (const std::int64_t position : positions) {
    const std::string path = PathOf(position);
    SnapshotMetadata metadata;
    Status outcome = VerifyOne(position);
    if (outcome.ok()) {
      outcome = Load(path, state, metadata);
      if (outcome.ok()) {
        return metadata;
      }
      load_error = outcome;
    }
    warn_("snapshot skipped: " + outcome.message());
  }
  if (!load_error.ok()) {
    return std::unexpected(
        Status(load_error.code(), "no snapshot could be loaded: " + load_error.message()));
  }
  return SnapshotMetadata{};
}

Status SnapshotStore::Verify(std::int64_t position) const {
  const auto verified = VerifySnapshotFile(TemporaryPathOf(position));
  return verified ? Status::Ok() : verified.error();
}

Status SnapshotStore::Accept(std::int64_t position) const {
  Status renamed = RenameFile(TemporaryPathOf(position), PathOf(position));
  return renamed.ok() ? SyncDirectory(directory_) : renamed;
}

Result<std::int64_t> SnapshotStore::RemoveOld() const {
  LOCKSTEP_ASSIGN_OR_RETURN(const auto positions, Positions());
  std::size_t good = 0;
  std::int64_t older = 0;
  for (const std::int64_t position : positions) {
    const std::string path = PathOf(position);
    if (good == 2) {
      LOCKSTEP_RETURN_IF_ERROR(RemoveFile(path));
      continue;
    }
    const auto verified = VerifySnapshotFile(path);
    if (!verified) {
      warn_("invalid snapshot ignored: " + verified.error().message());
    } else if (++good == 2) {
      older = position;
    }
  }
  return older;
}

}  // namespace lockstep
