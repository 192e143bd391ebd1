// Puts a backup into a node's data directory, either completely or not at all.
//
// DATA/incoming is filled first; its manifest is written last. Until then, an interruption leaves
// the node's data as they were. From then on, the backup replaces the old data, and if that is
// interrupted, the next start of the node (or the same command) finishes it.
//
// Files that belong to the node and not to the log stay: keys, audit log, lock. A healing that was
// due is then complete (heal_record.h).
// Threads: one, which holds the directory's lock.
#pragma once

#include <cstdint>
#include <string>

#include "backup/backup_manifest.h"
#include "base/status.h"

namespace lockstep {

// Makes an empty DATA/incoming and returns its path. kAlreadyExists: the directory holds a node's
// log and `replace` is false; kInvalidArgument: it belongs to an exchange without a cluster.
[[nodiscard]] Result<std::string> PrepareIncoming(const std::string& data_directory, bool replace);

// Removes the downloaded files, unless they are complete: then FinishTakingIn must use them.
void DropIncoming(const std::string& data_directory);

// The folder below the data directory that keeps the old data of a node that had diverged, and
// alarm.json: the status of this node and the other nodes at that time. Only the newest is kept.
inline constexpr const char* kEvidenceName = "evidence";

// Moves all market data of a node to DATA/evidence: it starts next as with an empty disk. No
// healing is due any more. kIoError.
[[nodiscard]] Status SetAside(const std::string& data_directory);

enum class OldData : std::uint8_t { kRemove, kKeepAsEvidence };

// Replaces the old data by the files of `manifest`, which must be in DATA/incoming and checked.
[[nodiscard]] Status TakeIn(const std::string& data_directory, BackupManifest manifest,
                            OldData old_data = OldData::kRemove);

// Finishes an interrupted TakeIn. Returns true if there was one.
[[nodiscard]] Result<bool> FinishTakingIn(const std::string& data_directory);

// Copies the files of the backup in `directory`, checks them, and takes them in.
[[nodiscard]] Status TakeInCopy(const std::string& directory, const BackupManifest& manifest,
                                const std::string& data_directory, bool replace);

}  // namespace lockstep
