#include "base/tables/row_fields.h"

#include <algorithm>
#include <cstddef>

#include "base/strings.h"

namespace lockstep {
namespace {

// Moves the first field of `line` to `fields`. Returns whether a separator followed it.
bool TakeField(std::string_view& line, char separator, RowFields& fields) {
  std::size_t end = 0;
  for (bool is_quoted = false; end < line.size() && (is_quoted || line[end] != separator); ++end) {
    is_quoted ^= line[end] == '"';
  }
  const std::string_view field = Trimmed(line.substr(0, end));
  const bool has_quotes = field.size() > 1 && field.front() == '"' && field.back() == '"';
  fields.push_back(has_quotes ? Trimmed(field.substr(1, field.size() - 2)) : field);
  const bool has_more = end < line.size();
  line.remove_prefix(std::min(end + 1, line.size()));
  return has_more;
}

}  // namespace

void SplitRow(std::string_view line, char separator, RowFields& fields) {
  fields.clear();
  while (TakeField(line, separator, fields)) {
  }
}

RowFields SplitAlignedRow(std::string_view line, char separator) {
  RowFields fields;
  do {
    line = separator == ' ' ? Trimmed(line) : line;
  } while (TakeField(line, separator, fields));
  return fields;
}

}  // namespace lockstep
