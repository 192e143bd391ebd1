// Reads the names, times and prices of a price file as people and their tools write them.
//
// Errors: kCorruption quotes the field and says what to change.
// Threads: any.
#pragma once

#include <cstdint>
#include <string>
#include <string_view>

#include "base/status.h"
#include "services/feeder/wide_decimal.h"

namespace lockstep {

// Normalises a column name or a symbol: "Close Time (UTC)" and "close_time" become "closetime".
[[nodiscard]] std::string NameKey(std::string_view name);

// Returns nanoseconds. Reads a Unix time whose magnitude gives its unit, or a date that starts with
// the year, with or without a time of day and a time zone.
[[nodiscard]] Result<std::int64_t> ReadTimeField(std::string_view field);

// `decimal_sign` is '.', ',' or 0 if unknown; in that case 1,234 is rejected as ambiguous, and so
// is 1.234 unless commas separate the columns. A capital E after six digits or fewer is rejected:
// spreadsheets write that form, and drop digits when they do.
[[nodiscard]] Result<WideDecimal> ReadPriceField(std::string_view field, char separator,
                                                 char decimal_sign);

}  // namespace lockstep
