#include "base/tables/table_reader.h"

#include <algorithm>
#include <array>
#include <utility>

#include "base/ascii.h"
#include "base/os/text_encoding.h"
#include "base/strings.h"

namespace lockstep {
namespace {

// Tried in this order. Space comes last, because names and titles may contain spaces.
constexpr std::array<char, 5> kSeparators = {',', ';', '\t', '|', ' '};
// A title and a few lines about the export may precede the table.
constexpr std::size_t kMaxTitleRows = 20;

// Tools write "exchange.timestamp", "exchange_timestamp" or "Exchange Timestamp".
bool IsSameName(std::string_view written, std::string_view name) {
  const auto normalise = [](std::string_view text) {
    std::string letters;
    for (const char c : text) {
      if (c != ' ' && c != '_' && c != '.' && c != '-') {
        letters.push_back(LowerCase(c));
      }
    }
    return letters;
  };
  return normalise(written) == normalise(name);
}

}  // namespace

TableReader::TableReader(LineReader& lines, std::string_view format,
                         std::span<const TableColumn> columns)
    : lines_(lines), format_(format), columns_(columns), field_indexes_(columns.size()) {}

std::size_t TableReader::Split(std::string_view line, char separator) {
  SplitRow(line, separator, fields_);
  while (fields_.size() > kMaxFields || (!fields_.empty() && fields_.back().empty())) {
    fields_.pop_back();
  }
  return fields_.size();
}

Result<bool> TableReader::Next() {
  if (!has_started_) {
    LOCKSTEP_RETURN_IF_ERROR(Begin());
    has_started_ = true;
  }
  std::string_view line;
  for (;;) {
    const auto more = lines_.Next(line);
    if (!more || !*more) {
      return more;
    }
    const std::size_t count = Split(line, separator_);
    if (count == 0) {
      continue;
    }
    if (count > max_fields_) {
      return std::unexpected(lines_.LineError("the row has " + std::to_string(count) +
                                              " columns; expected " + Names()));
    }
    // The header repeats where several files were concatenated.
    const std::string_view first = Field(0);
    if (first.empty() || IsDigit(first.front()) || !IsSameName(first, columns_[0].name) ||
        !IsSameName(Field(1), columns_[1].name)) {
      return true;
    }
  }
}

Status TableReader::Begin() {
  std::string_view line;
  Status first;        // error of the first line that is neither header nor row
  Status suspect_row;  // error of the first such line that looks like a corrupt row, not a title
  for (std::size_t titles = 0; titles < kMaxTitleRows;) {
    LOCKSTEP_ASSIGN_OR_RETURN(const auto more, lines_.Next(line));
    if (!more) {
      return first;
    }
    std::string problem;
    std::size_t widest = 0;
    for (const char separator : kSeparators) {
      const std::size_t count = Split(line, separator);
      LOCKSTEP_ASSIGN_OR_RETURN(const auto is_header, ParseHeader(count));
      if (is_header) {
        separator_ = separator;
        return SkipRowNumbers(count);
      }
      std::string why = ParseFirstRow(count);
      if (why.empty()) {
        separator_ = separator;
        lines_.Repeat();
        return suspect_row;
      }
      if (count > widest && separator != ' ') {
        widest = count;
        problem = std::move(why);
      }
    }
    if (widest == 0) {
      continue;
    }
    ++titles;
    const Status error = lines_.LineError(problem);
    first = first.ok() ? error : first;
    constexpr std::size_t kMaxTitleFields = 2;  // "Exported;2024-05-01"
    if (suspect_row.ok() && (widest > kMaxTitleFields || IsDigit(Trimmed(line).front()))) {
      suspect_row = error;
    }
  }
  return first;
}

Result<bool> TableReader::ParseHeader(std::size_t count) {
  max_fields_ = count;
  if (ParseNumberedHeader(count)) {
    return true;
  }
  std::size_t found = 0;
  std::string_view missing;
  for (std::size_t column = 0; column < columns_.size(); ++column) {
    std::size_t field = 0;
    while (field < count && !IsSameName(FieldAt(field), columns_[column].name)) {
      ++field;
    }
    // A missing column refers to the field after the last one, which is always empty.
    field_indexes_[column] = field < count ? field : kMaxFields;
    found += field < count ? 1U : 0U;
    if (field == count && !columns_[column].may_be_missing && missing.empty()) {
      missing = columns_[column].name;
    }
  }
  if (found * 2 <= columns_.size()) {
    return false;
  }
  if (!missing.empty()) {
    return std::unexpected(lines_.LineError("the table has no column '" + std::string(missing) +
                                            "'; expected " + Names()));
  }
  return true;
}

bool TableReader::ParseNumberedHeader(std::size_t count) {
  const std::size_t before = FieldAt(0).empty() ? 1 : 0;  // the column of row numbers
  if (count != columns_.size() + before) {
    return false;
  }
  for (std::size_t column = 0; column < columns_.size(); ++column) {
    const std::string_view name = FieldAt(column + before);
    if (name != std::to_string(column) && name != "V" + std::to_string(column + 1)) {
      return false;
    }
    field_indexes_[column] = column + before;
  }
  return true;
}

Status TableReader::SkipRowNumbers(std::size_t header_fields) {
  std::string_view line;
  std::size_t count = 0;
  while (count == 0) {
    const auto more = lines_.Next(line);
    if (!more || !*more) {
      return more ? Status::Ok() : more.error();
    }
    count = Split(line, separator_);
  }
  lines_.Repeat();
  if (count == header_fields + 1) {
    max_fields_ = count;
    for (std::size_t& index : field_indexes_) {
      index = std::min(index + 1, kMaxFields);
    }
  }
  return Status::Ok();
}

std::string TableReader::ParseFirstRow(std::size_t count) {
  std::string problem;
  // The rows may begin with row numbers.
  for (const std::size_t before : {std::size_t{0}, std::size_t{1}}) {
    const bool has_number = before == 0 || (!FieldAt(0).empty() && IsDigit(FieldAt(0).front()));
    std::string why = count > columns_.size() + before || !has_number
                          ? "the row has " + std::to_string(count) + " columns"
                          : std::string();
    for (std::size_t column = 0; column < columns_.size() && why.empty(); ++column) {
      field_indexes_[column] = column + before;
      why = CheckField(FieldAt(column + before), column);
    }
    if (why.empty()) {
      max_fields_ = columns_.size() + before;
      return {};
    }
    problem = before == 0 ? why + "; expected " + Names() : problem;
  }
  return problem;
}

std::string TableReader::CheckField(std::string_view field, std::size_t column) const {
  const TableColumn& expected = columns_[column];
  if (field.empty() && expected.may_be_missing) {
    return {};
  }
  const bool fits = expected.words.empty()
                        ? !field.empty() && IsDigit(field.front())
                        : std::ranges::any_of(expected.words, [field](std::string_view word) {
                            return EqualsIgnoringCase(field, word);
                          });
  return fits ? std::string() : std::string(expected.name) + " is '" + PrintableText(field) + "'";
}

Status TableReader::ReadNumber(std::size_t column, int scale, std::int64_t& value) const {
  const std::string_view field = Field(column);
  if (scale == 0 && ParseInteger(field, value)) {
    return Status::Ok();
  }
  const std::string_view problem = ParseNumber(field, scale, sign(), value);
  return problem.empty() ? Status::Ok() : FieldError(column, problem);
}

Status TableReader::ReadFigure(std::size_t column, int scale, std::string& plain) const {
  const std::string_view problem = ParseFigure(Field(column), scale, sign(), plain);
  return problem.empty() ? Status::Ok() : FieldError(column, problem);
}

Status TableReader::ReadTime(std::size_t column, std::int64_t& timestamp_ns) const {
  const std::string_view problem = ParseTime(Field(column), sign(), timestamp_ns);
  return problem.empty() ? Status::Ok() : FieldError(column, problem);
}

Status TableReader::ReadWord(std::size_t column, std::size_t& word) const {
  const std::string_view field = Field(column);
  const std::span<const std::string_view> words = columns_[column].words;
  const auto found = std::ranges::find_if(
      words, [field](std::string_view allowed) { return EqualsIgnoringCase(field, allowed); });
  if (found != words.end()) {
    word = static_cast<std::size_t>(found - words.begin());
    return Status::Ok();
  }
  std::string all;
  for (const std::string_view allowed : words) {
    all.append(all.empty() ? "" : ", ").append(allowed);
  }
  return FieldError(column, "is not one of " + all);
}

Status TableReader::FieldError(std::size_t column, std::string_view why) const {
  const std::string name(columns_[column].name);
  return lines_.LineError(Field(column).empty() ? "the row has no " + name + "; expected " + Names()
                                                : name + " '" + PrintableText(Field(column)) +
                                                      "' " + std::string(why));
}

std::string TableReader::Names() const {
  std::string names;
  for (const TableColumn& column : columns_) {
    names.append(names.empty() ? "" : ",").append(column.name);
  }
  return names + " (" + std::string(format_) + ")";
}

}  // namespace lockstep
