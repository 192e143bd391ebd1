#include "base/tables/numbers.h"

#include <algorithm>
#include <cstddef>
#include <string>

#include "base/ascii.h"
#include "base/strings.h"

namespace lockstep {
namespace {

// Numbers of up to 17 digits fit easily into int64.
constexpr int kMaxDigits = 17;
constexpr std::size_t kThousandsDigits = 3;
constexpr std::string_view kNoNumber = "is not a number such as 236.47";
constexpr std::string_view kThousands = "may have thousands separators: write numbers as 1234.50";

bool AreDigits(std::string_view text) { return std::ranges::all_of(text, IsDigit); }

struct NumberParts {
  std::string_view whole;
  std::string_view fraction;
  int exponent = 0;
  bool has_exponent = false;
  bool may_have_lost_digits = false;
};

// Reads an exponent such as "E+12" at the end of a number. Returns false if it is invalid.
bool ParseExponent(std::string_view& text, NumberParts& number, int max_exponent) {
  const std::size_t at = text.find_first_of("eE");
  if (at == std::string_view::npos) {
    return true;
  }
  std::string_view exponent = text.substr(at + 1);
  exponent.remove_prefix(exponent.starts_with('+') ? 1U : 0U);
  if (!ParseExact(exponent, number.exponent) || number.exponent < -max_exponent ||
      number.exponent > max_exponent) {
    return false;
  }
  number.has_exponent = true;
  // Spreadsheets save long numbers with only six digits: 1.43044E+12. Other tools drop only zeros.
  constexpr int kFirstLost = 11;
  number.may_have_lost_digits = text[at] == 'E' && number.exponent >= kFirstLost;
  text = text.substr(0, at);
  return true;
}

// Splits "1234.50" at its decimal separator. Returns the error, or "" on success.
std::string_view Split(std::string_view text, DecimalSign sign, NumberParts& number) {
  const std::size_t at = text.find_first_of(".,");
  number.whole = text.substr(0, at);
  if (at == std::string_view::npos) {
    return {};
  }
  number.fraction = text.substr(at + 1);
  if (number.fraction.find_first_of(".,") != std::string_view::npos) {
    return AreDigits(number.whole) ? kThousands : kNoNumber;
  }
  // In 1.234 and 1,234 the separator may mark thousands.
  const bool may_be_thousands =
      !number.has_exponent && number.fraction.size() == kThousandsDigits && !number.whole.empty() &&
      number.whole.size() <= kThousandsDigits && number.whole != "0";
  return may_be_thousands && (text[at] == ',' || sign == DecimalSign::kEither) ? kThousands
                                                                               : std::string_view();
}

// Returns the error, or "" on success.
std::string_view ReadParts(std::string_view text, DecimalSign sign, int max_exponent,
                           NumberParts& number) {
  if (text.empty()) {
    return "is empty";
  }
  if (text.starts_with('-') && text.size() > 1 && IsDigit(text[1])) {
    return "is below 0";
  }
  if (!ParseExponent(text, number, max_exponent)) {
    return kNoNumber;
  }
  if (const std::string_view problem = Split(text, sign, number); !problem.empty()) {
    return problem;
  }
  if (number.whole.empty() || !AreDigits(number.whole) || !AreDigits(number.fraction)) {
    return kNoNumber;
  }
  if (number.may_have_lost_digits &&
      number.fraction.size() < static_cast<std::size_t>(number.exponent)) {
    return "has lost digits in a spreadsheet: show the column as numbers without decimals there, "
           "and save again";
  }
  return {};
}

// Spreadsheets write an exponent as "E", a sign and two digits. Their scientific format has a fixed
// number of decimals, as has printf's. Their general format drops only zeros from a small number.
bool MayBeRounded(std::string_view text, const NumberParts& number, int scale) {
  constexpr std::size_t kScientificDecimals = 2;
  constexpr int kLargestGeneralExponent = -5;
  const std::size_t at = text.find_first_of("eE");
  if (at == std::string_view::npos || text.size() - at < 4 ||
      static_cast<int>(number.fraction.size()) - number.exponent >= scale) {
    return false;
  }
  return text[at] == 'e' ? number.fraction.size() > 1 && number.fraction.ends_with('0')
                         : number.exponent > kLargestGeneralExponent ||
                               number.fraction.size() == kScientificDecimals;
}

}  // namespace

bool ParseInteger(std::string_view text, std::int64_t& value) {
  return ParseExact(text, value) && value >= 0;
}

std::string_view ParseNumber(std::string_view text, int scale, DecimalSign sign,
                             std::int64_t& value) {
  NumberParts number;
  if (const std::string_view problem = ReadParts(text, sign, kMaxDigits, number);
      !problem.empty()) {
    return problem;
  }
  // Some programs write whole numbers as 12.0 or 12.00. More zeros indicate another unit, such as
  // bitcoin instead of satoshi.
  constexpr std::size_t kZerosOfWhole = 2;
  if (scale == 0 && number.exponent == 0 && number.fraction.size() > kZerosOfWhole) {
    return "is not a whole number";
  }
  while (number.fraction.ends_with('0')) {
    number.fraction.remove_suffix(1);
  }
  std::string digits(number.whole);
  digits.append(number.fraction);
  int zeros = scale + number.exponent - static_cast<int>(number.fraction.size());
  for (; zeros < 0 && digits.size() > 1 && digits.ends_with('0'); ++zeros) {
    digits.pop_back();
  }
  digits.erase(0, std::min(digits.find_first_not_of('0'), digits.size() - 1));
  if (digits == "0") {
    value = 0;
    return {};
  }
  if (zeros < 0) {
    return scale == 0 ? "is not a whole number" : "has too many decimals";
  }
  if (static_cast<int>(digits.size()) + zeros > kMaxDigits) {
    return "has too many digits";
  }
  digits.append(static_cast<std::size_t>(zeros), '0');
  return ParseInteger(digits, value) ? std::string_view() : kNoNumber;
}

std::string_view ParseFigure(std::string_view text, int scale, DecimalSign sign,
                             std::string& plain) {
  constexpr int kMaxExponent = 30;
  NumberParts number;
  // Beside whole units, 1.234 is more likely to have a thousands separator than dust.
  if (const std::string_view problem =
          ReadParts(text, scale == 0 ? DecimalSign::kEither : sign, kMaxExponent, number);
      !problem.empty()) {
    return problem;
  }
  if (MayBeRounded(text, number, scale)) {
    return "may be rounded by a spreadsheet: format the column as text, and enter all the digits";
  }
  const std::string padding(kMaxExponent, '0');
  plain = padding + std::string(number.whole) + std::string(number.fraction) + padding;
  plain.insert(number.whole.size() + static_cast<std::size_t>(kMaxExponent + number.exponent), ".");
  plain.erase(0, std::min(plain.find_first_not_of('0'), plain.find('.') - 1));
  plain.erase(plain.find_last_not_of('0') + 1);
  plain.erase(plain.size() - (plain.ends_with('.') ? 1 : 0));
  return {};
}

std::string_view ParseTime(std::string_view text, DecimalSign sign, std::int64_t& timestamp_ns) {
  constexpr std::int64_t kFirstSeconds = 1'000'000'000;  // the year 2001
  constexpr std::int64_t kEndSeconds = 10 * kFirstSeconds;
  // Larger values would be milliseconds or microseconds after the year 2255, which do not fit into
  // int64 as nanoseconds.
  constexpr std::int64_t kFirstMicroseconds = 9'000'000'000'000;
  constexpr std::int64_t kFirstNanoseconds = 9'000'000'000'000'000;
  std::int64_t value = 0;
  if (!ParseInteger(text, value)) {
    std::string_view problem = ParseNumber(text, 0, sign, value);
    if (!problem.empty()) {
      // Seconds with a fraction.
      const std::string_view as_seconds = ParseNumber(text, 6, sign, value);
      if (!as_seconds.empty()) {
        return as_seconds;
      }
      timestamp_ns = value * 1'000;
      return value / 1'000'000 >= kFirstSeconds ? std::string_view() : problem;
    }
  }
  if (value >= kFirstNanoseconds) {
    timestamp_ns = value;
  } else if (value >= kFirstMicroseconds) {
    timestamp_ns = value * 1'000;
  } else if (value >= kFirstSeconds && value < kEndSeconds) {
    timestamp_ns = value * 1'000'000'000;
  } else {
    timestamp_ns = value * 1'000'000;
  }
  return {};
}

}  // namespace lockstep
