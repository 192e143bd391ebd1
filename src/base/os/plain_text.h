// Reads small text files that users edit: settings, keys, certificates.
//
// Threads: any.
#pragma once

#include <cstddef>
#include <string>
#include <string_view>

#include "base/status.h"

namespace lockstep {

// Such files are never this large, so a larger one is the wrong file.
inline constexpr std::size_t kMaxTextFileBytes = std::size_t{1} << 20U;

// Returns the text as UTF-8, without a byte-order mark and with '\n' line endings, whatever the
// editor wrote. Text that is neither UTF-8 nor UTF-16 is not converted.
//
// Errors: kNotFound, which suggests a similarly named file if one exists, because Windows hides
// extensions such as ".txt"; kIoError; kInvalidArgument for a directory, a binary file or a file
// larger than kMaxTextFileBytes.
[[nodiscard]] Result<std::string> ReadTextFile(const std::string& path);

// Like ReadTextFile, for text from another source. `name` identifies the source in errors.
[[nodiscard]] Result<std::string> PlainText(std::string_view bytes, const std::string& name);

// Strips the byte-order mark and line ending from a single line, such as a password. Never fails.
[[nodiscard]] std::string PlainLine(std::string_view line);

}  // namespace lockstep
