// A non-negative decimal number with 18 significant digits, from 1e-60 to 1e60.
//
// Venues quote more decimals than the index keeps, and a multiplier can make them count, so a price
// stays a WideDecimal until it is posted. Digits beyond the 18th are dropped.
// Threads: any.
#pragma once

#include <compare>
#include <cstdint>
#include <optional>
#include <string>
#include <string_view>

#include "base/int128.h"

namespace lockstep {

class WideDecimal {
 public:
  // Zero.
  WideDecimal() = default;

  // Reads 61000.15, .5 or 1.2e-05. Returns nullopt for any other text, or a number out of range.
  [[nodiscard]] static std::optional<WideDecimal> Parse(std::string_view text);

  [[nodiscard]] bool IsZero() const { return digits_ == 0; }
  [[nodiscard]] WideDecimal Times(WideDecimal factor) const;
  // `divisor` must not be zero.
  [[nodiscard]] WideDecimal DividedBy(WideDecimal divisor) const;
  [[nodiscard]] WideDecimal MeanWith(WideDecimal other) const;

  // Rounds half up to units of 1e-8. Returns nullopt above limits::kMaxAmount.
  [[nodiscard]] std::optional<std::int64_t> ToAmount() const;
  // Without an exponent or trailing zeros: "0.000012".
  [[nodiscard]] std::string Text() const;

  friend std::strong_ordering operator<=>(const WideDecimal&, const WideDecimal&) = default;

 private:
  WideDecimal(Int128 digits, int exponent);

  // The value is digits_ × 10^exponent_. Every number but zero has exactly 18 digits, so the order
  // of the members is the order of the values.
  int exponent_ = INT32_MIN / 4;
  std::int64_t digits_ = 0;
};

}  // namespace lockstep
