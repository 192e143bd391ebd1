// The engine's mixing functions, for hash tables and for the digest. Their constants are fixed,
// so all replicas agree.
#pragma once

#include <bit>
#include <cstddef>
#include <cstdint>
#include <cstring>
#include <string_view>

#include "base/int128.h"

namespace lockstep {

// The 128-bit product of two 64-bit numbers, folded to 64 bits.
constexpr std::uint64_t FoldedProduct(std::uint64_t a, std::uint64_t b) {
#ifdef __x86_64__
  if !consteval {
    // GCC often passes a 128-bit number through the stack.
    std::uint64_t high = 0;
    asm("mulq %2" : "+a"(a), "=d"(high) : "r"(b) : "cc");
    return a ^ high;
  }
#endif
  const UInt128 product = static_cast<UInt128>(a) * b;
  return static_cast<std::uint64_t>(product) ^ static_cast<std::uint64_t>(product >> 64);
}

// A constant changes each input first, so that an input of zero does not erase the other one.
constexpr std::uint64_t Mix(std::uint64_t a, std::uint64_t b) {
  return FoldedProduct(a ^ 0x9e37'79b9'7f4a'7c15ULL, b ^ 0xd6e8'feb8'6659'fd93ULL);
}

constexpr std::uint64_t Mix(std::uint64_t a, std::uint64_t b, std::uint64_t c) {
  return Mix(Mix(a, b), c);
}

// Mixes the first kBytes of a record, one word at a time.
template <std::size_t kBytes>
std::uint64_t MixWords(std::uint64_t seed, const void* record) {
  static_assert(kBytes % 8 == 0);
  std::uint64_t hash = seed;
  for (std::size_t at = 0; at < kBytes; at += 8) {
    std::uint64_t word = 0;
    std::memcpy(&word, static_cast<const char*>(record) + at, 8);
    hash = Mix(hash, word);
  }
  return hash;
}

// For hash tables of mostly consecutive ids: 64 consecutive ids of one space share a block of a
// HashIndex. Recent ids are used together, so they share cache lines and pages. The position within
// the block is mixed as well, which spreads multiples of a number. The block is mixed twice: after
// a single round, the products with 1, 2, 3… form a lattice, and one space in a hundred would use
// only a few blocks.
inline constexpr std::uint32_t kDenseBlock = 64;
constexpr std::uint32_t DenseHash(std::uint64_t space, std::uint64_t id) {
  const std::uint64_t block = Mix(space, id / kDenseBlock, 0);
  return static_cast<std::uint32_t>(block ^ id % kDenseBlock);
}

// The part of a request's hash that all requests of one client share.
constexpr std::uint64_t RequestPrefix(std::uint64_t seed, std::uint64_t account,
                                      std::uint64_t request_id_high) {
  return Mix(seed ^ account, request_id_high);
}

// Not for the digest. Reads 16 characters at a time; the last 16 overlap the previous ones, which
// saves a copy of variable length. `seed` must look random, like a result of Mix. It is part of
// both factors, so a client cannot choose a text that makes a factor 0.
inline std::uint32_t HashOfText(std::uint64_t seed, std::string_view text) {
  const auto word_at = [&](std::size_t at) {
    std::uint64_t word = 0;
    std::memcpy(&word, text.data() + at, sizeof(word));
    return word;
  };
  const std::size_t size = text.size();
  std::uint64_t hash = std::rotl(seed, 32) + size;
  std::uint64_t last = 0;
  if (size > 16) {
    for (std::size_t at = 0; at + 16 < size; at += 16) {
      hash = FoldedProduct(hash ^ word_at(at), seed ^ word_at(at + 8));
    }
    hash ^= word_at(size - 16);
    last = word_at(size - 8);
  } else if (size >= 8) [[likely]] {
    hash ^= word_at(0);
    last = word_at(size - 8);
  } else {
    for (const char c : text) {
      last = last << 8U | static_cast<unsigned char>(c);
    }
  }
  return static_cast<std::uint32_t>(FoldedProduct(hash, seed ^ last));
}

}  // namespace lockstep
