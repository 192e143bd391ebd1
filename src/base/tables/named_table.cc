#include "base/tables/named_table.h"

#include <algorithm>
#include <cstddef>
#include <utility>

#include "base/ascii.h"
#include "base/os/text_encoding.h"
#include "base/strings.h"
#include "base/tables/line_reader.h"

namespace lockstep {
namespace {

using TextFields = std::vector<std::string>;

constexpr std::size_t kMaxLinesAboveHeader = 20;
constexpr std::size_t kNoHeading = SIZE_MAX;

enum class Quotes : std::uint8_t { kClosed, kOpen, kStray };

// Drops the marks with which a spreadsheet keeps a field as text: ="007" and '007.
std::string PlainField(std::string_view field) {
  field = Trimmed(field, " \t\r");
  if (field.size() >= 3 && field.starts_with("=\"") && field.ends_with('"')) {
    field = field.substr(2, field.size() - 3);
  } else if (field.starts_with('\'')) {
    field = field.substr(1, field.size() - (field.size() > 1 && field.ends_with('\'') ? 2 : 1));
  }
  return std::string(field == "NULL" || field == "\\N" ? "" : field);
}

// Splits a record as RFC 4180 does, but allows spaces around a quoted field.
Quotes SplitRecord(std::string_view text, char separator, TextFields& fields) {
  fields.clear();
  for (bool has_more = true; has_more;) {
    text.remove_prefix(std::min(text.find_first_not_of(' '), text.size()));
    const bool is_quoted = text.starts_with('"');
    std::string quoted;
    while (text.starts_with('"')) {
      const std::size_t end = text.find('"', 1);
      if (end == std::string_view::npos) {
        return Quotes::kOpen;
      }
      quoted.append(text.substr(1, end - 1));
      text.remove_prefix(end + 1);
      quoted.append(text.starts_with('"') ? "\"" : "");
    }
    const std::string_view rest = text.substr(0, text.find(separator));
    if (is_quoted && !Trimmed(rest).empty()) {
      return Quotes::kStray;
    }
    fields.push_back(PlainField(is_quoted ? quoted : rest));
    has_more = rest.size() < text.size();
    text.remove_prefix(std::min(rest.size() + 1, text.size()));
  }
  return Quotes::kClosed;
}

// An empty row, a rule such as "---+---", or "(3 rows)".
bool IsDecoration(std::string_view line) {
  line = Trimmed(line);
  return line.find_first_not_of(" \t,;|\"\x1a") == std::string_view::npos ||
         (line.contains("--") && line.find_first_not_of(" \t,;|+-:") == std::string_view::npos) ||
         (line.starts_with('(') && line.ends_with(')') && IsDigit(line[1]) &&
          line.contains(" row"));
}

std::size_t FilledFields(const TextFields& fields) {
  std::size_t count = fields.size();
  while (count != 0 && fields[count - 1].empty()) {
    --count;
  }
  return count;
}

bool MayHaveSplitNumber(const TextFields& fields) {
  return std::ranges::adjacent_find(fields, [](const std::string& left, const std::string& right) {
           return !left.empty() && !right.empty() && IsDigit(left.back()) && IsDigit(right.front());
         }) != fields.end();
}

bool IsAliasOf(const NamedColumn& column, std::string_view heading) {
  return !column.aliases.empty() &&
         std::ranges::any_of(SplitAt(column.aliases, ' '),
                             [&](auto alias) { return IsSameHeading(heading, alias); });
}

class NamedTableReader {
 public:
  NamedTableReader(LineReader& lines, std::span<const NamedColumn> columns)
      : lines_(lines), columns_(columns) {}

  Result<NamedTable> Read() {
    LOCKSTEP_RETURN_IF_ERROR(FindHeader());
    LOCKSTEP_RETURN_IF_ERROR(MapColumns());
    CheckTitles();
    for (std::string_view line;;) {
      LOCKSTEP_ASSIGN_OR_RETURN(const bool more, lines_.Next(line));
      if (!more) {
        return std::move(table_);
      }
      if (!IsDecoration(line)) {
        LOCKSTEP_RETURN_IF_ERROR(ReadRecord(std::string(line)));
        table_.may_be_cut_off = lines_.lacks_final_break();
      }
    }
  }

 private:
  [[nodiscard]] Status ErrorAt(std::uint64_t line, const std::string& what) const {
    return {StatusCode::kCorruption, lines_.path() + ":" + std::to_string(line) + ": " + what};
  }

  [[nodiscard]] std::string ColumnNames() const {
    TextFields names;
    for (const NamedColumn& column : columns_) {
      names.push_back(column.is_required ? std::string(column.name)
                                         : "[" + std::string(column.name) + "]");
    }
    return JoinWithCommas(names);
  }

  [[nodiscard]] std::ptrdiff_t KnownColumns(const TextFields& headings) const {
    return std::ranges::count_if(columns_, [&](const NamedColumn& column) {
      return std::ranges::any_of(headings, [&](const std::string& heading) {
        return IsSameHeading(heading, column.name) || IsAliasOf(column, heading);
      });
    });
  }

  Status FindHeader() {
    const std::ptrdiff_t needed = std::clamp<std::ptrdiff_t>(
        std::ranges::count(columns_, true, &NamedColumn::is_required), 1, 2);
    for (std::string_view line; titles_.size() <= kMaxLinesAboveHeader;) {
      LOCKSTEP_ASSIGN_OR_RETURN(const bool more, lines_.Next(line));
      if (!more) {
        break;
      }
      if (IsDecoration(line)) {
        continue;
      }
      std::pair<std::ptrdiff_t, std::size_t> best{needed, 0};
      TextFields fields;
      for (const char separator : {',', ';', '\t', '|'}) {
        const bool is_whole = SplitRecord(line, separator, fields) == Quotes::kClosed;
        if (const std::pair score(KnownColumns(fields), fields.size()); is_whole && score > best) {
          best = score;
          header_ = fields;
          table_.separator = separator;
        }
      }
      if (!header_.empty()) {
        table_.header_line = lines_.line_number();
        return Status::Ok();
      }
      titles_.emplace_back(lines_.line_number(), line);
    }
    return ErrorAt(titles_.empty() ? 1 : titles_.front().first,
                   std::string(titles_.empty() ? "the file is empty" : "the file has no header") +
                       "; its first row must name the columns " + ColumnNames());
  }

