// Prepares Aeron's files in a node's data directory before and after its start. Errors: kIoError.
#pragma once

#include <cstddef>
#include <string>

#include "base/status.h"

namespace lockstep {

// Checks that `needed_bytes` are free. With less, Aeron starts no recording and ends later.
[[nodiscard]] Status CheckSpace(const std::string& directory, std::size_t needed_bytes);

// Removes the files with which Aeron marks a directory as used: a restart would wait until they are
// old. The caller must hold the directory's lock, which proves that the last process has ended.
[[nodiscard]] Status RemoveStaleMarks(const std::string& directory);

// Call this after Aeron's start. Reserves the disk space of the files that Aeron has mapped into
// memory. If the disk were full at a write to such a page, the kernel would end the process before
// it could report the reason.
[[nodiscard]] Status ReserveMappedFiles(const std::string& directory);

}  // namespace lockstep
