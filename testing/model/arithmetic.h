// The arithmetic of docs/reference/matching.md §2 in 128 bits. A product that would overflow
// saturates at kHuge, which is above every limit.
#pragma once

#include <cstdint>

namespace lockstep::model {

__extension__ typedef __int128 Wide;

inline constexpr Wide kHuge = Wide{1} << 126;

// Requires a, b >= 0.
[[nodiscard]] Wide Multiply(Wide a, Wide b);

constexpr Wide Absolute(Wide amount) { return amount < 0 ? -amount : amount; }
// Floor and ceiling division of a signed amount. The divisor must be positive.
constexpr Wide RoundDown(Wide amount, Wide divisor) {
  return (amount >= 0 ? amount : amount - divisor + 1) / divisor;
}
constexpr Wide RoundUp(Wide amount, Wide divisor) { return -RoundDown(-amount, divisor); }
// Requires that the amount fits into 64 bits.
constexpr std::int64_t Narrow(Wide amount) { return static_cast<std::int64_t>(amount); }

// Binary search for the first value above `low` that passes. Assumes that `low` fails and `high`
// passes.
template <class Passes>
std::int64_t BinarySearch(std::int64_t low, std::int64_t high, Passes&& passes) {
  while (low + 1 < high) {
    const std::int64_t middle = (low + high) / 2;
    (passes(middle) ? high : low) = middle;
  }
  return high;
}

// 10^exponent, exponent 0 to 18.
[[nodiscard]] Wide PowerOfTen(int exponent);

// exact(price, quantity) of one symbol: price × quantity × numerator / denominator, in units of the
// quote asset.
class Notional {
 public:
  Notional() = default;
  Notional(int quote_scale, int price_scale, int quantity_scale);

  [[nodiscard]] Wide Floor(Wide price_ticks, Wide quantity_lots) const;
  [[nodiscard]] Wide Ceil(Wide price_ticks, Wide quantity_lots) const;
  // The exact value, as a multiple of 1/denominator units, and such a value in whole units.
  [[nodiscard]] Wide Exact(Wide price_ticks, Wide quantity_lots) const;
  [[nodiscard]] Wide Floor(Wide exact) const { return RoundDown(exact, denominator_); }
  [[nodiscard]] Wide Ceil(Wide exact) const { return RoundUp(exact, denominator_); }
  [[nodiscard]] bool Rounds() const { return denominator_ != 1; }

  // The largest number of lots whose exact notional is at most `budget`. Requires price_ticks > 0.
  [[nodiscard]] Wide MaxLots(Wide budget, Wide price_ticks) const;

 private:
  Wide numerator_ = 1;
  Wide denominator_ = 1;
};

}  // namespace lockstep::model
