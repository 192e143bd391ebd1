// Divisions with explicit rounding. The operator / truncates toward zero.
//
// Requires a divisor above 0.
#pragma once

#include <algorithm>
#include <cstdint>

#include "base/int128.h"
#include "base/limits.h"

namespace lockstep {

constexpr Int128 DivideDown(Int128 amount, Int128 divisor) {
  return amount / divisor - (amount % divisor < 0 ? 1 : 0);
}
constexpr Int128 DivideUp(Int128 amount, Int128 divisor) {
  return amount / divisor + (amount % divisor > 0 ? 1 : 0);
}

// Clamps to the range that the exchange can book. Only prices far beyond any order's price take a
// value to this limit.
constexpr std::int64_t ToAmount(Int128 amount) {
  return static_cast<std::int64_t>(
      std::clamp<Int128>(amount, -limits::kMaxAmount, limits::kMaxAmount));
}

}  // namespace lockstep
