#include "gateway/fix/codec/field_values.h"

#include <algorithm>
#include <charconv>
#include <chrono>
#include <cstddef>
#include <cstdint>
#include <optional>
#include <string_view>
#include <system_error>

#include "base/ascii.h"
#include "base/time_units.h"
#include "gateway/fix/codec/bytes_in_word.h"

namespace lockstep::fix {
namespace {

constexpr std::size_t kNanoChars = 27;
constexpr std::int64_t kDaysUntil2201 = 84'371;

// Eight characters, compared with a pattern in which "0" stands for any digit.
class DigitWord {
 public:
  DigitWord(const char* text, const char* pattern) : word_(LoadWord(text) ^ LoadWord(pattern)) {}

  [[nodiscard]] bool AllBelowTen() const {
    return ((word_ | (word_ + kEachByte * 6)) & (kEachByte * 0xf0)) == 0;
  }
  [[nodiscard]] unsigned PairAt(int index) const {
    return static_cast<std::uint8_t>((word_ * 10 + (word_ >> 8)) >> (8 * index));
  }

 private:
  std::uint64_t word_;
};

DigitWord DateDigits(std::string_view text) { return {text.data(), "00000000"}; }
DigitWord TimeDigits(std::string_view text) { return {text.data() + kDateChars + 1, "00:00:00"}; }

std::chrono::year_month_day DateOf(DigitWord date) {
  return {std::chrono::year(static_cast<int>(date.PairAt(0) * 100 + date.PairAt(2))),
          std::chrono::month(date.PairAt(4)), std::chrono::day(date.PairAt(6))};
}

}  // namespace

std::optional<std::int64_t> ParseInt(std::string_view text) {
  std::int64_t value = 0;
  const auto [end, error] = std::from_chars(text.data(), text.data() + text.size(), value);
  if (error != std::errc() || end != text.data() + text.size()) {
    return std::nullopt;
  }
  return value;
}

bool IsTimestamp(std::string_view text) {
  if (text.size() != kSecondChars) {
    if ((text.size() != kMilliChars && text.size() != kMicroChars && text.size() != kNanoChars) ||
        text[kSecondChars] != '.' ||
        !std::ranges::all_of(text.substr(kSecondChars + 1), [](char c) { return IsDigit(c); })) {
      return false;
    }
  }
  const DigitWord date = DateDigits(text);
  const DigitWord time = TimeDigits(text);
  // Second 60 is a leap second.
  return text[kDateChars] == '-' && text[kDateChars + 3] == ':' && text[kDateChars + 6] == ':' &&
         date.AllBelowTen() && time.AllBelowTen() && DateOf(date).ok() && time.PairAt(0) < 24 &&
         time.PairAt(3) < 60 && time.PairAt(6) <= 60;
}

bool IsDateOnly(std::string_view text) {
  return text.size() == kDateChars && DateDigits(text).AllBelowTen() &&
         DateOf(DateDigits(text)).ok();
}

bool IsTimeOnly(std::string_view text) {
  char stamp[kNanoChars + 1] = "19700101-";
  constexpr std::size_t kStart = kDateChars + 1;
  return IsTimestamp({stamp, kStart + text.copy(stamp + kStart, sizeof(stamp) - kStart)});
}

bool IsMonthYear(std::string_view text) {
  char first_day[] = "YYYYMM01";
  const std::string_view rest = text.substr(text.copy(first_day, kDateChars - 2));
  const bool is_week = rest.size() == 2 && rest >= "w1" && rest <= "w5";
  return IsDateOnly(rest.empty() || is_week ? first_day : text);
}

std::optional<std::int64_t> ParseTimestamp(std::string_view text) {
  if (!IsTimestamp(text)) {
    return std::nullopt;
  }
  std::int64_t fraction_ns = 0;
  for (std::size_t at = kSecondChars + 1; at < kNanoChars; at += 3) {
    fraction_ns *= 1000;
    if (at < text.size()) {
      fraction_ns += (text[at] - '0') * 100 + (text[at + 1] - '0') * 10 + (text[at + 2] - '0');
    }
  }
  const std::int64_t days =
      std::chrono::sys_days(DateOf(DateDigits(text))).time_since_epoch().count();
  const DigitWord time = TimeDigits(text);
  return std::clamp<std::int64_t>(days, 0, kDaysUntil2201) * kNsPerDay +
         time.PairAt(0) * kNsPerHour + time.PairAt(3) * kNsPerMinute +
         time.PairAt(6) * kNsPerSecond + fraction_ns;
}

void WriteSecond(char* out, std::uint64_t seconds_since_1970) {
  const auto put = [&out](std::uint64_t pair) {
    *out++ = static_cast<char>('0' + pair / 10);
    *out++ = static_cast<char>('0' + pair % 10);
  };
  const std::uint64_t hours = seconds_since_1970 / 3600;
  const std::chrono::year_month_day date{std::chrono::sys_days(std::chrono::days(hours / 24))};
  const auto year = static_cast<unsigned>(static_cast<int>(date.year()));
  put(year / 100);
  put(year % 100);
  put(static_cast<unsigned>(date.month()));
  put(static_cast<unsigned>(date.day()));
  *out++ = '-';
  put(hours % 24);
  *out++ = ':';
  put(seconds_since_1970 / 60 % 60);
  *out++ = ':';
  put(seconds_since_1970 % 60);
}

}  // namespace lockstep::fix
