// Sets the owner of store files that root creates.
// Threads: any.
#pragma once

#include <string>

#include "base/status.h"

namespace lockstep {

// If this process runs as root, changes the open file's owner to the owner of its directory.
// Without this, a command run as root would leave files that the service cannot open. Errors:
// kIoError.
[[nodiscard]] Status ChownToDirectoryOwner(int fd, const std::string& path);

}  // namespace lockstep
