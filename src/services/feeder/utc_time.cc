#include "services/feeder/utc_time.h"

#include <chrono>
#include <cstddef>

#include "base/time_units.h"

namespace lockstep {
namespace {

constexpr int kFirstYear = 1970;
constexpr int kLastYear = 2261;  // the last whole year whose nanoseconds fit into an int64
constexpr int kHours = 24;
constexpr int kMinutes = 60;
constexpr int kSeconds = 60;
constexpr std::size_t kDecimals = 9;

// Scans a timestamp from left to right. A missing part makes the whole scan invalid.
class TimeScanner {
 public:
  explicit TimeScanner(std::string_view text) : text_(text) {}

  // Reads a number with exactly `digits` digits, which must be less than `end`.
  int Number(std::size_t digits, int end) {
    int value = 0;
    for (std::size_t i = 0; i < digits; ++i) {
      value = value * 10 + Digit();
    }
    is_valid_ = is_valid_ && value < end;
    return value;
  }
  // Consumes the next character and returns true if it is one of `any_of`.
  bool Skip(std::string_view any_of) {
    if (text_.empty() || !any_of.contains(text_.front())) {
      return false;
    }
    text_.remove_prefix(1);
    return true;
  }
  void Require(std::string_view any_of) { is_valid_ = Skip(any_of) && is_valid_; }
  // Reads the digits after the decimal point, as nanoseconds.
  std::int64_t Fraction() {
    std::int64_t value = Digit();
    std::size_t digits = 1;
    for (; digits < kDecimals && StartsWithDigit(); ++digits) {
      value = value * 10 + Digit();
    }
    for (; digits < kDecimals; ++digits) {
      value *= 10;
    }
    return value;
  }
  [[nodiscard]] bool IsValidEnd() const { return is_valid_ && text_.empty(); }

 private:
  [[nodiscard]] bool StartsWithDigit() const {
    return !text_.empty() && text_.front() >= '0' && text_.front() <= '9';
  }
  int Digit() {
    if (!StartsWithDigit()) {
      is_valid_ = false;
      return 0;
    }
    const int digit = text_.front() - '0';
    text_.remove_prefix(1);
    return digit;
  }

  std::string_view text_;
  bool is_valid_ = true;
};

}  // namespace

std::optional<std::int64_t> ParseUtcTime(std::string_view text) {
  TimeScanner scanner(text);
  const std::chrono::year year(scanner.Number(4, kLastYear + 1));
  scanner.Require("-");
  const std::chrono::month month(static_cast<unsigned>(scanner.Number(2, 100)));
  scanner.Require("-");
  const std::chrono::day day(static_cast<unsigned>(scanner.Number(2, 100)));
  scanner.Require("Tt ");
  const int hours = scanner.Number(2, kHours);
  scanner.Require(":");
  const int minutes = scanner.Number(2, kMinutes);
  scanner.Require(":");
  const int seconds = scanner.Number(2, kSeconds);
  const std::int64_t fraction_ns = scanner.Skip(".") ? scanner.Fraction() : 0;
  int offset_minutes = 0;
  if (!scanner.Skip("Zz")) {
    const bool is_behind = scanner.Skip("-");
    if (is_behind || scanner.Skip("+")) {
      const int offset_hours = scanner.Number(2, kHours);
      scanner.Require(":");
      offset_minutes =
          (offset_hours * kMinutes + scanner.Number(2, kMinutes)) * (is_behind ? -1 : 1);
    }
  }
  const std::chrono::year_month_day date(year, month, day);
  if (!scanner.IsValidEnd() || !date.ok() || year < std::chrono::year(kFirstYear)) {
    return std::nullopt;
  }
  const std::int64_t days = std::chrono::sys_days(date).time_since_epoch().count();
  const std::int64_t all_minutes = (days * kHours + hours) * kMinutes + minutes - offset_minutes;
  const std::int64_t time_ns = (all_minutes * kSeconds + seconds) * kNsPerSecond + fraction_ns;
  return time_ns >= 0 ? std::optional(time_ns) : std::nullopt;
}

}  // namespace lockstep
