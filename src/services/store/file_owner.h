// Sets the owner of store files that root creates.
// Threads: any.
#pragma once

#include <string>

#include "base/status.h"

namespace lockstep {

// If this process runs as root, gives the open file to the owner of its directory. Otherwise a
// command run as root would leave files that the service cannot open. Errors: kIoError.
[[nodiscard]] Status ChownToDirectoryOwner(int fd, const std::string& path);

}  // namespace lockstep
