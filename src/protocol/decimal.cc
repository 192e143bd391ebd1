#include "protocol/decimal.h"

#include <algorithm>
#include <charconv>
#include <cstddef>
#include <cstring>

#include "base/ascii.h"
#include "base/assert.h"
#include "base/limits.h"
#include "protocol/custody.h"

namespace lockstep {
namespace {

constexpr std::size_t kMaxTextLength = 64;

// Appends one digit to a magnitude. Returns false on overflow.
bool Accumulate(std::uint64_t& magnitude, char digit) {
  return !__builtin_mul_overflow(magnitude, std::uint64_t{10}, &magnitude) &&
         !__builtin_add_overflow(magnitude, static_cast<std::uint64_t>(digit - '0'), &magnitude);
}

}  // namespace

std::string_view FormatDecimal(std::int64_t units, int scale, DecimalBuffer& buffer) {
  LOCKSTEP_ASSERT(scale >= 0 && scale <= limits::kMaxPriceScale);
  const auto bits = static_cast<std::uint64_t>(units);
  // The digits go between zeros, and then the point is inserted. That needs no slow division.
  constexpr std::size_t kDecimals = limits::kMaxPriceScale;
  constexpr std::size_t kMaxDigits = 20;
  buffer.fill('0');
  char* const digits = buffer.data() + kDecimals + 1;
  char* const point =
      std::to_chars(digits, digits + kMaxDigits, units < 0 ? ~bits + 1 : bits).ptr - scale;
  std::memmove(point + 1, point, kDecimals);
  *point = '.';
  char* first = std::min(digits, point - 1);
  if (units < 0) {
    *--first = '-';
  }
  return {first, point + 1 + std::max(scale, kTextDecimals)};
}

void AppendDecimal(std::string& out, std::int64_t units, int scale) {
  DecimalBuffer buffer;
  out += FormatDecimal(units, scale, buffer);
}

std::string DecimalText(std::int64_t units, int scale) {
  std::string out;
  AppendDecimal(out, units, scale);
  return out;
}

DecimalError ParseDecimal(std::string_view text, int scale, std::int64_t& units) {
  if (text.size() > kMaxTextLength) {
    return DecimalError::kMalformed;
  }
  const bool negative = text.starts_with('-');
  if (negative) {
    text.remove_prefix(1);
  }
  const std::size_t point = text.find('.');
  const std::string_view whole = text.substr(0, point);
  const std::string_view fraction =
      point == std::string_view::npos ? std::string_view() : text.substr(point + 1);
  if (whole.empty() && fraction.empty()) {
    return DecimalError::kMalformed;
  }
  for (const std::string_view part : {whole, fraction}) {
    for (const char c : part) {
      if (!IsDigit(c)) {
        return DecimalError::kMalformed;
      }
    }
  }
  const auto kept = static_cast<std::size_t>(scale);
  if (fraction.size() > kept && fraction.find_first_not_of('0', kept) != std::string_view::npos) {
    return DecimalError::kTooPrecise;
  }
  std::uint64_t magnitude = 0;
  for (const char c : whole) {
    if (!Accumulate(magnitude, c)) {
      return DecimalError::kOutOfRange;
    }
  }
  for (std::size_t i = 0; i < kept; ++i) {
    if (!Accumulate(magnitude, i < fraction.size() ? fraction[i] : '0')) {
      return DecimalError::kOutOfRange;
    }
  }
  if (magnitude > static_cast<std::uint64_t>(INT64_MAX)) {
    return DecimalError::kOutOfRange;
  }
  units = static_cast<std::int64_t>(magnitude);
  if (negative) {
    units = -units;
  }
  return DecimalError::kNone;
}

DecimalError ParseExactAmount(std::string_view text, int scale, ExactAmount& amount) {
  ExactAmount parsed;
  DecimalError error = ParseDecimal(text, scale, parsed.units);
  if (error == DecimalError::kTooPrecise) {
    const std::size_t dust_at = text.find('.') + 1 + static_cast<std::size_t>(scale);
    error = ParseDecimal(std::string(text.substr(0, dust_at)) + "0", scale, parsed.units);
    std::string_view digits = text.substr(dust_at);
    digits = digits.substr(0, digits.find_last_not_of('0') + 1);
    if (digits.size() > std::size_t{kDustDecimals}) {
      return DecimalError::kTooPrecise;
    }
    for (std::size_t i = 0; i < std::size_t{kDustDecimals}; ++i) {
      parsed.dust = parsed.dust * 10 + (i < digits.size() ? digits[i] - '0' : 0);
    }
  }
  if (error != DecimalError::kMalformed && text.starts_with('-')) {
    return DecimalError::kOutOfRange;
  }
  amount = error == DecimalError::kNone ? parsed : amount;
  return error;
}

std::string ExactAmountText(ExactAmount amount, int scale) {
  if (amount.dust == 0) {
    return DecimalText(amount.units, scale);
  }
  std::string text;
  if (amount.units < 0) {
    text = "-";
    amount = {-(amount.units + 1), kDustPerUnit - amount.dust};
  }
  AppendDecimal(text, amount.units, scale);
  const std::size_t point = text.find('.');
  text.resize(point + 1 + static_cast<std::size_t>(scale));
  text += std::to_string(kDustPerUnit + amount.dust).substr(1);
  text.resize(std::max(text.find_last_not_of('0'), point + kTextDecimals) + 1);
  return text;
}

}  // namespace lockstep
