// Reads the rows of a table in a text file, as spreadsheets, R, pandas and databases save it.
//
// The file's header gives the order of the columns; without a header, they have the order of the
// format. The separator can be a comma, a semicolon, a tab, '|' or a blank; the first row shows
// which. The reader ignores quotes around fields, blanks beside them, empty rows and columns, a
// title above the table, and a leading column of row numbers.
//
// Errors: kCorruption; the text contains the line, the column, its content, and what was expected.
#pragma once

#include <array>
#include <cstddef>
#include <cstdint>
#include <span>
#include <string>
#include <string_view>
#include <vector>

#include "base/status.h"
#include "traffic/replay/line_reader.h"
#include "traffic/replay/numbers.h"

namespace lockstep {

struct TableColumn {
  std::string_view name;
  // The words that the column may contain, in lower case; none: it contains numbers.
  std::span<const std::string_view> words = {};
  // In a file without a header, rows may end before this column.
  bool may_be_missing = false;
};

class TableReader {
 public:
  // Both outlive the reader. `format` is the name of the format for messages.
  TableReader(LineReader& lines, std::string_view format, std::span<const TableColumn> columns);

  // Reads the next row. Returns false at the end. Fields are valid until the next call.
  [[nodiscard]] Result<bool> Next();
  // The field in the column with this number; empty if the row ends before it.
  [[nodiscard]] std::string_view Field(std::size_t column) const {
    return fields_[places_[column]];
  }

  // These read a field as a number or a time. `scale`: as in ParseNumber.
  [[nodiscard]] Status TakeNumber(std::size_t column, int scale, std::int64_t& value) const;
  [[nodiscard]] Status TakeTime(std::size_t column, std::int64_t& timestamp_ns) const;
  // Finds the field among the column's words, in any letter case.
  [[nodiscard]] Status TakeWord(std::size_t column, std::size_t& word) const;

 private:
  static constexpr std::size_t kMaxFields = 64;

  // A comma that separates columns cannot be a decimal sign, unless the field is in quotes.
  [[nodiscard]] DecimalSign sign() const {
    return separator_ == ',' ? DecimalSign::kPoint : DecimalSign::kEither;
  }
  // Divides a line into fields_. Returns their number; empty fields at the end do not count.
  std::size_t Divide(std::string_view line, char separator);
  // Reads up to the first row and detects the form of the table.
  [[nodiscard]] Status Begin();
  // Learns the places of the columns from a header. Returns false if this is not a header.
  [[nodiscard]] Result<bool> TakeHeader(std::size_t count);
  // The same for columns without names, which pandas numbers as 0, 1, 2… and R as V1, V2, V3….
  [[nodiscard]] bool TakeSequencedHeader(std::size_t count);
  // Handles tables of R's write.table, whose rows begin with a number that the header does not
  // name.
  [[nodiscard]] Status SkipRowNumbers(std::size_t header_fields);
  // Learns the places of the columns from a row. Returns its error; empty: none.
  [[nodiscard]] std::string TakeFirstRow(std::size_t count);
  [[nodiscard]] std::string WhatIsWrong(std::string_view field, std::size_t column) const;
  [[nodiscard]] Status FieldError(std::size_t column, std::string_view why) const;
  [[nodiscard]] std::string Names() const;

  LineReader& lines_;
  const std::string_view format_;
  const std::span<const TableColumn> columns_;
  std::vector<std::size_t> places_;                           // the place of each column in fields_
  std::array<std::string_view, kMaxFields + 1> fields_ = {};  // the last one is always empty
  std::size_t used_ = 0;        // the fields from this one on are empty
  std::size_t max_fields_ = 0;  // the maximum for a row
  char separator_ = ',';
  bool has_begun_ = false;
};

}  // namespace lockstep
