// Stops release 7efe502 from opening a node's data once that release can no longer follow its log.
//
// That release does not check rules numbers. But it reads DATA/incoming/backup.json at startup, to
// finish an interrupted reseed, and exits if the manifest names a file outside the folder. Its
// error message quotes that file name. The mark is such a manifest, and the file name is a message
// for the operator. The functions in restore.h recognize the mark and ignore it.
//
// Threads: one per directory.
#pragma once

#include <string>

#include "base/status.h"

namespace lockstep {

// Does nothing if a manifest already exists. Errors: kIoError.
[[nodiscard]] Status WriteReleaseMark(const std::string& data_directory);

[[nodiscard]] bool HasReleaseMark(const std::string& data_directory);

}  // namespace lockstep
