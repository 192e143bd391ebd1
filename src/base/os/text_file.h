// Small text files that are always replaced as a whole.
//
// Threads: one writer per path at a time.
#pragma once

#include <string>
#include <string_view>

#include "base/status.h"

namespace lockstep {

// Returns after the file is durable. A crash leaves either the old file or the new one. kIoError.
[[nodiscard]] Status ReplaceTextFile(const std::string& path, std::string_view text);

// Reads a file that ReplaceTextFile wrote. kNotFound, kIoError.
[[nodiscard]] Result<std::string> ReadWholeTextFile(const std::string& path);

}  // namespace lockstep
