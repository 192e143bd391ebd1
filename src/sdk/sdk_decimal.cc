#include <algorithm>
#include <compare>
#include <cstddef>
#include <cstdint>
#include <optional>
#include <string>
#include <string_view>

#include "base/int128.h"
#include "base/limits.h"
#include "base/power_of_ten.h"
#include "lockstep/decimal.h"
#include "protocol/decimal.h"

namespace lockstep::sdk {
namespace {

static_assert(Decimal::kMaxScale == limits::kMaxScale);
static_assert(Decimal::kMaxPriceScale == limits::kMaxPriceScale);

}  // namespace

Decimal::Decimal(std::string_view text) {
  const std::size_t point = text.find('.');
  const std::size_t decimals = point == std::string_view::npos ? 0 : text.size() - point - 1;
  // Zeros beyond the eighth decimal would only take range away.
  int scale = static_cast<int>(std::min<std::size_t>(decimals, kTextDecimals));
  DecimalError error = ParseDecimal(text, scale, units_);
  while (error == DecimalError::kTooPrecise && scale < kMaxPriceScale) {
    error = ParseDecimal(text, ++scale, units_);
  }
  scale_ = error == DecimalError::kNone ? scale : kInvalid;
}

std::optional<std::int64_t> Decimal::UnitsAt(int scale) const {
  if (!valid() || scale < 0 || scale > kMaxPriceScale) {
    return std::nullopt;
  }
  Int128 units = units_;
  if (scale >= scale_) {
    units *= PowerOfTen<Int128>(scale - scale_);
  } else if (units % PowerOfTen<Int128>(scale_ - scale) != 0) {
    return std::nullopt;
  } else {
    units /= PowerOfTen<Int128>(scale_ - scale);
  }
  if (units > INT64_MAX || units < INT64_MIN) {
    return std::nullopt;
  }
  return static_cast<std::int64_t>(units);
}

std::string Decimal::ToString() const {
  if (!valid()) {
    return "invalid";
  }
  std::string text = DecimalText(units_, scale_);
  // The text has at least eight decimals: trim the extra ones.
  text.resize(text.find('.') + static_cast<std::size_t>(scale_ == 0 ? 0 : scale_ + 1));
  return text;
}

std::strong_ordering operator<=>(const Decimal& left, const Decimal& right) {
  if (!left.valid() || !right.valid()) {
    return left.valid() <=> right.valid();
  }
  const Int128 left_units = left.units_ * PowerOfTen<Int128>(Decimal::kMaxPriceScale - left.scale_);
  const Int128 right_units =
      right.units_ * PowerOfTen<Int128>(Decimal::kMaxPriceScale - right.scale_);
  return left_units < right_units   ? std::strong_ordering::less
         : left_units > right_units ? std::strong_ordering::greater
                                    : std::strong_ordering::equal;
}

}  // namespace lockstep::sdk
