// Parses numbers in market data files as common tools write them. Every result is exact; an
// ambiguous number is rejected with the reason.
//
// Threads: any.
#pragma once

#include <cstdint>
#include <string>
#include <string_view>

namespace lockstep {

// A table's decimal separator. In a comma-separated table it is a point, except inside quotes. With
// other delimiters it can be a point or a comma.
enum class DecimalSign : std::uint8_t { kPoint, kEither };

// Parses a non-negative decimal integer. Returns false for any other text.
[[nodiscard]] bool ParseInteger(std::string_view text, std::int64_t& value);

// Parses a non-negative decimal such as 236.47, 2.3647E+02 or 12.0 as a multiple of 10^-scale, with
// at most 17 digits. Returns "" on success, or an error phrase such as "is empty" for the caller to
// append to the number.
[[nodiscard]] std::string_view ParseNumber(std::string_view text, int scale, DecimalSign sign,
                                           std::int64_t& value);

// Rewrites an amount of money with any number of digits as a plain decimal, such as 236.47. Rejects a
// figure that a spreadsheet may have rounded by 10^-scale or more, such as 2.10E+06. Reports errors
// like ParseNumber.
[[nodiscard]] std::string_view ParseFigure(std::string_view text, int scale, DecimalSign sign,
                                           std::string& plain);

// Parses a Unix time into nanoseconds. The magnitude gives the unit: seconds, milliseconds,
// microseconds or nanoseconds. A small value is milliseconds since an arbitrary origin. Reports
// errors like ParseNumber.
[[nodiscard]] std::string_view ParseTime(std::string_view text, DecimalSign sign,
                                         std::int64_t& timestamp_ns);

}  // namespace lockstep
