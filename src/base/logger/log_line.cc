#include "base/logger/log_line.h"

#include <algorithm>
#include <bit>
#include <chrono>
#include <utility>

#include "base/os/text_encoding.h"

namespace lockstep {
namespace {

constexpr std::uint32_t kInvalidCharacter = 0xfffd;

// Returns the first character's code point and its length in bytes.
std::pair<std::uint32_t, std::size_t> FirstCharacterOf(std::string_view text) {
  const auto lead = static_cast<unsigned char>(text.front());
  const auto length = static_cast<std::size_t>(std::countl_one(lead));
  if (length == 0) {
    return {lead, 1};
  }
  if (FindInvalidUtf8(text.substr(0, length)) == 0) {
    return {kInvalidCharacter, 1};
  }
  std::uint32_t code = lead & (0x7fU >> length);
  for (const char next : text.substr(1, length - 1)) {
    code = code << 6U | (static_cast<unsigned char>(next) & 0x3fU);
  }
  return {code, length};
}

// Whether a terminal or an editor would act on the character instead of showing it.
bool ControlsDisplay(std::uint32_t code) {
  return code < 0x20 || (code >= 0x7f && code < 0xa0) || (code >= 0x2028 && code <= 0x202e) ||
         (code >= 0x2066 && code <= 0x2069);
}

}  // namespace

LogLine::LogLine(LogFormat format, std::int64_t wall_ns, LogLevel level, std::string_view component,
                 std::initializer_list<std::string_view> message) {
  constexpr std::array<std::string_view, 3> kLevels = {"INFO", "WARN", "ERROR"};
  const bool is_json = format == LogFormat::kJson;
  Append(is_json ? R"({"time":")" : "");
  AppendTime(wall_ns);
  Append(is_json ? R"(","level":")" : " ");
  Append(kLevels[std::to_underlying(level)]);
  Append(is_json ? R"(","component":")" : " ");
  Append(component);
  Append(is_json ? R"(","message":")" : ": ");
  if (!std::ranges::all_of(message, [&](auto part) { return AppendEscaped(part, is_json); })) {
    Append("…");
  }
  Append(is_json ? "\"}\n" : "\n");
}

void LogLine::Append(std::string_view text) {
  size_ += text.copy(bytes_.data() + size_, kMaxBytes - size_);
}

void LogLine::AppendDigits(std::int64_t value, std::size_t digits, int base) {
  constexpr std::string_view kDigits = "0123456789abcdef";
  for (std::size_t index = digits; index-- > 0; value /= base) {
    bytes_[size_ + index] = kDigits[static_cast<std::size_t>(value % base)];
  }
  size_ += digits;
}

void LogLine::AppendTime(std::int64_t wall_ns) {
  const std::chrono::sys_time<std::chrono::nanoseconds> time{std::chrono::nanoseconds(wall_ns)};
  const auto day = std::chrono::floor<std::chrono::days>(time);
  const std::chrono::year_month_day date(day);
  const std::chrono::hh_mm_ss clock(std::chrono::floor<std::chrono::milliseconds>(time - day));
  const auto field = [this](std::int64_t value, std::size_t digits, std::string_view separator) {
    AppendDigits(value, digits);
    Append(separator);
  };
  field(static_cast<int>(date.year()), 4, "-");
  field(static_cast<unsigned>(date.month()), 2, "-");
  field(static_cast<unsigned>(date.day()), 2, "T");
  field(clock.hours().count(), 2, ":");
  field(clock.minutes().count(), 2, ":");
  field(clock.seconds().count(), 2, ".");
  field(clock.subseconds().count(), 3, "Z");
}

bool LogLine::AppendEscaped(std::string_view text, bool is_json) {
  constexpr std::size_t kReserved = 16;  // for one escape, the ellipsis and the line end
  while (!text.empty() && size_ + kReserved <= kMaxBytes) {
    const auto [code, length] = FirstCharacterOf(text);
    if (code == '\n' || code == '\t') {
      Append(code == '\n' ? "\\n" : "\\t");
    } else if (ControlsDisplay(code) || code == kInvalidCharacter) {
      Append("\\u");
      AppendDigits(code, 4, 16);
    } else {
      Append(is_json && (code == '"' || code == '\\') ? "\\" : "");
      Append(text.substr(0, length));
    }
    text.remove_prefix(length);
  }
  return text.empty();
}

}  // namespace lockstep
