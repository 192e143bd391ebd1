#include "services/feeder/wide_decimal.h"

#include <algorithm>
#include <cstddef>
#include <cstdlib>

#include "base/ascii.h"
#include "base/limits.h"
#include "base/power_of_ten.h"
#include "base/strings.h"
#include "protocol/decimal.h"

namespace lockstep {
namespace {

constexpr int kSignificantDigits = 18;
constexpr std::int64_t kDigitsEnd = PowerOfTen(kSignificantDigits);
constexpr int kMaxMagnitude = 60;
// Keeps the exponent of any text far from overflow.
constexpr std::size_t kMaxNumberChars = 400;

}  // namespace

WideDecimal::WideDecimal(Int128 digits, int exponent) {
  if (digits == 0) {
    return;
  }
  for (; digits >= kDigitsEnd; digits /= 10) {
    ++exponent;
  }
  for (; digits < kDigitsEnd / 10; digits *= 10) {
    --exponent;
  }
  exponent_ = exponent;
  digits_ = static_cast<std::int64_t>(digits);
}

std::optional<WideDecimal> WideDecimal::Parse(std::string_view text) {
  std::int16_t written_exponent = 0;
  if (const std::size_t at = text.find_first_of("eE"); at != std::string_view::npos) {
    const std::string_view tail = text.substr(at + 1);
    const bool has_plus = tail.starts_with('+') && !tail.starts_with("+-");
    if (!ParseExact(tail.substr(has_plus ? 1 : 0), written_exponent)) {
      return std::nullopt;
    }
    text = text.substr(0, at);
  }
  if (text.empty() || text == "." || text.size() > kMaxNumberChars) {
    return std::nullopt;
  }
  std::int64_t digits = 0;
  int exponent = written_exponent;
  bool is_fraction = false;
  for (const char c : text) {
    if (c == '.' && !is_fraction) {
      is_fraction = true;
    } else if (!IsDigit(c)) {
      return std::nullopt;
    } else if (digits < kDigitsEnd / 10) {
      digits = digits * 10 + (c - '0');
      exponent -= is_fraction ? 1 : 0;
    } else {
      exponent += is_fraction ? 0 : 1;
    }
  }
  const WideDecimal number(digits, exponent);
  if (!number.IsZero() && std::abs(number.exponent_ + kSignificantDigits - 1) > kMaxMagnitude) {
    return std::nullopt;
  }
  return number;
}

WideDecimal WideDecimal::Times(WideDecimal factor) const {
  return {Int128{digits_} * factor.digits_, exponent_ + factor.exponent_};
}

WideDecimal WideDecimal::DividedBy(WideDecimal divisor) const {
  return {Int128{digits_} * kDigitsEnd / divisor.digits_,
          exponent_ - divisor.exponent_ - kSignificantDigits};
}

WideDecimal WideDecimal::MeanWith(WideDecimal other) const {
  const WideDecimal low = std::min(*this, other);
  const WideDecimal high = std::max(*this, other);
  const int shift = high.exponent_ - low.exponent_;
  // Half of a number is five tenths of it.
  if (shift > kSignificantDigits) {
    return {Int128{high.digits_} * 5, high.exponent_ - 1};
  }
  return {(Int128{high.digits_} * PowerOfTen(shift) + low.digits_) * 5, low.exponent_ - 1};
}

std::optional<std::int64_t> WideDecimal::ToAmount() const {
  const int shift = exponent_ + kTextDecimals;
  if (shift < -kSignificantDigits) {
    return 0;
  }
  if (shift < 0) {
    const std::int64_t unit = PowerOfTen(-shift);
    return (digits_ + unit / 2) / unit;
  }
  const Int128 amount = Int128{digits_} * PowerOfTen(std::min(shift, kSignificantDigits));
  return amount <= limits::kMaxAmount ? std::optional(static_cast<std::int64_t>(amount))
                                      : std::nullopt;
}

std::string WideDecimal::Text() const {
  std::string text = std::to_string(digits_);
  if (IsZero()) {
    return text;
  }
  if (exponent_ >= 0) {
    return text.append(static_cast<std::size_t>(exponent_), '0');
  }
  const auto decimals = static_cast<std::size_t>(-exponent_);
  text.insert(0, std::max(decimals + 1, text.size()) - text.size(), '0');
  text.insert(text.size() - decimals, 1, '.');
  text.erase(text.find_last_not_of('0') + 1);
  if (text.ends_with('.')) {
    text.pop_back();
  }
  return text;
}

}  // namespace lockstep
