// Case-insensitive handling of ASCII letters. Other characters are left unchanged.
//
// Threads: any.
#pragma once

#include <algorithm>
#include <string>
#include <string_view>

namespace lockstep {

[[nodiscard]] constexpr char LowerCase(char c) {
  return c >= 'A' && c <= 'Z' ? static_cast<char>(c - 'A' + 'a') : c;
}

[[nodiscard]] inline std::string LowerCase(std::string_view text) {
  std::string lower(text);
  for (char& c : lower) {
    c = LowerCase(c);
  }
  return lower;
}

[[nodiscard]] constexpr bool EqualsIgnoringCase(std::string_view one, std::string_view other) {
  return std::ranges::equal(one, other,
                            [](char a, char b) { return LowerCase(a) == LowerCase(b); });
}

}  // namespace lockstep
