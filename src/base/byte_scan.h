// Searches a text for a kind of character, 16 bytes at a time. Threads: any.
#pragma once

#include <array>
#include <bit>
#include <cstddef>
#include <cstdint>
#include <cstring>
#include <string_view>

namespace lockstep {

// `matches` gets a vector of unsigned bytes, and returns comparisons that are joined by & and |.
template <class Matches>
[[nodiscard]] bool HasByte(std::string_view text, const Matches& matches) {
  using Bytes [[gnu::vector_size(16)]] = std::uint8_t;
  if (text.empty()) {
    return false;
  }
  Bytes bytes{};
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
