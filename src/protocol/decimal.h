// Converts between the decimal text that clients see and the internal integers. All such
// conversions go through these functions.
//
// Shape: a number with `scale` decimals (0 to limits::kMaxPriceScale) is an int64 in units of
// 10^-scale. Clients compare text, so it has exactly eight decimals, or `scale` if that is more.
#pragma once

#include <array>
#include <cstdint>
#include <string>
#include <string_view>

namespace lockstep {

inline constexpr int kTextDecimals = 8;

// Appends `units` of 10^-scale: 150 at scale 2 becomes "1.50000000".
void AppendDecimal(std::string& out, std::int64_t units, int scale);
// The same text, as a view into `buffer`.
using DecimalBuffer = std::array<char, 48>;
[[nodiscard]] std::string_view FormatDecimal(std::int64_t units, int scale, DecimalBuffer& buffer);
[[nodiscard]] std::string DecimalText(std::int64_t units, int scale);

enum class DecimalError : std::uint8_t {
  kNone,
  kMalformed,   // not [-]digits[.digits] with at least one digit, or longer than 64 characters
  kTooPrecise,  // a non-zero digit beyond the scale
  kOutOfRange,  // does not fit int64 units
};

// Sets `units` only if it returns kNone. Never rounds. Rejects exponents, "+", spaces and non-ASCII
// digits.
[[nodiscard]] DecimalError ParseDecimal(std::string_view text, int scale, std::int64_t& units);

// An amount with more decimals than its asset: units of 10^-scale, and the dust to add to them.
struct ExactAmount {
  std::int64_t units = 0;
  std::int64_t dust = 0;  // from 0 to below kDustPerUnit

  friend bool operator==(const ExactAmount&, const ExactAmount&) = default;
};

// Like ParseDecimal, with kDustDecimals more decimals. A negative amount is kOutOfRange.
[[nodiscard]] DecimalError ParseExactAmount(std::string_view text, int scale, ExactAmount& amount);
// Like DecimalText, with further decimals only as far as the dust needs them.
[[nodiscard]] std::string ExactAmountText(ExactAmount amount, int scale);

}  // namespace lockstep
