// The name with which a user logs in: a short name, or any e-mail address (RFC 5321 and 6531).
#pragma once

#include <optional>
#include <string>
#include <string_view>

namespace lockstep {

[[nodiscard]] bool IsUserName(std::string_view name);

// For a URI, or a list with separators: writes all bytes but letters, digits and ._-+@ as %XX.
[[nodiscard]] std::string PercentEncoded(std::string_view text);
[[nodiscard]] std::optional<std::string> PercentDecoded(std::string_view text);

}  // namespace lockstep
