// Restores a backup into a node's data directory, all or nothing.
//
// The files are staged in DATA/incoming, and the manifest is written last. An interruption before
// that point leaves the node's data untouched. After it, the backup replaces the old data, and the
// node's next start (or a rerun of the command) finishes an interrupted replacement.
//
// Files that belong to the node rather than the log are kept: keys, audit log and lock file. A
// restore also completes any heal that was due (heal_record.h). If root restores, the owner of
// the data directory gets the files (base/os/data_owner.h).
// Threads: only the thread that holds the directory's lock.
#pragma once

#include <cstdint>
#include <string>

#include "base/status.h"
#include "recovery/backup/backup_manifest.h"

namespace lockstep {

// Creates an empty DATA/incoming and returns its path. kAlreadyExists: the directory holds a node's
// log and `replace` is false. kInvalidArgument: it belongs to a standalone exchange.
[[nodiscard]] Result<std::string> PrepareIncoming(const std::string& data_directory, bool replace);

// Removes the staged files unless they are complete, in which case FinishRestore must use them.
void DropIncoming(const std::string& data_directory);

// Moves the node's replicated state to DATA/evidence, so that the node next starts as if its disk
// were empty. Clears any heal that is due. Errors: kIoError.
[[nodiscard]] Status SetAside(const std::string& data_directory);

enum class OldData : std::uint8_t { kRemove, kKeepAsEvidence };

// Replaces the old data with the files in `manifest`, which must be staged and verified.
[[nodiscard]] Status InstallBackup(const std::string& data_directory, BackupManifest manifest,
                                   OldData old_data = OldData::kRemove);

// Finishes an interrupted InstallBackup. Returns true if there was one.
[[nodiscard]] Result<bool> FinishRestore(const std::string& data_directory);

// Copies the files that the manifest names, and verifies the copies.
[[nodiscard]] Status CopyBackup(const std::string& from, const BackupManifest& manifest,
                                const std::string& to);

// Stages, verifies and installs a copy of the backup in `directory`.
[[nodiscard]] Status RestoreFromCopy(const std::string& directory, const BackupManifest& manifest,
                                     const std::string& data_directory, bool replace);

}  // namespace lockstep
