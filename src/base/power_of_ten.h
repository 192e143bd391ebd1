// Powers of ten as integers.
#pragma once

#include <cstdint>

namespace lockstep {

// Requires 0 <= exponent <= 18, or <= 38 for Int128.
template <class Integer = std::int64_t>
constexpr Integer PowerOfTen(int exponent) {
  Integer power = 1;
  for (; exponent > 0; --exponent) {
    power *= 10;
  }
  return power;
}

}  // namespace lockstep
