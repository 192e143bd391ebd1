#include "base/tables/exact_decimals.h"

#include <algorithm>
#include <cstddef>
#include <cstdlib>

#include "base/ascii.h"
#include "base/strings.h"

namespace lockstep {
namespace {

constexpr std::size_t kSpreadsheetDigits = 15;
constexpr int kMaxWrittenExponent = 40;
constexpr char kNotExactNumber[] = "is not a number such as 1234.5";

struct WrittenNumber {
  bool is_negative = false;
  std::string_view whole = {};
  char sign = 0;  // between the two parts; 0: none
  std::string_view fraction = {};
  char exponent_mark = 0;
  int exponent = 0;

  [[nodiscard]] bool MayHaveThousands() const {
    return exponent_mark == 0 && fraction.size() == 3 && !whole.empty() && whole.size() <= 3 &&
           !whole.starts_with('0');
  }
  // Without leading zeros.
  [[nodiscard]] std::string Digits() const {
    std::string digits = std::string(whole).append(fraction);
    return digits.erase(0, digits.find_first_not_of('0'));
  }
};

Result<WrittenNumber> SplitWrittenNumber(std::string_view text) {
  WrittenNumber number{.is_negative = text.starts_with('-')};
  text.remove_prefix(number.is_negative || text.starts_with('+') ? 1U : 0U);
  if (const std::size_t at = text.find_first_of("eE"); at != std::string_view::npos) {
    std::string_view exponent = text.substr(at + 1);
    exponent.remove_prefix(exponent.starts_with('+') ? 1U : 0U);
    if (!ParseExact(exponent, number.exponent) || number.exponent < -kMaxWrittenExponent ||
        number.exponent > kMaxWrittenExponent) {
      return Error(StatusCode::kInvalidArgument, kNotExactNumber);
    }
    number.exponent_mark = text[at];
    text = text.substr(0, at);
  }
  const std::size_t at = text.find_first_of(".,");
  number.whole = text.substr(0, at);
  if (at != std::string_view::npos) {
    number.sign = text[at];
    number.fraction = text.substr(at + 1);
  }
  if (std::ranges::none_of(text, IsDigit)) {
    return Error(StatusCode::kInvalidArgument, kNotExactNumber);
  }
  if (std::ranges::all_of(number.whole, IsDigit) && std::ranges::all_of(number.fraction, IsDigit)) {
    return number;
  }
  // Also a no-break space or a narrow one.
  const bool is_grouped =
      text.find_first_not_of("0123456789.,' \xC2\xA0\xE2\x80\xAF") == std::string_view::npos;
  return Error(StatusCode::kInvalidArgument,
               is_grouped ? "has thousands separators, so a cell format may have rounded it: save "
                            "the column without a number format"
                          : kNotExactNumber);
}

// Programs write a small number exactly, as 1.5e-05. A spreadsheet's 1.50E-05 shows only some digits.
bool ExponentMayHideDigits(const WrittenNumber& number, int scale) {
  const int last_place = number.exponent - static_cast<int>(number.fraction.size());
  const bool is_shortest_form =
      number.exponent <= -3 && (number.exponent_mark == 'e' || number.fraction.empty());
  return number.exponent_mark != 0 && last_place > -scale && !is_shortest_form;
}

bool EndsAtSpreadsheetDigits(const WrittenNumber& number, int scale) {
  const std::string digits = number.Digits();
  const std::size_t last = digits.find_last_not_of('0');
  if (number.fraction.empty()) {
    return digits.size() > kSpreadsheetDigits && last < kSpreadsheetDigits &&
           last + 3 >= kSpreadsheetDigits;
  }
  return digits.size() == kSpreadsheetDigits && last + 1 == kSpreadsheetDigits &&
         static_cast<int>(number.fraction.size()) < scale;
}

std::string PlainDecimalOf(const WrittenNumber& number) {
  std::string digits = number.Digits();
  if (digits.empty()) {
    return "0";
  }
  int decimals = static_cast<int>(number.fraction.size()) - number.exponent;
  for (; decimals > 0 && digits.ends_with('0'); --decimals) {
    digits.pop_back();
  }
  const auto places = static_cast<std::size_t>(std::abs(decimals));
  if (decimals <= 0) {
    digits.append(places, '0');
  } else {
    digits.insert(0, places + 1 - std::min(digits.size(), places + 1), '0');
    digits.insert(digits.size() - places, ".");
  }
  return (number.is_negative ? "-" : "") + digits;
}

}  // namespace

void ExactDecimals::Observe(std::string_view text) {
  const auto number = SplitWrittenNumber(text);
  if (!number) {
    return;
  }
  if (number->sign != 0 && !number->MayHaveThousands()) {
    (number->sign == '.' ? has_points_ : has_commas_) = true;
  }
  const std::size_t last = number->Digits().find_last_not_of('0');
  has_long_number_ = has_long_number_ || (last != std::string::npos && last >= kSpreadsheetDigits);
}

bool ExactDecimals::IsDecimalSign(char sign) const {
  if (sign_) {
    return sign == *sign_;
  }
  return sign == '.' ? !has_commas_ && (has_points_ || separator_ == ',')
                     : has_commas_ && !has_points_;
}

Result<std::string> ExactDecimals::Read(std::string_view text, int scale) const {
  LOCKSTEP_ASSIGN_OR_RETURN(const WrittenNumber number, SplitWrittenNumber(text));
  if (number.sign != 0 && sign_ && number.sign != *sign_) {
    return Error(StatusCode::kInvalidArgument, "does not have the chosen decimal sign");
  }
  if (number.MayHaveThousands() && !IsDecimalSign(number.sign)) {
    return Error(StatusCode::kInvalidArgument,
                 std::string("is ambiguous: the '") + number.sign +
                     "' may mark thousands. Save the column without thousands separators, and "
                     "give --decimal-sign");
  }
  if (!number.Digits().empty() && ExponentMayHideDigits(number, scale)) {
    return Error(StatusCode::kInvalidArgument,
                 "may have lost digits in a spreadsheet: export it again, with all its decimals");
  }
  if (!has_long_number_ && EndsAtSpreadsheetDigits(number, scale)) {
    return Error(StatusCode::kInvalidArgument,
                 "looks rounded to the 15 digits that a spreadsheet keeps. If it is exact, write "
                 "it with one more decimal");
  }
  return PlainDecimalOf(number);
}

}  // namespace lockstep
