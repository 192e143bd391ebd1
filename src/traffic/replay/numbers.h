// Parses the numbers of recorded days as common programs write them. Every result is exact; a
// number with more than one possible meaning is refused with the reason.
//
// Threads: any.
#pragma once

#include <cstdint>
#include <string_view>

namespace lockstep {

// The decimal sign of a table. If commas separate the columns, the sign is a point, except for
// numbers in quotes. With other separators, both signs are possible.
enum class DecimalSign : std::uint8_t { kPoint, kEither };

// Parses a whole, non-negative decimal number. Returns false for any other text.
[[nodiscard]] bool ParseInteger(std::string_view text, std::int64_t& value);

// Parses a non-negative decimal such as 236.47, 2.3647E+02 or 12.0 as a multiple of 10^-scale, with
// at most 17 digits. Returns the error as the second half of a sentence that begins with the
// number; empty: none.
[[nodiscard]] std::string_view ParseNumber(std::string_view text, int scale, DecimalSign sign,
                                           std::int64_t& value);

// Parses a time since 1970 into nanoseconds. Its size shows whether it is in seconds, milliseconds,
// microseconds or nanoseconds. A small number is in milliseconds since any moment. Returns as
// ParseNumber.
[[nodiscard]] std::string_view ParseTime(std::string_view text, DecimalSign sign,
                                         std::int64_t& timestamp_ns);

}  // namespace lockstep
