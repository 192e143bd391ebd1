// The default max price, quantity and notional of a new symbol, and how a disabled bound is shown.
//
// exchangeInfo publishes these limits, and clients store them in fixed-point numbers:
// NautilusTrader does not load a symbol with a limit above 9,223,372,036 (64 bits with nine
// decimals).
#pragma once

#include <cstdint>

#include "base/limits.h"
#include "base/power_of_ten.h"

namespace lockstep {

// In units of 10^-scale. Each decimal beyond the eighth divides the bound by ten.
[[nodiscard]] constexpr std::int64_t DefaultUpperBound(int scale) {
  return 9'000'000'000 * PowerOfTen(scale < limits::kMaxScale ? scale : limits::kMaxScale);
}
static_assert(DefaultUpperBound(limits::kMaxPriceScale) <= limits::kMaxAmount);

// Returns the lower bound or step to publish: one unit if it is disabled (0).
[[nodiscard]] constexpr std::int64_t PublishedMin(std::int64_t bound) {
  return bound < 1 ? 1 : bound;
}
// Returns the upper bound to publish: the largest valid value if the bound is disabled (0).
[[nodiscard]] constexpr std::int64_t PublishedMax(std::int64_t bound) {
  return bound == 0 ? limits::kMaxAmount : bound;
}

}  // namespace lockstep
