// A choice without a branch, for conditions that a processor cannot predict.
#pragma once

#include <type_traits>

namespace lockstep {

// `condition ? one : other`. GCC would often compile that to a branch.
template <class Number>
constexpr Number Select(bool condition, Number one, Number other) {
  using Bits = std::make_unsigned_t<Number>;
  const auto changed = static_cast<Bits>(static_cast<Bits>(one) ^ static_cast<Bits>(other));
  return static_cast<Number>(static_cast<Bits>(other) ^ (changed & (Bits{0} - Bits{condition})));
}

}  // namespace lockstep