  [[nodiscard]] std::vector<std::size_t> PlacesOf(const NamedColumn& column) const {
    std::vector<std::size_t> named;
    std::vector<std::size_t> aliased;
    for (std::size_t place = 0; place < header_.size(); ++place) {
      if (IsSameHeading(header_[place], column.name)) {
        named.push_back(place);
      } else if (IsAliasOf(column, header_[place])) {
        aliased.push_back(place);
      }
    }
    return named.empty() ? aliased : named;
  }

  Status MapColumns() {
    for (const NamedColumn& column : columns_) {
      const std::vector<std::size_t> places = PlacesOf(column);
      const std::string name(column.name);
      if (places.size() > 1) {
        return lines_.LineError("both '" + PrintableText(header_[places[0]]) + "' and '" +
                                PrintableText(header_[places[1]]) + "' may be the column " + name +
                                ": call only the right one '" + name + "'");
      }
      if (places.empty() && column.is_required) {
        return lines_.LineError("the table has no column '" + name + "'; expected " +
                                ColumnNames());
      }
      places_.push_back(places.empty() ? kNoHeading : places[0]);
      table_.headings.push_back(places.empty() ? "" : header_[places[0]]);
    }
    for (std::size_t place = 0; place < header_.size(); ++place) {
      if (!header_[place].empty() && std::ranges::count(places_, place) == 0) {
        table_.other_headings.push_back(header_[place]);
      }
    }
    return Status::Ok();
  }

  // Sorting a file can move its header down, and the rows above it must not pass for a title.
  void CheckTitles() {
    TextFields fields;
    for (const auto& [line, text] : titles_) {
      bool is_row = SplitRecord(text, table_.separator, fields) == Quotes::kClosed &&
                    !text.starts_with("sep=");
      for (std::size_t column = 0; column < columns_.size() && is_row; ++column) {
        const std::size_t place = places_[column];
        is_row = !columns_[column].is_required ||
                 (place < fields.size() && !fields[place].empty() && !fields[place].contains(' '));
      }
      if (is_row) {
        table_.bad_rows.push_back({line, "this looks like a row, but stands above the header"});
      }
    }
  }

  // Returns empty if the row's fields are where the header says. A comma within a number moves them.
  [[nodiscard]] std::string CheckWidth(const TextFields& fields) const {
    const bool has_commas = table_.separator == ',';
    const bool is_long =
        FilledFields(fields) > FilledFields(header_) ||
        (has_commas && fields.size() > header_.size() && MayHaveSplitNumber(fields));
    bool is_short = false;
    for (std::size_t place = fields.size(); has_commas && place < header_.size(); ++place) {
      is_short = is_short || (!header_[place].empty() && std::ranges::count(places_, place) == 0);
    }
    if (!is_long && !is_short) {
      return {};
    }
    return "the row has " + std::to_string(fields.size()) + " fields, and the header has " +
           std::to_string(FilledFields(header_)) +
           (is_long && has_commas ? ": does a number have a comma?" : "");
  }

  Status ReadRecord(std::string text) {
    const std::uint64_t first_line = lines_.line_number();
    TextFields fields;
    Quotes quotes = SplitRecord(text, table_.separator, fields);
    for (std::string_view line; quotes == Quotes::kOpen;) {
      LOCKSTEP_ASSIGN_OR_RETURN(const bool more, lines_.Next(line));
      if (!more || text.size() > LineReader::kMaxLineBytes) {
        return ErrorAt(first_line, "a quote begins here and never ends");
      }
      text.append("\n").append(line);
      quotes = line.contains('"') ? SplitRecord(text, table_.separator, fields) : quotes;
    }
    // Concatenated files repeat the header.
    if (std::ranges::equal(fields, header_, IsSameHeading)) {
      return Status::Ok();
    }
    std::string problem =
        quotes == Quotes::kStray ? "text follows a closing quote" : CheckWidth(fields);
    if (!problem.empty()) {
      table_.bad_rows.push_back({first_line, std::move(problem)});
      return Status::Ok();
    }
    NamedTable::Row& row = table_.rows.emplace_back(NamedTable::Row{.line = first_line});
    for (const std::size_t place : places_) {
      row.fields.push_back(place < fields.size() ? std::move(fields[place]) : "");
    }
    return Status::Ok();
  }

  LineReader& lines_;
  const std::span<const NamedColumn> columns_;
  std::vector<std::pair<std::uint64_t, std::string>> titles_;  // with their line numbers
  TextFields header_;
  std::vector<std::size_t> places_;  // of each column in header_
  NamedTable table_;
};

}  // namespace

bool IsSameHeading(std::string_view one, std::string_view other) {
  const auto letters = [](std::string_view text) {
    std::string kept = LowerCase(text);
    std::erase_if(kept, [](char c) { return !IsAlphanumeric(c); });
    return kept;
  };
  return letters(one) == letters(other);
}

Result<NamedTable> ReadNamedTable(const std::string& path, std::span<const NamedColumn> columns) {
  LOCKSTEP_ASSIGN_OR_RETURN(const auto lines, LineReader::Open(path));
  return NamedTableReader(*lines, columns).Read();
}

}  // namespace lockstep
