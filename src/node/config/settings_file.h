// Reads a file of settings as people write it, and finds the names that they probably meant.
//
// Threads: any.
#pragma once

#include <toml++/toml.h>

#include <span>
#include <string>
#include <string_view>

#include "base/status.h"

namespace lockstep {

// Returns the TOML in `path`. Accepts the encodings and line ends of ReadTextFile, and the quotes
// and blanks of word processors. Errors: those of ReadTextFile; kInvalidArgument: the text names
// the line.
[[nodiscard]] Result<toml::table> ReadSettings(const std::string& path);

// Replaces “these” quotes around a value by "these", and no-break blanks by blanks. Does not change
// text within plain quotes, or comments.
[[nodiscard]] std::string WithPlainQuotes(std::string_view toml);

// Whether both are the same name. Ignores letter case and treats '-' as '_', as the command line
// does.
[[nodiscard]] bool IsSameSetting(std::string_view written, std::string_view name);

// Returns "; did you mean 'listen'?" for the most similar name; empty: none is similar.
[[nodiscard]] std::string NearestSetting(std::string_view written,
                                         std::span<const std::string_view> names);

}  // namespace lockstep
