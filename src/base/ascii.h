// Classifies ASCII characters and changes their case, whatever the locale. Characters outside ASCII
// belong to no class and are left unchanged.
//
// Threads: any.
#pragma once

#include <algorithm>
#include <string>
#include <string_view>

namespace lockstep {

[[nodiscard]] constexpr bool IsDigit(char c) { return c >= '0' && c <= '9'; }
[[nodiscard]] constexpr bool IsUpper(char c) { return c >= 'A' && c <= 'Z'; }
[[nodiscard]] constexpr bool IsLower(char c) { return c >= 'a' && c <= 'z'; }
[[nodiscard]] constexpr bool IsAlphanumeric(char c) {
  return IsUpper(c) || IsLower(c) || IsDigit(c);
}

// Returns the value of a hexadecimal digit of either case, or -1.
[[nodiscard]] constexpr int HexDigit(char c) {
  if (c >= 'a' && c <= 'f') {
    return c - 'a' + 10;
  }
  if (c >= 'A' && c <= 'F') {
    return c - 'A' + 10;
  }
  return IsDigit(c) ? c - '0' : -1;
}

[[nodiscard]] constexpr char LowerCase(char c) {
  return IsUpper(c) ? static_cast<char>(c - 'A' + 'a') : c;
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
