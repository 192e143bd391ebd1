// A point names one state of one cluster's log. A witness keeps the last point that it was given
// and sends it back, so that a cluster notices when it has gone back in time
// (docs/recover/timelines.md).
#pragma once

#include <array>
#include <charconv>
#include <cstddef>
#include <cstdint>
#include <optional>
#include <string>
#include <string_view>

namespace lockstep {

inline constexpr std::string_view kPointHeader = "X-Lockstep-Point";
// A connector sends its claimant here if its point came in a response to the running process, and
// not from its store. The connector then cannot have seen a later point.
inline constexpr std::string_view kWatchingHeader = "X-Lockstep-Watching";
inline constexpr std::string_view kTimelineHeader = "X-Lockstep-Timeline";
inline constexpr std::string_view kPassHeader = "X-Lockstep-Pass";  // see auth/key_hold.h
// What a witness sends until it has a point.
inline constexpr std::string_view kNoPoint = "none";

struct LogPoint {
  static constexpr std::size_t kDigits = 16;

  // Reads ToText's result, or kNoPoint.
  [[nodiscard]] static std::optional<LogPoint> Parse(std::string_view text) {
    if (text == kNoPoint) {
      return LogPoint();
    }
    std::array<std::uint64_t, 3> fields{};
    if (text.size() != fields.size() * (kDigits + 1) - 1) {
      return std::nullopt;
    }
    for (std::size_t i = 0; i < fields.size(); ++i) {
      const char* const first = &text[i * (kDigits + 1)];
      std::from_chars(first, first + kDigits, fields[i], 16);
    }
    const LogPoint point{.time_ns = static_cast<std::int64_t>(fields[0]),
                         .position = static_cast<std::int64_t>(fields[1]),
                         .run = fields[2]};
    return point.ToText() == text ? std::optional(point) : std::nullopt;
  }

  // Within one timeline, a later point has the greater text.
  [[nodiscard]] std::string ToText() const {
    std::string text;
    for (const std::uint64_t field :
         {static_cast<std::uint64_t>(time_ns), static_cast<std::uint64_t>(position), run}) {
      for (std::size_t digit = kDigits; digit-- > 0;) {
        text += "0123456789abcdef"[(field >> (4 * digit)) & 15U];
      }
      text += '-';
    }
    text.pop_back();
    return text;
  }

  std::int64_t time_ns = 0;
  std::int64_t position = 0;
  std::uint64_t run = 0;  // 0: no point
};

}  // namespace lockstep
