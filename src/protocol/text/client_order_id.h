// The form of a client order id.
//
// Threads: any.
#pragma once

#include <algorithm>
#include <array>
#include <cstddef>
#include <cstring>
#include <string_view>

#include "base/ascii.h"
#include "base/limits.h"

namespace lockstep {

inline constexpr auto kClientIdCharacters = [] {
  std::array<bool, 256> allowed{};
  for (std::size_t code = 0; code < allowed.size(); ++code) {
    const auto c = static_cast<char>(code);
    allowed[code] = IsAlphanumeric(c) || c == '-' || c == '_' || c == '.' || c == ':' || c == '/';
  }
  return allowed;
}();

// Compares whole words, which is cheaper than a call of memcmp for texts this short.
[[nodiscard]] inline bool IsSameClientId(std::string_view one, std::string_view other) {
  if (one.size() != other.size() || one.size() < 8) {
    return one == other;
  }
  for (std::size_t at = one.size(); at > 8; at -= 8) {
    if (std::memcmp(&one[at - 8], &other[at - 8], 8) != 0) {
      return false;
    }
  }
  return std::memcmp(one.data(), other.data(), 8) == 0;
}

// An empty id is well formed.
[[nodiscard]] inline bool IsWellFormedClientId(std::string_view client_id) {
  return client_id.size() <= limits::kMaxClientOrderIdBytes &&
         std::all_of(client_id.begin(), client_id.end(),
                     [](char c) { return kClientIdCharacters[static_cast<unsigned char>(c)]; });
}

}  // namespace lockstep
