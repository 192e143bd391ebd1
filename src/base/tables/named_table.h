// Reads a whole table of text whose header names its columns, as spreadsheets and databases save it.
//
// Unlike TableReader, it guesses nothing from the rows, and goes on after a bad one. It takes commas,
// semicolons, tabs and '|', quoted fields over several lines, a title, empty rows, a repeated header,
// and the ruled lines and row counts that database shells print. NULL and \N are empty fields.
// Threads: any.
#pragma once

#include <cstdint>
#include <span>
#include <string>
#include <string_view>
#include <vector>

#include "base/status.h"

namespace lockstep {

// Headings are compared without letter case, spaces and punctuation.
struct NamedColumn {
  std::string_view name;
  // Other accepted headings, separated by spaces. A file with two of them must also have `name`.
  std::string_view aliases = {};
  bool is_required = false;
};

struct NamedTable {
  struct Row {
    std::uint64_t line = 0;
    std::vector<std::string> fields = {};  // one for each NamedColumn
  };
  struct BadRow {
    std::uint64_t line = 0;
    std::string problem = {};
  };

  char separator = ',';
  std::uint64_t header_line = 0;
  std::vector<std::string> headings = {};  // for each NamedColumn, as written; empty: it is absent
  std::vector<std::string> other_headings = {};
  std::vector<Row> rows = {};
  std::vector<BadRow> bad_rows = {};
  bool may_be_cut_off = false;  // no line break follows the last row
};

[[nodiscard]] bool IsSameHeading(std::string_view one, std::string_view other);

// Errors: those of LineReader; kCorruption, with the line: the header is missing or ambiguous, or a
// quote never ends.
[[nodiscard]] Result<NamedTable> ReadNamedTable(const std::string& path,
                                                std::span<const NamedColumn> columns);

}  // namespace lockstep
