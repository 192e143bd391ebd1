// Prepares Aeron's files in a data directory before and after Aeron starts. Errors: kIoError.
#pragma once

#include <cstddef>
#include <string>

#include "base/status.h"

namespace lockstep {

// Checks that `needed_bytes` are free. With less, Aeron starts no recording and fails later.
[[nodiscard]] Status CheckSpace(const std::string& directory, std::size_t needed_bytes);

// Removes Aeron's mark files, because a restart would otherwise wait for them to expire. The caller
// must hold the directory lock, which proves that the previous process has exited.
[[nodiscard]] Status RemoveStaleMarks(const std::string& directory);

// Call this after Aeron has started. Reserves disk space for Aeron's memory-mapped files. Otherwise
// a write to such a page on a full disk would kill the process before it could report the reason.
[[nodiscard]] Status ReserveMappedFiles(const std::string& directory);

}  // namespace lockstep
