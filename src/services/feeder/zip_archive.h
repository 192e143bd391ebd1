// Opens the only file in a ZIP archive, the form in which Binance offers its market data.
//
// Cost: the compressed file is held in memory.
// Threads: any.
#pragma once

#include <string>

#include "base/os/posix_file.h"
#include "base/status.h"

namespace lockstep {

// Returns a file in memory that LineReader can read: the archive's file as gzip, or as it is if it
// is not compressed. Returns a closed descriptor if `path` is not a readable ZIP archive.
// kCorruption: the archive is damaged, holds several files, or needs more than deflate.
[[nodiscard]] Result<FileDescriptor> OpenZippedFile(const std::string& path);

}  // namespace lockstep
