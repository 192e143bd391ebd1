// Marker files from which the next start detects a rollback that no operator's command announced.
// Record a loss before renewing its marker, so that a crash in between finds the loss again.
//
// Threads: the one that holds the data directory's lock.
#pragma once

#include <string>

#include "base/status.h"

namespace lockstep {

// DATA/original holds its own inode number and birth time, which no copy of the file keeps.
[[nodiscard]] bool IsCopiedDirectory(const std::string& data_directory);
// Creates a new file each time, so that an older copy is noticed even if it is written in place.
[[nodiscard]] Status MarkAsOriginal(const std::string& data_directory);

// DATA/unsynced exists while a standalone exchange may have acknowledged entries that are not on
// disk. It holds a MountId: if the mount has changed since, those entries may be lost.
[[nodiscard]] bool HasLostUnsyncedEntries(const std::string& data_directory);
[[nodiscard]] Status MarkAsUnsynced(const std::string& data_directory);
// Syncs the journal and removes the mark, if there is one.
[[nodiscard]] Status MarkAsSynced(const std::string& data_directory);

}  // namespace lockstep
