// Classifies ASCII characters and changes their case, whatever the locale. Characters outside ASCII
// belong to no class and are left unchanged.
//
// Threads: any.
#pragma once

#include <algorithm>
#include <array>
#include <bit>
#include <cstddef>
#include <cstdint>
#include <cstring>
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

// Whether any byte of `text` matches; tests 16 bytes at a time. `matches` gets a vector of unsigned
// bytes, and must join its comparisons with & and |.
template <class Matches>
[[nodiscard]] bool HasByte(std::string_view text, const Matches& matches) {
  using ByteLanes [[gnu::vector_size(16)]] = std::uint8_t;
  if (text.empty()) {
    return false;
  }
  ByteLanes bytes{};
  if (text.size() < sizeof(bytes)) {
    bytes += static_cast<std::uint8_t>(text.front());
    std::memcpy(&bytes, text.data(), text.size());
  } else {
    std::memcpy(&bytes, text.data() + text.size() - sizeof(bytes), sizeof(bytes));
  }
  auto found = matches(bytes);
  for (std::size_t at = 0; at + sizeof(bytes) < text.size(); at += sizeof(bytes)) {
    std::memcpy(&bytes, text.data() + at, sizeof(bytes));
    found |= matches(bytes);
  }
  const auto [low, high] = std::bit_cast<std::array<std::uint64_t, 2>>(found);
  return (low | high) != 0;
}

}  // namespace lockstep
