// Ensures that only one process at a time uses a data directory.
//
// Threads: the thread that starts the process.
#pragma once

#include <cstdint>
#include <string>

#include "base/clock.h"
#include "base/os/posix_file.h"
#include "base/status.h"

namespace lockstep {

// Locks `directory`/lock until the returned descriptor is closed. kAlreadyExists: another process
// still held the lock after `wait_ns`. kIoError.
[[nodiscard]] Result<FileDescriptor> LockDataDirectory(const std::string& directory,
                                                       const Clock& clock, std::int64_t wait_ns);

}  // namespace lockstep
