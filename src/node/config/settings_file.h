// Reads hand-edited settings files leniently, and suggests corrections for misspelt names.
//
// Threads: any.
#pragma once

#include <toml++/toml.h>

#include <span>
#include <string>
#include <string_view>

#include "base/status.h"

namespace lockstep {

// Parses the TOML in `path`. Accepts the encodings and line endings of ReadTextFile, and the quotes
// and spaces of word processors. Returns the errors of ReadTextFile, or kInvalidArgument with the
// line number.
[[nodiscard]] Result<toml::table> ReadSettings(const std::string& path);

// Replaces “curly” quotes around a value with "straight" ones, and no-break spaces with spaces.
// Leaves comments and text within straight quotes unchanged.
[[nodiscard]] std::string WithPlainQuotes(std::string_view toml);

// Compares two names, ignoring case and treating '-' as '_', as the command line does.
[[nodiscard]] bool IsSameSetting(std::string_view written, std::string_view name);

// Returns "; did you mean 'listen'?" for the most similar name, or "" if none is similar.
[[nodiscard]] std::string NearestSetting(std::string_view written,
                                         std::span<const std::string_view> names);

}  // namespace lockstep
