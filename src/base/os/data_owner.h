// Keeps a data directory usable by its service after root has written to it.
//
// The owner of the directory is taken to be the service's user. Owners change only if this process
// runs as root, and only for root's files. Symbolic links are never followed, and files with
// several hard links are left alone, so that the service cannot gain a file outside its directory.
// Errors: kIoError.
// Threads: any.
#pragma once

#include <string>

#include "base/status.h"

namespace lockstep {

// Like MakeDirectories, but each new directory gets the owner of its parent.
[[nodiscard]] Status MakeDataDirectory(const std::string& path);

// Gives `path`, and everything below it, to the owner of its parent. `path` may be missing.
[[nodiscard]] Status ChownToParentOwner(const std::string& path);

// Gives everything in `directory`, except lost+found, to the owner of `directory`.
[[nodiscard]] Status ChownTreeToOwner(const std::string& directory);

}  // namespace lockstep
