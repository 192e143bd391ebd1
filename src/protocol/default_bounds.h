// The default max price, quantity and notional of a new symbol.
//
// exchangeInfo publishes these limits, and clients store them in fixed-point numbers:
// NautilusTrader does not load a symbol with a limit above 9,223,372,036 (64 bits with nine
// decimals).
#pragma once

#include <cstdint>

#include "base/limits.h"
#include "base/power_of_ten.h"

namespace lockstep {

// In units of 10^-scale.
[[nodiscard]] constexpr std::int64_t DefaultUpperBound(int scale) {
  return 9'000'000'000 * PowerOfTen(scale);
}
static_assert(DefaultUpperBound(limits::kMaxScale) <= limits::kMaxAmount);

}  // namespace lockstep
