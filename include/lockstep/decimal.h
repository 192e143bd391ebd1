// An exact decimal number, for prices, quantities and amounts.
//
// Shape: units × 10^-scale, with 64-bit units and a scale from 0 to 10. Nothing is ever rounded.
// Text that is not such a number gives an invalid Decimal; the client rejects a request that
// contains one, and names the field.
// Threads: any; this is a value.
#pragma once

#include <compare>
#include <cstdint>
#include <optional>
#include <string>
#include <string_view>

namespace lockstep::sdk {

class Decimal {
 public:
  static constexpr int kMaxScale = 8;  // of an amount or a quantity
  static constexpr int kMaxPriceScale = 10;

  constexpr Decimal() = default;  // 0; in optional fields: not set
  constexpr Decimal(std::int64_t units, int scale)
      : units_(units), scale_(scale >= 0 && scale <= kMaxPriceScale ? scale : kInvalid) {}
  // [-]digits[.digits], for example "50000.10". Implicit, so that orders are easy to write.
  Decimal(std::string_view text);
  Decimal(const char* text) : Decimal(std::string_view(text)) {}
  Decimal(const std::string& text) : Decimal(std::string_view(text)) {}

  [[nodiscard]] constexpr bool valid() const { return scale_ != kInvalid; }
  [[nodiscard]] constexpr std::int64_t units() const { return units_; }
  [[nodiscard]] constexpr int scale() const { return scale_; }
  [[nodiscard]] constexpr bool IsZero() const { return units_ == 0; }

  // The value in units of 10^-scale. Returns nullopt if the value has more decimals, overflows 64
  // bits, or is invalid.
  [[nodiscard]] std::optional<std::int64_t> UnitsAt(int scale) const;
  // Formats `scale()` decimals, or returns "invalid".
  [[nodiscard]] std::string ToString() const;

  // Compares values: 1.5 equals 1.50. An invalid number is less than all others.
  friend std::strong_ordering operator<=>(const Decimal& left, const Decimal& right);
  friend bool operator==(const Decimal& left, const Decimal& right) {
    return (left <=> right) == std::strong_ordering::equal;
  }

 private:
  static constexpr int kInvalid = -1;

  std::int64_t units_ = 0;
  int scale_ = 0;
};

}  // namespace lockstep::sdk
