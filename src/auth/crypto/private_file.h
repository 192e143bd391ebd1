// Small files that only their owner may read: they are created with mode 0600.
//
// Threads: one writer per path at a time.
#pragma once

#include <cstddef>
#include <cstdint>
#include <span>
#include <string>
#include <vector>

#include "base/status.h"

namespace lockstep {

// Writes a temporary file, syncs it, renames it to `path` and syncs the directory: after a crash,
// `path` is either the complete old file or the complete new one. kIoError.
[[nodiscard]] Status WritePrivateFile(const std::string& path, std::span<const std::byte> bytes);

// kNotFound; kIoError; kCorruption: the file is larger than `max_bytes`.
[[nodiscard]] Result<std::vector<std::byte>> ReadWholeFile(const std::string& path,
                                                           std::int64_t max_bytes);

// Syncs the directory of `path`, so that created and renamed files survive a crash.
[[nodiscard]] Status SyncParentDirectory(const std::string& path);

}  // namespace lockstep
