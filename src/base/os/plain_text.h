// Reads small text files that a person has written: settings, keys, certificates.
//
// Threads: any.
#pragma once

#include <cstddef>
#include <string>
#include <string_view>

#include "base/status.h"

namespace lockstep {

// No file of this kind is as large as this; a larger one is a mistake.
inline constexpr std::size_t kMaxTextFileBytes = std::size_t{1} << 20U;

// The whole text in UTF-8, without a byte-order mark and with '\n' as the only line end, whatever
// the editor wrote. Text that is neither UTF-8 nor UTF-16 stays as it is.
//
// Errors: kNotFound: names a file with almost the same name if there is one, because Windows hides
// endings such as ".txt". kIoError. kInvalidArgument: a directory, not a text, or larger than
// kMaxTextFileBytes.
[[nodiscard]] Result<std::string> ReadTextFile(const std::string& path);

// The same for text that does not come from a file. `name` says in the error where the text is
// from.
[[nodiscard]] Result<std::string> PlainText(std::string_view bytes, const std::string& name);

// One line that does not come from a file, for example a password: removes the byte-order mark and
// the line end, and refuses nothing.
[[nodiscard]] std::string PlainLine(std::string_view line);

}  // namespace lockstep
