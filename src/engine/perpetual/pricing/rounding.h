// Divisions with explicit rounding. The operator / truncates toward zero.
//
// Requires a divisor above 0.
// Cost: a division of 128 bits calls the runtime library. Most amounts fit in 64 bits, and for them
// these functions take one instruction of the processor instead.
#pragma once

#include <cstdint>

#include "base/int128.h"
#include "base/limits.h"

namespace lockstep {

constexpr bool FitsIn64Bits(Int128 number) { return number == static_cast<std::int64_t>(number); }

// Truncates toward zero.
constexpr Int128 Divide(Int128 amount, Int128 divisor) {
  if (FitsIn64Bits(amount) && FitsIn64Bits(divisor)) [[likely]] {
    return static_cast<std::int64_t>(amount) / static_cast<std::int64_t>(divisor);
  }
  return amount / divisor;
}
constexpr Int128 DivideDown(Int128 amount, Int128 divisor) {
  if (FitsIn64Bits(amount) && FitsIn64Bits(divisor)) [[likely]] {
    const auto a = static_cast<std::int64_t>(amount);
    const auto d = static_cast<std::int64_t>(divisor);
    return a / d - (a % d < 0 ? 1 : 0);
  }
  return amount / divisor - (amount % divisor < 0 ? 1 : 0);
}
constexpr Int128 DivideUp(Int128 amount, Int128 divisor) {
  if (FitsIn64Bits(amount) && FitsIn64Bits(divisor)) [[likely]] {
    const auto a = static_cast<std::int64_t>(amount);
    const auto d = static_cast<std::int64_t>(divisor);
    return a / d + (a % d > 0 ? 1 : 0);
  }
  return amount / divisor + (amount % divisor > 0 ? 1 : 0);
}

// amount · part / whole, truncated toward zero. Requires a result that fits.
constexpr std::int64_t ShareOf(std::int64_t amount, std::int64_t part, std::int64_t whole) {
  std::int64_t product = 0;
  if (!__builtin_mul_overflow(amount, part, &product)) [[likely]] {
    return product / whole;
  }
  return static_cast<std::int64_t>(Int128{amount} * part / whole);
}

// Clamps to the range that the exchange can book. Only prices far beyond any order's price take a
// value to this limit.
constexpr std::int64_t ToAmount(Int128 amount) {
  const auto narrow = static_cast<std::int64_t>(amount);
  if (narrow == amount && narrow >= -limits::kMaxAmount && narrow <= limits::kMaxAmount)
      [[likely]] {
    return narrow;
  }
  return amount < 0 ? -limits::kMaxAmount : limits::kMaxAmount;
}

}  // namespace lockstep
