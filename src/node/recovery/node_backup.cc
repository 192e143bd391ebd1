#include "node/recovery/node_backup.h"

#include <fcntl.h>

#include <algorithm>
#include <array>
#include <chrono>
#include <cstddef>
#include <expected>
#include <filesystem>
#include <span>
#include <system_error>
#include <utility>

#include "base/os/data_directory.h"
#include "base/os/posix_file.h"
#include "base/time_units.h"
#include "protocol/text/json_writer.h"
#include "recovery/replay/initial_rules.h"
#include "sequencer/skip/skipped_entries.h"

namespace lockstep {
namespace {

constexpr std::size_t kReadBytes = std::size_t{1} << 20U;
// A downloading client sends its next request within this time. After that, another client may
// start a backup.
constexpr std::int64_t kBusyNs = 2 * kNsPerSecond;
constexpr std::int64_t kAbandonedNs = 600 * kNsPerSecond;
// The log cannot be copied during an election.
constexpr int kTries = 50;
constexpr auto kPause = std::chrono::milliseconds(100);
constexpr std::array kStateNames = {"NONE", "MAKING", "READY", "FAILED"};

}  // namespace

NodeBackup::NodeBackup(const Parts& parts)
    : parts_(parts), directory_(data_part::kOutgoing.In(parts.data_directory)) {}

void NodeBackup::Start() {
  worker_.PostOrRun([this] { [[maybe_unused]] const Status ignored = Clear(); });
}

void NodeBackup::Stop() { worker_.Drain(); }

bool NodeBackup::WasUsedWithin(std::int64_t time_ns) const {
  const std::scoped_lock lock(mutex_);
  return state_ == State::kMaking ||
         (last_request_ns_ != 0 && parts_.clock.MonotonicNs() - last_request_ns_ < time_ns);
}

Status NodeBackup::Begin() {
  {
    const std::scoped_lock lock(mutex_);
    const std::int64_t now_ns = parts_.clock.MonotonicNs();
    if (state_ == State::kMaking) {
      return Status::Ok();
    }
    if (state_ == State::kReady && now_ns - last_request_ns_ < kBusyNs) {
      return {StatusCode::kUnavailable, "another copy of this node is being fetched"};
    }
    state_ = State::kMaking;
    last_request_ns_ = now_ns;
  }
  worker_.PostOrRun([this] { Make(); });
  return Status::Ok();
}

Status NodeBackup::Clear() const {
  std::error_code error;
  std::filesystem::remove_all(directory_, error);
  return error ? Status(StatusCode::kIoError, directory_ + ": " + error.message()) : Status::Ok();
}

void NodeBackup::Make() {
  Result<BackupManifest> made = Error(StatusCode::kUnavailable, "the node is stopping");
  for (int tries = 0; tries < kTries && !made && made.error().code() == StatusCode::kUnavailable;
       ++tries) {
    if (!worker_.Pause(tries > 0 ? kPause : std::chrono::milliseconds(0))) {
      break;
    }
    made = TryToMake();
  }
  if (!made) {
    [[maybe_unused]] const Status ignored = Clear();
  }
  const std::scoped_lock lock(mutex_);
  last_request_ns_ = parts_.clock.MonotonicNs();
  state_ = made ? State::kReady : State::kFailed;
  reason_ = made ? std::string() : made.error().message();
  manifest_ = made ? std::move(*made) : BackupManifest();
}

// Copies history first, because it must not be ahead of the copied log. A snapshot taken meanwhile
// is unusable: starting from it would skip entries that the copied history does not have yet.
Result<BackupManifest> NodeBackup::TryToMake() const {
  Status status = Clear();
  if (status.ok()) {
    status = MakeDirectories(directory_);
  }
  const std::int64_t held = parts_.history.stored_position();
  if (status.ok()) {
    status = parts_.history.CopyTo(data_part::kHistory.In(directory_));
  }
  if (!status.ok()) {
    return std::unexpected(status);
  }
  LOCKSTEP_ASSIGN_OR_RETURN(
      const auto position,
      parts_.sequencer.CopyTo(
          directory_, {.complete_up_to = held, .upper_bound = parts_.history.stored_position()}));
  LOCKSTEP_ASSIGN_OR_RETURN(const auto skipped, SkippedEntries::Read(parts_.data_directory));
  LOCKSTEP_RETURN_IF_ERROR(skipped.Write(directory_));
  if (const std::uint32_t rules = ReadFirstRules(parts_.data_directory); rules != 0) {
    status = WriteFirstRules(directory_, rules);
  }
  LOCKSTEP_ASSIGN_OR_RETURN(auto files,
                            status.ok() ? ListBackupFiles(directory_) : std::unexpected(status));
  return BackupManifest{.position = position,
                        .created_ns = parts_.clock.WallNs(),
                        .origin = parts_.origin,
                        .files = std::move(files)};
}

std::string NodeBackup::Json() const {
  const std::scoped_lock lock(mutex_);
  std::string text;
  JsonWriter json(text);
  json.BeginObject();
  json.Field("state", kStateNames.at(static_cast<std::size_t>(state_)));
  json.Field("reason", reason_);
  json.Field("manifest", state_ == State::kReady ? ToJson(manifest_) : std::string());
  json.EndObject();
  return text;
}

void NodeBackup::Read(std::string file, std::int64_t offset,
                      std::function<void(Result<std::string>)> done) {
  worker_.PostOrRun([this, file = std::move(file), offset, done = std::move(done)] {
    done(ReadNow(file, offset));
  });
}

Result<std::string> NodeBackup::ReadNow(const std::string& name, std::int64_t offset) {
  {
    const std::scoped_lock lock(mutex_);
    // Only files in the manifest can be read.
    if (state_ != State::kReady ||
        std::ranges::find(manifest_.files, name, &BackupFile::name) == manifest_.files.end()) {
      return Error(StatusCode::kNotFound, "there is no copy of this node with a file '" + name +
                                              "': it was removed or never created");
    }
    last_request_ns_ = parts_.clock.MonotonicNs();
  }
  const std::string path = directory_ + "/" + name;
  LOCKSTEP_ASSIGN_OR_RETURN(const auto file, OpenFile(path, O_RDONLY));
  std::string bytes(kReadBytes, '\0');
  LOCKSTEP_ASSIGN_OR_RETURN(
      const auto got, ReadAt(file.get(), path, std::as_writable_bytes(std::span(bytes)), offset));
  bytes.resize(got);
  return bytes;
}

void NodeBackup::End() {
  {
    const std::scoped_lock lock(mutex_);
    if (state_ == State::kMaking) {
      return;
    }
    state_ = State::kNone;
    manifest_ = {};
  }
  worker_.PostOrRun([this] { [[maybe_unused]] const Status ignored = Clear(); });
}

void NodeBackup::RemoveIfAbandoned() {
  bool abandoned = false;
  {
    const std::scoped_lock lock(mutex_);
    abandoned =
        state_ == State::kReady && parts_.clock.MonotonicNs() - last_request_ns_ > kAbandonedNs;
  }
  if (abandoned) {
    End();
  }
}

}  // namespace lockstep
