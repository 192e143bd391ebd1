// Splits one line of a table into fields.
//
// Lifetime: the fields point into the line.
// Threads: any.
#pragma once

#include <string_view>
#include <vector>

namespace lockstep {

using RowFields = std::vector<std::string_view>;

// Replaces `fields`, reusing their memory. Every separator outside quotes ends a field, so empty
// fields stay. Drops the quotes and spaces around each field.
void SplitRow(std::string_view line, char separator, RowFields& fields);

// Like SplitRow, but if spaces separate the columns, a run of spaces is one separator.
[[nodiscard]] RowFields SplitAlignedRow(std::string_view line, char separator);

}  // namespace lockstep
