// The one-time code with which a user sets a password, after an import or a reset.
//
// Shape: 80 random bits, as in "7KQM-X2PD-R4TA-WN6B". The store keeps only the hash.
// Threads: any.
#pragma once

#include <cstddef>
#include <string>
#include <string_view>

namespace lockstep {

inline constexpr std::size_t kPasswordCodeHashDigits = 32;

[[nodiscard]] std::string NewPasswordCode();
// Returns hexadecimal digits. Letter case, spaces and dashes in the code do not matter.
[[nodiscard]] std::string HashOfPasswordCode(std::string_view user, std::string_view code);
// The start of a hash, by which an import recognises its own codes.
[[nodiscard]] inline std::string_view IdOfPasswordCode(std::string_view hash) {
  return hash.substr(0, 8);
}

}  // namespace lockstep
