#include "backup/restore.h"

#include <algorithm>
#include <array>
#include <expected>
#include <filesystem>
#include <string>
#include <string_view>
#include <system_error>

#include "backup/backup_manifest.h"
#include "backup/heal_record.h"
#include "backup/release_mark.h"
#include "base/os/posix_file.h"
#include "base/status.h"

namespace lockstep {
namespace {

namespace fs = std::filesystem;

// The parts of a node's state. All of them come from one backup, or none.
constexpr std::array<std::string_view, 6> kParts = {"archive", "cluster",  "snapshots",
                                                    "history", "log-base", "first-rules"};

Status Failed(const fs::path& path, const std::error_code& error) {
  return error ? Status(StatusCode::kIoError, path.string() + ": " + error.message())
               : Status::Ok();
}

std::string IncomingOf(const std::string& data_directory) { return data_directory + "/incoming"; }

bool Has(const BackupManifest& manifest, std::string_view part) {
  return std::ranges::any_of(manifest.files, [part](const BackupFile& file) {
    return file.name.starts_with(part) &&
           (file.name.size() == part.size() || file.name[part.size()] == '/');
  });
}

Status ReplacePart(const std::string& data_directory, const BackupManifest& manifest,
                   std::string_view part) {
  const fs::path from = fs::path(IncomingOf(data_directory)) / part;
  const fs::path to = fs::path(data_directory) / part;
  std::error_code error;
  const bool waits = fs::exists(from, error);
  if (!error && !waits && Has(manifest, part)) {
    return Status::Ok();  // the interrupted attempt has moved it already
  }
  // If old data are to be kept but are not here, the interrupted attempt has moved them already.
  if (!error && manifest.keeps_old && fs::exists(to, error) && !error) {
    fs::rename(to, fs::path(data_directory) / kEvidenceName / part, error);
  } else if (!error) {
    fs::remove_all(to, error);
  }
  if (!error && waits) {
    fs::rename(from, to, error);
  }
  return Failed(to, error);
}

// Makes an empty folder for the data to be replaced, and copies the record of the alarm into it.
Status BeginEvidence(const std::string& data_directory) {
  const fs::path evidence = fs::path(data_directory) / kEvidenceName;
  const fs::path record = fs::path(data_directory) / kHealRecordName;
  std::error_code error;
  fs::remove_all(evidence, error);
  if (!error) {
    fs::create_directories(evidence, error);
  }
  if (!error && fs::exists(record, error)) {
    fs::copy_file(record, evidence / "alarm.json", error);
  }
  return Failed(evidence, error);
}

Status CopyFiles(const fs::path& from, const BackupManifest& manifest, const fs::path& to) {
  std::error_code error;
  for (const BackupFile& file : manifest.files) {
    const fs::path copy = to / file.name;
    fs::create_directories(copy.parent_path(), error);
    if (!error) {
      fs::copy_file(from / file.name, copy, error);
    }
    if (error) {
      return Failed(from / file.name, error);
    }
  }
  return Status::Ok();
}

}  // namespace

Result<std::string> PrepareIncoming(const std::string& data_directory, bool replace) {
  std::error_code error;
  if (fs::exists(data_directory + "/journal", error)) {
    return Error(
        StatusCode::kInvalidArgument,
        data_directory + " is the data directory of an exchange that runs without a cluster");
  }
  // An interrupted attempt may have left old and new parts: finish it first.
  if (const auto finished = FinishTakingIn(data_directory); !finished) {
    return std::unexpected(finished.error());
  }
  const auto is_there = [&](std::string_view part) {
    return fs::exists(fs::path(data_directory) / part, error);
  };
  if (!replace && std::ranges::any_of(kParts, is_there)) {
    return Error(StatusCode::kAlreadyExists,
                 data_directory +
                     " already holds a node's log, snapshots or history; use --replace to " +
                     "put the backup in their place");
  }
  std::string incoming = IncomingOf(data_directory);
  fs::remove_all(incoming, error);
  if (!error) {
    fs::create_directories(incoming, error);
  }
  if (error) {
    return std::unexpected(Failed(incoming, error));
  }
  return incoming;
}

void DropIncoming(const std::string& data_directory) {
  std::error_code error;
  const fs::path incoming = IncomingOf(data_directory);
  if (!fs::exists(incoming / kBackupManifestName, error) && !error) {
    fs::remove_all(incoming, error);
  }
}

Status SetAside(const std::string& data_directory) {
  Status status = BeginEvidence(data_directory);
  const BackupManifest nothing = {.keeps_old = true};
  for (const std::string_view part : kParts) {
    if (status.ok()) {
      status = ReplacePart(data_directory, nothing, part);
    }
  }
  if (status.ok()) {
    status = SyncDirectory(data_directory);
  }
  auto record = status.ok() ? ReadHealRecord(data_directory) : std::unexpected(status);
  if (!record || record->due.empty()) {
    return status;
  }
  record->due.clear();
  return WriteHealRecord(data_directory, *record);
}

Status TakeIn(const std::string& data_directory, BackupManifest manifest, OldData old_data) {
  manifest.keeps_old = old_data == OldData::kKeepAsEvidence;
  Status status = manifest.keeps_old ? BeginEvidence(data_directory) : Status::Ok();
  if (status.ok()) {
    status = WriteBackupManifest(IncomingOf(data_directory), manifest);
  }
  if (!status.ok()) {
    return status;
  }
  const auto finished = FinishTakingIn(data_directory);
  return finished ? Status::Ok() : finished.error();
}

Result<bool> FinishTakingIn(const std::string& data_directory) {
  if (HasReleaseMark(data_directory)) {
    return false;
  }
  const std::string incoming = IncomingOf(data_directory);
  const auto manifest = ReadBackupManifest(incoming);
  if (!manifest) {
    return manifest.error().code() == StatusCode::kNotFound ? Result<bool>(false)
                                                            : std::unexpected(manifest.error());
  }
  for (const std::string_view part : kParts) {
    if (Status status = ReplacePart(data_directory, *manifest, part); !status.ok()) {
      return std::unexpected(status);
    }
  }
  Status status = SyncDirectory(data_directory);
  if (status.ok()) {
    status = NoteHealed(data_directory);
  }
  if (status.ok()) {
    status = RemoveFile(incoming + "/" + kBackupManifestName);
  }
  if (status.ok()) {
    // If a loss of power restored the manifest, the next start would repeat the replacement and
    // remove what the node has written since.
    status = SyncDirectory(incoming);
  }
  std::error_code error;
  fs::remove_all(incoming, error);
  if (status.ok()) {
    status = Failed(incoming, error);
  }
  return status.ok() ? Result<bool>(true) : std::unexpected(status);
}

Status TakeInCopy(const std::string& directory, const BackupManifest& manifest,
                  const std::string& data_directory, bool replace) {
  const auto incoming = PrepareIncoming(data_directory, replace);
  if (!incoming) {
    return incoming.error();
  }
  Status status = CopyFiles(directory, manifest, *incoming);
  if (status.ok()) {
    status = CheckBackupFiles(*incoming, manifest);
  }
  if (status.ok()) {
    status = TakeIn(data_directory, manifest);
  }
  if (!status.ok()) {
    DropIncoming(data_directory);
  }
  return status;
}

}  // namespace lockstep
