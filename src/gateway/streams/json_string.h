// Encodes text as a JSON string.
#pragma once

#include <string>
#include <string_view>

namespace lockstep {

// Adds the quotes, and escapes characters where JSON requires it.
[[nodiscard]] std::string JsonString(std::string_view text);

}  // namespace lockstep
