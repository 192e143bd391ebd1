// Looks at eight bytes of text at once. The first byte is the lowest of the word.
#pragma once

#include <bit>
#include <cstdint>
#include <cstring>

#include "gateway/fix/codec/tags.h"

namespace lockstep::fix {

static_assert(std::endian::native == std::endian::little);

inline constexpr std::uint64_t kEachByte = 0x0101'0101'0101'0101;

inline std::uint64_t LoadWord(const char* text) {
  std::uint64_t word = 0;
  std::memcpy(&word, text, sizeof word);
  return word;
}

// Returns 0 if no byte is a SOH. Otherwise the lowest set bit is in the first SOH.
constexpr std::uint64_t SohBits(std::uint64_t word) {
  word ^= kEachByte * kSoh;
  return (word - kEachByte) & ~word & (kEachByte * 0x80);
}

// Bit i is set if byte i is a SOH.
constexpr std::uint64_t SohMask(std::uint64_t word) {
  constexpr std::uint64_t kLowBits = kEachByte * 0x7f;
  word ^= kEachByte * kSoh;
  const std::uint64_t high_bits = ~(((word & kLowBits) + kLowBits) | word | kLowBits);
  return high_bits * 0x0002'0408'1020'4081 >> 56;
}

}  // namespace lockstep::fix
