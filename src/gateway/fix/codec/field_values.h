// Reads and writes FIX's integers and timestamps. protocol/decimal.h reads its decimals.
//
// Threads: any. Nothing allocates.
#pragma once

#include <cstddef>
#include <cstdint>
#include <optional>
#include <string_view>

namespace lockstep::fix {

inline constexpr std::size_t kDateChars = 8;     // YYYYMMDD
inline constexpr std::size_t kSecondChars = 17;  // YYYYMMDD-HH:MM:SS
inline constexpr std::size_t kMilliChars = 21;   // .sss
inline constexpr std::size_t kMicroChars = 24;   // .ssssss

// Reads [-]digits. Returns nothing for other text, or if the value does not fit.
[[nodiscard]] std::optional<std::int64_t> ParseInt(std::string_view text);

// Reads YYYYMMDD-HH:MM:SS with 0, 3, 6 or 9 decimals as nanoseconds since 1970. A time before 1970
// or after 2200 is clamped, so that the difference of two times cannot overflow.
[[nodiscard]] std::optional<std::int64_t> ParseTimestamp(std::string_view text);
[[nodiscard]] bool IsTimestamp(std::string_view text);
// The two halves of a timestamp, and FIX's month-year: YYYYMM, YYYYMMDD or YYYYMMwN.
[[nodiscard]] bool IsDateOnly(std::string_view text);
[[nodiscard]] bool IsTimeOnly(std::string_view text);
[[nodiscard]] bool IsMonthYear(std::string_view text);

// Writes YYYYMMDD-HH:MM:SS, which is kSecondChars bytes.
void WriteSecond(char* out, std::uint64_t seconds_since_1970);

}  // namespace lockstep::fix
