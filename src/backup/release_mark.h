// Keeps programs of release 7efe502 away from a node's data once they could no longer follow its
// log.
//
// Those programs cannot read rules numbers. But each of them reads DATA/incoming/backup.json when it
// starts, to finish an interrupted reseed, and ends if that manifest names a file outside of the
// folder. The message then contains the name. So the mark is such a manifest, and its name is a
// sentence for the operator. The functions of restore.h know the mark and ignore it.
//
// Threads: one for each directory.
#pragma once

#include <string>

#include "base/status.h"

namespace lockstep {

// Does nothing if a manifest is there already. kIoError.
[[nodiscard]] Status WriteReleaseMark(const std::string& data_directory);

[[nodiscard]] bool HasReleaseMark(const std::string& data_directory);

}  // namespace lockstep
