// An ObjectStore with one file for each object. A crash may leave files whose names end in ".tmp".
#pragma once

#include <memory>
#include <string>

#include "recovery/backup/store/object_store.h"

namespace lockstep {

// The first write creates the directory.
[[nodiscard]] std::unique_ptr<ObjectStore> OpenDirectoryStore(const std::string& directory);

}  // namespace lockstep
