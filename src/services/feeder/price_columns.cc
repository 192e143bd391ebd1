#include "services/feeder/price_columns.h"

#include <fmt/format.h>

#include <algorithm>
#include <array>
#include <initializer_list>
#include <string_view>

#include "base/ascii.h"
#include "base/os/text_encoding.h"
#include "base/strings.h"
#include "base/time_units.h"

namespace lockstep {
namespace {

constexpr std::size_t kNoColumn = PriceColumns::kNone;
// A comma may be a decimal sign, and names contain spaces, so these two come last.
constexpr std::string_view kRowSeparators = "\t;|, ";

// One letter per column: T a date or a Unix time, N a number, B true or false, S a side, O an order
// type, W a word, * anything.
struct KnownLayout {
  std::string_view shape;
  std::size_t time;
  std::size_t price;
};

constexpr std::array<KnownLayout, 9> kKnownLayouts = {{
    {.shape = "TN", .time = 0, .price = 1},
    {.shape = "TNW", .time = 0, .price = 1},
    // Kraken's trades, with and without their ids.
    {.shape = "TNNSO**", .time = 0, .price = 1},
    {.shape = "TNNSO", .time = 0, .price = 1},
    // Binance's aggTrades and trades, of spot and of futures.
    {.shape = "NNNNNTBB", .time = 5, .price = 1},
    {.shape = "NNNNNTB", .time = 5, .price = 1},
    {.shape = "NNNNTBB", .time = 4, .price = 1},
    {.shape = "NNNNTB", .time = 4, .price = 1},
    // Binance's klines: the close price, at the close time.
    {.shape = "TNNNNNTNNNNN", .time = 6, .price = 4},
}};

bool IsNumberField(std::string_view field) {
  return !field.empty() && (IsDigit(field.front()) || field.front() == '.') &&
         field.find_first_not_of("0123456789.,eE+-") == std::string_view::npos;
}

// A number, or anything that starts like a date or a time of day.
bool IsValueField(std::string_view field) {
  return IsNumberField(field) ||
         (!field.empty() && IsDigit(field.front()) &&
          field.find_first_of("-/:") != std::string_view::npos &&
          field.find_first_not_of("0123456789.,+-/: TtZzUCAPM") == std::string_view::npos);
}

// Also true for a date or a spreadsheet's 1.7E+12 that ReadTimeField rejects, so that its message
// is the one that the user sees.
bool IsCalendarTime(std::string_view field) {
  constexpr std::int64_t kYear2001Ns = 1'000'000'000 * kNsPerSecond;
  const auto time_ns = ReadTimeField(field);
  return time_ns ? *time_ns >= kYear2001Ns || !IsNumberField(field)
                 : IsValueField(field) && field.find_first_of("-/:E") != std::string_view::npos;
}

bool FitsShape(std::string_view field, char letter) {
  const std::string word = LowerCase(field);
  switch (letter) {
    case 'T':
      return IsCalendarTime(field);
    case 'N':
      return IsNumberField(field);
    case 'B':
      return word == "true" || word == "false";
    case 'S':
      return word == "b" || word == "s" || word == "buy" || word == "sell";
    case 'O':
      return word == "l" || word == "m" || word == "limit" || word == "market";
    case 'W':
      return !IsValueField(field) && std::ranges::any_of(word, IsLower);
    default:
      return true;
  }
}

RowFields WithoutEmptyEnd(RowFields fields) {
  while (!fields.empty() && fields.back().empty()) {
    fields.pop_back();
  }
  return fields;
}

bool IsDataRow(const RowFields& all_fields, char separator) {
  const RowFields fields = WithoutEmptyEnd(all_fields);
  // A row that lacks its price is no title, but a date alone may be one.
  if (fields.size() == 1 && all_fields.size() > 1) {
    return IsCalendarTime(fields[0]) && (fields[0].contains(':') || !fields[0].contains('-'));
  }
  const auto values = std::ranges::count_if(fields, IsValueField);
  // A title may contain numbers: "Prices of 2026-05-01 12:00".
  return fields.size() >= 2 && (separator == ' ' ? values >= 2 && IsValueField(fields[0])
                                                 : values >= 2 || IsValueField(fields[0]));
}

// pandas numbers unnamed columns 0, 1, 2…, after an unnamed index; R numbers them V1, V2, V3….
bool IsNumberedHeader(const RowFields& names) {
  const std::size_t before = !names.empty() && names[0].empty() ? 1 : 0;
  for (std::size_t i = before; i < names.size(); ++i) {
    if (names[i] != std::to_string(i - before) && names[i] != fmt::format("V{}", i - before + 1)) {
      return false;
    }
  }
  return names.size() >= before + 2;
}

// Returns the column that has the first of `keys` that any column has, or kNoColumn.
Result<std::size_t> FindByKey(const RowFields& names,
                              std::initializer_list<std::string_view> keys) {
  for (const std::string_view key : keys) {
    const auto has_key = [key](std::string_view name) { return NameKey(name) == key; };
    const auto found = std::ranges::find_if(names, has_key);
    if (std::ranges::count_if(names, has_key) > 1) {
      return Error(StatusCode::kCorruption,
                   fmt::format("several columns are named '{}': choose by number, as in "
                               ",time=1,price=2 after the source",
                               key));
    }
    if (found != names.end()) {
      return static_cast<std::size_t>(found - names.begin());
    }
  }
  return kNoColumn;
}

// `chosen` is the value of the option `role`. Without it, the column must have one of `keys`.
Result<std::size_t> FindColumn(const RowFields& names, std::string_view role,
                               const std::string& chosen,
                               std::initializer_list<std::string_view> keys) {
  if (const auto number = ParseExact<std::size_t>(chosen)) {
    if (*number >= 1 && *number <= names.size()) {
      return *number - 1;
    }
    return Error(StatusCode::kCorruption,
                 fmt::format("{}={}: the columns are 1 to {}", role, chosen, names.size()));
  }
  if (!chosen.empty() && std::ranges::count(names, chosen) == 1) {
    return static_cast<std::size_t>(std::ranges::find(names, chosen) - names.begin());
  }
  auto column = chosen.empty() ? FindByKey(names, keys) : FindByKey(names, {NameKey(chosen)});
  if (column && *column == kNoColumn) {
    return Error(StatusCode::kCorruption,
                 fmt::format("no column is named '{}': add ,{}=COLUMN to the source, with the "
                             "column's name or number",
                             chosen.empty() ? role : chosen, role));
  }
  return column;
}

Result<PriceColumns> FindUnnamedColumns(const RowFields& row, const PriceFileOptions& options) {
  if (!options.time_column.empty() || !options.price_column.empty()) {
    return FindNamedColumns(RowFields(row.size()), options);
  }
  // Empty columns or row numbers may come first.
  auto before = static_cast<std::size_t>(std::ranges::find_if_not(row, &std::string_view::empty) -
                                         row.begin());
  if (row.size() > before + 2 && (row[before] == "0" || row[before] == "1") &&
      IsCalendarTime(row[before + 1])) {
    ++before;
  }
  for (const std::size_t skipped : {std::size_t{0}, before}) {
    for (const auto& [shape, time, price] : kKnownLayouts) {
      if (std::ranges::equal(std::span(row).subspan(skipped), shape, FitsShape)) {
        return PriceColumns{.time = skipped + time,
                            .price = skipped + price,
                            .symbol = shape.ends_with('W') ? row.size() - 1 : kNoColumn,
                            .count = row.size()};
      }
    }
  }
  // The documented order, with times that count from the start of the recording or an invalid field.
  if (row.size() == 1 || (row.size() == 2 && !IsCalendarTime(row[1]))) {
    return PriceColumns{.time = 0, .price = 1, .count = 2};
  }
  return Error(
      StatusCode::kCorruption,
      fmt::format("the table has {} columns and no header, so the price could be in any of "
                  "them: add a header such as time,price,volume, or add the columns' "
                  "numbers to the source, as in ,time=1,price=2",
                  row.size()));
}

// Whether the line above the first row names columns. "Exported;2026-05-01" is a title.
bool IsHeaderRow(const RowFields& fields) {
  return fields.size() >= 2 && std::ranges::none_of(fields, [](std::string_view field) {
           return IsValueField(field) && IsCalendarTime(field);
         });
}

// `row` is the first line that holds values.
Result<PriceTable> DescribeTable(std::span<const std::string> lines, std::size_t row,
                                 char separator, const PriceFileOptions& options,
                                 std::size_t& bad_line) {
  const auto split = [&](std::size_t line) {
    return WithoutEmptyEnd(SplitAlignedRow(lines[line], separator));
  };
  if (row + 1 < lines.size() && IsNumberedHeader(split(row)) &&
      std::ranges::any_of(split(row + 1), IsCalendarTime)) {
    ++row;
  }
  const RowFields fields = split(row);
  RowFields names = row > 0 ? split(row - 1) : RowFields();
  const bool has_names = IsHeaderRow(names) && !IsNumberedHeader(names);
  // R's write.table starts each row with its number, which the header does not name.
  if (has_names && fields.size() == names.size() + 1 && fields[0] == "1") {
    names.insert(names.begin(), std::string_view());
  }
  bad_line = has_names ? row - 1 : row;
  LOCKSTEP_ASSIGN_OR_RETURN(const auto columns, has_names ? FindNamedColumns(names, options)
                                                          : FindUnnamedColumns(fields, options));
  return PriceTable{.columns = columns,
                    .separator = separator,
                    .first_row = row,
                    .header = has_names ? lines[row - 1] : std::string()};
}

}  // namespace

Result<PriceColumns> FindNamedColumns(const RowFields& names, const PriceFileOptions& options) {
  const auto time = FindColumn(names, "time", options.time_column,
                               {"time", "timestamp", "transacttime", "datetime", "closetime",
                                "opentime", "unixtime", "unix", "ts", "date"});
  const auto price =
      FindColumn(names, "price", options.price_column, {"price", "close", "closeprice"});
  const auto date = FindByKey(names, {"date"});
  const auto symbol = FindByKey(names, {"symbol", "pair", "ticker", "instrument", "productid"});
  for (const auto* const column : {&time, &price, &date, &symbol}) {
    if (!*column) {
      return std::unexpected(column->error());
    }
  }
  if (*time == *price) {
    return Error(StatusCode::kCorruption, "the time and the price cannot be the same column");
  }
  return PriceColumns{
      .time = *time,
      .date = *date,
      .price = *price,
      .symbol = *symbol,
      .has_foreign_symbols = *symbol != kNoColumn && NameKey(names[*symbol]) != "symbol",
      .count = names.size()};
}

Result<PriceTable> FindPriceTable(std::span<const std::string> lines,
                                  const PriceFileOptions& options, std::size_t& bad_line) {
  for (std::size_t line = 0; line < lines.size(); ++line) {
    for (const char separator : kRowSeparators) {
      if (IsDataRow(SplitAlignedRow(lines[line], separator), separator)) {
        return DescribeTable(lines, line, separator, options, bad_line);
      }
    }
  }
  bad_line = lines.size() - 1;
  return Error(StatusCode::kCorruption, "no price so far: '" + PrintableText(lines.back()) +
                                            "' is not a row with a time and a price");
}

}  // namespace lockstep
