#include "services/feeder/price_fields.h"

#include <fmt/format.h>

#include <algorithm>
#include <cstddef>

#include "base/ascii.h"
#include "base/os/text_encoding.h"
#include "base/strings.h"
#include "base/tables/numbers.h"
#include "base/tables/row_fields.h"
#include "services/feeder/utc_time.h"

namespace lockstep {
namespace {

constexpr std::size_t kDateChars = 10;    // 2026-05-01
constexpr std::size_t kMinuteChars = 16;  // 2026-05-01T12:00
constexpr std::size_t kGroupDigits = 3;
// A spreadsheet rounds to at most this many digits when it chooses scientific notation.
constexpr std::ptrdiff_t kSpreadsheetDigits = 6;

std::unexpected<Status> BadField(std::string_view column, std::string_view field,
                                 std::string_view why) {
  return Error(StatusCode::kCorruption,
               field.empty() ? fmt::format("the row has no {}", column)
                             : fmt::format("{} '{}' {}", column, PrintableText(field), why));
}

// Adds what RFC 3339 requires and people leave out.
std::string AsRfc3339(std::string_view field) {
  std::string text(Trimmed(field.substr(0, field.size() - (field.ends_with("UTC") ? 3 : 0))));
  if (text.size() < kDateChars) {
    return text;
  }
  std::ranges::replace(text, '/', '-');
  std::ranges::replace(text, ',', '.');
  if (text.size() == kDateChars) {
    text += "T00:00";
  }
  if (text.size() > kDateChars + 2 && text[kDateChars + 2] == ':') {
    text.insert(kDateChars + 1, "0");
  }
  if (text.size() >= kMinuteChars && text[kMinuteChars] != ':') {
    text.insert(kMinuteChars, ":00");
  }
  // PostgreSQL writes the offset as +00, and strftime as +0000.
  if (const std::size_t sign = text.find_first_of("+-", kMinuteChars); sign != std::string::npos) {
    if (text.size() - sign == 3) {
      text += ":00";
    } else if (text.size() - sign == 5) {
      text.insert(sign + 3, ":");
    }
    text.erase(sign - 1, text[sign - 1] == ' ' ? 1 : 0);
  }
  return text;
}

// Whether `whole` is written like 61,000 or 1,234,567.
bool HasThousands(std::string_view whole, char mark) {
  const RowFields groups = SplitAt(whole, mark);
  return groups.size() > 1 && !groups[0].empty() && groups[0].size() <= kGroupDigits &&
         !groups[0].starts_with('0') &&
         std::all_of(groups.begin() + 1, groups.end(), [](std::string_view group) {
           return group.size() == kGroupDigits && std::ranges::all_of(group, IsDigit);
         });
}

}  // namespace

std::string NameKey(std::string_view name) {
  std::string key;
  for (const char c : name.substr(0, name.find_first_of("([", 1))) {
    if (IsAlphanumeric(c) || static_cast<unsigned char>(c) >= 0x80) {
      key.push_back(LowerCase(c));
    }
  }
  return key;
}

Result<std::int64_t> ReadTimeField(std::string_view field) {
  if (field.find_first_of("-/:") != std::string_view::npos || std::ranges::count(field, '.') > 1) {
    if (const auto time_ns = ParseUtcTime(AsRfc3339(field))) {
      return *time_ns;
    }
    return BadField("time", field,
                    "is not a time such as 2026-05-01T12:00:00Z, with the year first");
  }
  // ParseTime reads seconds with up to six decimals, and Kraken writes more.
  const std::size_t point = field.find_first_of(".,");
  const bool is_plain =
      point != std::string_view::npos && std::ranges::all_of(field.substr(point + 1), IsDigit);
  std::int64_t time_ns = 0;
  const std::string_view problem =
      ParseTime(is_plain ? field.substr(0, point + 7) : field, DecimalSign::kEither, time_ns);
  if (!problem.empty()) {
    return BadField("time", field, problem);
  }
  return time_ns;
}

Result<WideDecimal> ReadPriceField(std::string_view field, char separator, char decimal_sign) {
  const std::size_t last = field.find_last_of(".,");
  char sign = decimal_sign;
  if (sign == 0) {
    sign = last == std::string_view::npos ? '.' : field[last];
    if (HasThousands(field, sign) && (sign == ',' || separator != ',')) {
      return BadField("price", field,
                      "may have a thousands separator: add ,decimal=point or ,decimal=comma to the "
                      "source");
    }
  }
  std::string text(field);
  const char mark = sign == '.' ? ',' : '.';
  const std::size_t sign_at = std::min(field.find(sign), field.size());
  if (HasThousands(field.substr(0, sign_at), mark) && !field.substr(sign_at).contains(mark)) {
    std::erase(text, mark);
  }
  const bool has_stray_mark = text.contains(mark);
  std::ranges::replace(text, sign, '.');
  const auto price = WideDecimal::Parse(text);
  if (!price || has_stray_mark) {
    return BadField("price", field,
                    field.starts_with('-') ? "is below 0"
                                           : fmt::format("is not a number such as 236{}47", sign));
  }
  if (field.contains('E') &&
      std::ranges::count_if(field.substr(0, field.find('E')), IsDigit) <= kSpreadsheetDigits) {
    return BadField("price", field,
                    "is in scientific notation, which may have lost digits: show the column as "
                    "plain numbers, and save again");
  }
  if (price->IsZero()) {
    return Error(StatusCode::kCorruption, "the price is 0");
  }
  return *price;
}

}  // namespace lockstep
