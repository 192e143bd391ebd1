#include "recovery/backup/restore.h"

#include <algorithm>
#include <expected>
#include <filesystem>
#include <string_view>
#include <system_error>

#include "base/os/data_directory.h"
#include "base/os/data_owner.h"
#include "base/os/posix_file.h"
#include "base/strings.h"
#include "recovery/backup/heal_record.h"
#include "recovery/backup/release_mark.h"

namespace lockstep {
namespace {

namespace fs = std::filesystem;

Status ToStatus(const fs::path& path, const std::error_code& error) {
  return error ? Status(StatusCode::kIoError, path.string() + ": " + error.message())
               : Status::Ok();
}

bool Has(const BackupManifest& manifest, std::string_view part) {
  return std::ranges::any_of(
      manifest.files, [part](const BackupFile& file) { return IsAtOrBelow(file.name, part); });
}

Status ReplacePart(const std::string& data_directory, const BackupManifest& manifest,
                   std::string_view part) {
  const fs::path from = fs::path(data_part::kIncoming.In(data_directory)) / part;
  const fs::path to = fs::path(data_directory) / part;
  std::error_code error;
  const bool is_staged = fs::exists(from, error);
  if (!error && !is_staged && Has(manifest, part)) {
    return Status::Ok();  // the interrupted attempt already moved this part
  }
  // If old data should be kept but is missing, the interrupted attempt already moved it.
  if (!error && manifest.keeps_old && fs::exists(to, error) && !error) {
    fs::rename(to, fs::path(data_directory) / data_part::kEvidence.name / part, error);
  } else if (!error) {
    fs::remove_all(to, error);
  }
  if (!error && is_staged) {
    fs::rename(from, to, error);
  }
  return ToStatus(to, error);
}

// Creates an empty folder for the data that will be replaced, and copies the heal record into it.
Status BeginEvidence(const std::string& data_directory) {
  const fs::path evidence = data_part::kEvidence.In(data_directory);
  const fs::path record = data_part::kHealRecord.In(data_directory);
  std::error_code error;
  fs::remove_all(evidence, error);
  if (!error) {
    fs::create_directories(evidence, error);
  }
  if (!error && fs::exists(record, error)) {
    fs::copy_file(record, evidence / "alarm.json", error);
  }
  return ToStatus(evidence, error);
}

}  // namespace

Result<std::string> PrepareIncoming(const std::string& data_directory, bool replace) {
  std::error_code error;
  if (fs::exists(data_part::kJournal.In(data_directory), error)) {
    return Error(
        StatusCode::kInvalidArgument,
        data_directory + " is the data directory of an exchange that runs without a cluster");
  }
  // An interrupted restore may have left a mix of old and new parts, so finish it first.
  if (const auto finished = FinishRestore(data_directory); !finished) {
    return std::unexpected(finished.error());
  }
  const auto is_present = [&](data_part::Part part) {
    return fs::exists(part.In(data_directory), error);
  };
  if (!replace && std::ranges::any_of(data_part::kReplacedByRestore, is_present)) {
    return Error(StatusCode::kAlreadyExists,
                 data_directory +
                     " already holds a node's log, snapshots or history; use --replace to " +
                     "put the backup in their place");
  }
  std::string incoming = data_part::kIncoming.In(data_directory);
  fs::remove_all(incoming, error);
  if (!error) {
    fs::create_directories(incoming, error);
  }
  if (error) {
    return std::unexpected(ToStatus(incoming, error));
  }
  LOCKSTEP_RETURN_IF_ERROR(ChownToParentOwner(incoming));
  return incoming;
}

void DropIncoming(const std::string& data_directory) {
  std::error_code error;
  const fs::path incoming = data_part::kIncoming.In(data_directory);
  if (!fs::exists(incoming / kBackupManifestName, error) && !error) {
    fs::remove_all(incoming, error);
  }
}

Status SetAside(const std::string& data_directory) {
  Status status = BeginEvidence(data_directory);
  const BackupManifest no_files = {.keeps_old = true};
  for (const data_part::Part part : data_part::kReplacedByRestore) {
    if (status.ok()) {
      status = ReplacePart(data_directory, no_files, part.name);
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

Status InstallBackup(const std::string& data_directory, BackupManifest manifest, OldData old_data) {
  manifest.keeps_old = old_data == OldData::kKeepAsEvidence;
  Status status = manifest.keeps_old ? BeginEvidence(data_directory) : Status::Ok();
  if (status.ok()) {
    // Before the commit point, so that the service can finish an interrupted restore.
    status = ChownTreeToOwner(data_directory);
  }
  if (status.ok()) {
    status = WriteBackupManifest(data_part::kIncoming.In(data_directory), manifest);
  }
  if (!status.ok()) {
    return status;
  }
  const auto finished = FinishRestore(data_directory);
  return finished ? Status::Ok() : finished.error();
}

Result<bool> FinishRestore(const std::string& data_directory) {
  if (HasReleaseMark(data_directory)) {
    return false;
  }
  const std::string incoming = data_part::kIncoming.In(data_directory);
  const auto manifest = ReadBackupManifest(incoming);
  if (!manifest) {
    return manifest.error().code() == StatusCode::kNotFound ? Result<bool>(false)
                                                            : std::unexpected(manifest.error());
  }
  LOCKSTEP_RETURN_IF_ERROR(ChownToParentOwner(incoming));
  for (const data_part::Part part : data_part::kReplacedByRestore) {
    LOCKSTEP_RETURN_IF_ERROR(ReplacePart(data_directory, *manifest, part.name));
  }
  Status status = SyncDirectory(data_directory);
  if (status.ok()) {
    status = RecordHealed(data_directory);
  }
  if (status.ok()) {
    status = ChownToParentOwner(data_part::kHealRecord.In(data_directory));
  }
  if (status.ok()) {
    status = RemoveFile(incoming + "/" + kBackupManifestName);
  }
  if (status.ok()) {
    // If a power failure brought the manifest back, the next start would repeat the restore and
    // delete everything that the node has written since.
    status = SyncDirectory(incoming);
  }
  std::error_code error;
  fs::remove_all(incoming, error);
  if (status.ok()) {
    status = ToStatus(incoming, error);
  }
  return status.ok() ? Result<bool>(true) : std::unexpected(status);
}

Status CopyBackup(const std::string& from, const BackupManifest& manifest, const std::string& to) {
  std::error_code error;
  for (const BackupFile& file : manifest.files) {
    const fs::path copy = fs::path(to) / file.name;
    fs::create_directories(copy.parent_path(), error);
    if (!error) {
      fs::copy_file(fs::path(from) / file.name, copy, error);
    }
    if (error) {
      return ToStatus(fs::path(from) / file.name, error);
    }
  }
  return CheckBackupFiles(to, manifest);
}

Status RestoreFromCopy(const std::string& directory, const BackupManifest& manifest,
                       const std::string& data_directory, bool replace) {
  LOCKSTEP_ASSIGN_OR_RETURN(const auto incoming, PrepareIncoming(data_directory, replace));
  Status status = CopyBackup(directory, manifest, incoming);
  if (status.ok()) {
    status = InstallBackup(data_directory, manifest);
  }
  if (!status.ok()) {
    DropIncoming(data_directory);
  }
  return status;
}

}  // namespace lockstep
