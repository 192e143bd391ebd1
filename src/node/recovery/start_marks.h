// Files that one run leaves for the next, which reveal a rollback that no command has announced.
// Record a loss before renewing its mark, so that a crash in between finds the loss again.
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

// DATA/unsynced names the page cache that holds acknowledged entries of a standalone exchange.
[[nodiscard]] bool HasLostUnsyncedEntries(const std::string& data_directory);
[[nodiscard]] Status MarkAsUnsynced(const std::string& data_directory);
// Syncs the journal and removes the mark, if there is one.
[[nodiscard]] Status MarkAsSynced(const std::string& data_directory);

}  // namespace lockstep
