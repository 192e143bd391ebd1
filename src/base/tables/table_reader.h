// Reads the rows of a table in a text file, as spreadsheets, R, pandas and databases save it.
//
// The header gives the column order; without a header, the format's default order applies. The
// separator is detected from the first row: comma, semicolon, tab, '|' or space. The reader ignores
// quotes and spaces around fields, empty rows and columns, a title above the table, and a leading
// column of row numbers.
//
// Errors: kCorruption. The message gives the line, the column, its content and what was expected.
#pragma once

#include <cstddef>
#include <cstdint>
#include <span>
#include <string>
#include <string_view>
#include <vector>

#include "base/status.h"
#include "base/tables/line_reader.h"
#include "base/tables/numbers.h"
#include "base/tables/row_fields.h"

namespace lockstep {

struct TableColumn {
  std::string_view name;
  // The allowed values, in lower case; empty for a numeric column.
  std::span<const std::string_view> words = {};
  // In a file without a header, rows may end before this column.
  bool may_be_missing = false;
};

class TableReader {
 public:
  // `lines` and `columns` must outlive the reader. `format` names the format in error messages.
  TableReader(LineReader& lines, std::string_view format, std::span<const TableColumn> columns);

  // Reads the next row. Returns false at the end. Fields are valid until the next call.
  [[nodiscard]] Result<bool> Next();
  // The current row's field in `column`; empty if the row ends before it.
  [[nodiscard]] std::string_view Field(std::size_t column) const {
    return FieldAt(field_indexes_[column]);
  }

  // These parse a field as a number or a time. For `scale`, see ParseNumber and ParseFigure.
  [[nodiscard]] Status ReadNumber(std::size_t column, int scale, std::int64_t& value) const;
  [[nodiscard]] Status ReadFigure(std::size_t column, int scale, std::string& plain) const;
  [[nodiscard]] Status ReadTime(std::size_t column, std::int64_t& timestamp_ns) const;
  // Sets `word` to the field's index among the column's words, ignoring case.
  [[nodiscard]] Status ReadWord(std::size_t column, std::size_t& word) const;

 private:
  static constexpr std::size_t kMaxFields = 64;  // further fields are ignored

  // A comma that separates columns cannot be a decimal separator, unless the field is quoted.
  [[nodiscard]] DecimalSign sign() const {
    return separator_ == ',' ? DecimalSign::kPoint : DecimalSign::kEither;
  }
  [[nodiscard]] std::string_view FieldAt(std::size_t index) const {
    return index < fields_.size() ? fields_[index] : std::string_view();
  }
  // Splits a line into fields_. Returns the number of fields, not counting trailing empty ones.
  std::size_t Split(std::string_view line, char separator);
  // Reads up to the first row and detects the table's layout.
  [[nodiscard]] Status Begin();
  // Maps the columns from a header line. Returns false if the line is not a header.
  [[nodiscard]] Result<bool> ParseHeader(std::size_t count);
  // The same for unnamed columns, which pandas numbers 0, 1, 2… and R numbers V1, V2, V3….
  [[nodiscard]] bool ParseNumberedHeader(std::size_t count);
  // Handles R's write.table, whose rows start with a row number that the header does not name.
  [[nodiscard]] Status SkipRowNumbers(std::size_t header_fields);
  // Maps the columns from a data row. Returns the error, or "" on success.
  [[nodiscard]] std::string ParseFirstRow(std::size_t count);
  [[nodiscard]] std::string CheckField(std::string_view field, std::size_t column) const;
  [[nodiscard]] Status FieldError(std::size_t column, std::string_view why) const;
  [[nodiscard]] std::string Names() const;

  LineReader& lines_;
  const std::string_view format_;
  const std::span<const TableColumn> columns_;
  std::vector<std::size_t> field_indexes_;  // each column's index in fields_
  RowFields fields_;
  std::size_t max_fields_ = 0;  // per row
  char separator_ = ',';
  bool has_started_ = false;
};

}  // namespace lockstep
