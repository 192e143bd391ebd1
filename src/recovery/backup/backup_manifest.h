// The list of the files in a backup: docs/reference/formats/backup.md.
//
// The manifest is written last: a directory without it is not a backup.
// Threads: any; only one writer per directory.
#pragma once

#include <cstdint>
#include <string>
#include <string_view>
#include <vector>

#include "base/status.h"

namespace lockstep {

inline constexpr const char* kBackupManifestName = "backup.json";

struct BackupFile {
  std::string name;  // relative to the backup's directory, with '/'
  std::int64_t bytes = 0;
  std::uint32_t crc32c = 0;

  friend bool operator==(const BackupFile&, const BackupFile&) = default;
};

struct BackupManifest {
  std::int64_t position = 0;    // the backup covers the log up to this position
  std::int64_t created_ns = 0;  // wall clock
  std::string origin{};         // human-readable description of the source
  // Used during a restore: if true, the replaced data is moved to DATA/evidence, not deleted.
  bool keeps_old = false;
  std::vector<BackupFile> files{};

  [[nodiscard]] std::int64_t TotalBytes() const;
};

[[nodiscard]] std::string ToJson(const BackupManifest& manifest);
// kCorruption: the text is not a manifest, or a path escapes the backup directory.
[[nodiscard]] Result<BackupManifest> ParseBackupManifest(std::string_view json);

// Lists all files below `directory`, sorted by name, and computes their checksums. kIoError.
[[nodiscard]] Result<std::vector<BackupFile>> ListBackupFiles(const std::string& directory);

// Rereads and verifies every file. kCorruption names a file that is missing or has changed.
[[nodiscard]] Status CheckBackupFiles(const std::string& directory, const BackupManifest& manifest);

// kNotFound: there is no manifest, so the directory is not a backup, or an unfinished one.
[[nodiscard]] Result<BackupManifest> ReadBackupManifest(const std::string& directory);
// Syncs the files that the manifest names, then writes the manifest atomically and syncs it too.
[[nodiscard]] Status WriteBackupManifest(const std::string& directory,
                                         const BackupManifest& manifest);

// Syncs everything that was written to the file system of this directory.
[[nodiscard]] Status SyncFileSystem(const std::string& directory);

}  // namespace lockstep
