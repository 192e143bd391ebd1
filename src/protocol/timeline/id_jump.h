// Tells whether a gap in a symbol's trade ids is a deliberate jump (docs/recover/timelines.md), or
// trades that the reader has missed.
#pragma once

#include <cstdint>

namespace lockstep {

// Ids jump to a time in microseconds, and two jumps lie over a second apart.
[[nodiscard]] constexpr bool IsIdJump(std::uint64_t from, std::uint64_t to) {
  constexpr std::uint64_t kMinJump = 1'000'000;
  constexpr std::uint64_t kMinTimeUs = 1'000'000'000'000'000;
  return to > kMinTimeUs && to > from + kMinJump;
}

}  // namespace lockstep
