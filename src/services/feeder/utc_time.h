// Parses RFC 3339 timestamps, such as 2026-05-01T12:00:00.123456Z.
//
// Threads: any.
#pragma once

#include <cstdint>
#include <optional>
#include <string_view>

namespace lockstep {

// Returns nanoseconds since 1970. Accepts a space instead of the T, and up to nine fractional
// digits. Without Z or an offset such as +02:00, the time is UTC.
// Returns nullopt if the text is malformed, the date does not exist, or the year is outside 1970 to
// 2261.
[[nodiscard]] std::optional<std::int64_t> ParseUtcTime(std::string_view text);

}  // namespace lockstep
