#include "services/feeder/price_file.h"

#include <fmt/format.h>
#include <rapidjson/document.h>

#include <algorithm>
#include <cstddef>
#include <cstdint>
#include <optional>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include "base/ascii.h"
#include "base/os/text_encoding.h"
#include "base/status.h"
#include "base/strings.h"
#include "base/tables/line_reader.h"
#include "base/tables/row_fields.h"
#include "protocol/contracts.h"
#include "protocol/text/json_reader.h"
#include "services/feeder/json_fields.h"
#include "services/feeder/price_columns.h"
#include "services/feeder/price_fields.h"
#include "services/feeder/venue_price.h"
#include "services/feeder/zip_archive.h"

namespace lockstep {
namespace {

// Room for a title, a few lines about the export, the header and two rows.
constexpr std::size_t kHeadLines = 24;

// Collects the prices of one symbol from the rows of a file. Its errors name no file or line.
class PriceCollector {
 public:
  // With `of_contract`, collects the rows of the symbol's perpetual contract instead.
  explicit PriceCollector(const PriceFileOptions& options, bool of_contract = false)
      : options_(options), wanted_(NameKey(options.symbol)), of_contract_(of_contract) {}

  Status AddRow(std::string_view line, const PriceTable& table) {
    // The header repeats where several files were concatenated.
    if (line == table.header) {
      return Status::Ok();
    }
    const PriceColumns& columns = table.columns;
    RowFields fields = SplitAlignedRow(line, table.separator);
    while (fields.size() > columns.count && fields.back().empty()) {
      fields.pop_back();
    }
    // A row that ends with its price, before the other columns, may have been cut off within it.
    const bool is_cut = fields.size() == columns.price + 1 && fields.size() < columns.count &&
                        (columns.symbol != fields.size() || columns.count > fields.size() + 1);
    if (fields.size() > columns.count || is_cut) {
      return {StatusCode::kCorruption,
              fmt::format("the row has {} columns; expected {}", fields.size(), columns.count)};
    }
    return Add(fields, columns, table.separator);
  }

  Status AddObject(std::string_view line) {
    rapidjson::Document document;
    LOCKSTEP_RETURN_IF_ERROR(ParseJsonObject(line, document));
    RowFields names;
    RowFields fields;
    for (const auto& member : std::as_const(document).GetObject()) {
      names.push_back(JsonStringView(member.name));
      fields.push_back(member.value.IsString() ? JsonStringView(member.value) : std::string_view());
    }
    LOCKSTEP_ASSIGN_OR_RETURN(const auto columns, FindNamedColumns(names, options_));
    // In JSON an exponent loses no digits, whatever the case of its letter.
    std::string price(fields[columns.price]);
    std::ranges::replace(price, 'E', 'e');
    fields[columns.price] = price;
    return Add(fields, columns, ',');
  }

  // If no row had the wanted symbol: the file's only symbol, provided that it may stand in.
  [[nodiscard]] std::optional<std::string> OnlyOtherSymbol() const {
    return prices_.empty() && !has_several_ && may_stand_in_ ? std::optional(other_) : std::nullopt;
  }
  [[nodiscard]] bool HasOnlySeenContract() const {
    return prices_.empty() && has_skipped_contract_;
  }
  [[nodiscard]] const std::string& other_symbol() const { return other_; }
  [[nodiscard]] std::vector<VenuePrice> TakePrices() { return std::move(prices_); }

 private:
  // NameKey alone would drop the dot, and take the spot pair BTCUSDP for BTCUSD.P.
  [[nodiscard]] bool NamesContract(std::string_view symbol) const {
    const std::size_t dot = symbol.rfind('.');
    return dot != std::string_view::npos &&
           EqualsIgnoringCase(symbol.substr(dot), kPerpetualSuffix) &&
           NameKey(symbol.substr(0, dot)) == wanted_;
  }

  Status Add(const RowFields& fields, const PriceColumns& columns, char separator) {
    const auto field = [&fields](std::size_t column) {
      return column < fields.size() ? fields[column] : std::string_view();
    };
    if (const std::string_view symbol = field(columns.symbol);
        !symbol.empty() && (of_contract_ ? !NamesContract(symbol) : NameKey(symbol) != wanted_)) {
      has_skipped_contract_ = has_skipped_contract_ || NamesContract(symbol);
      has_several_ = has_several_ || (!other_.empty() && other_ != symbol);
      may_stand_in_ = columns.has_foreign_symbols || wanted_.empty();
      other_ = symbol;
      return Status::Ok();
    }
    const std::string_view time = field(columns.time);
    const bool is_time_of_day = time.find(':') <= 2 && !field(columns.date).empty();
    const auto time_ns = is_time_of_day
                             ? ReadTimeField(fmt::format("{} {}", field(columns.date), time))
                             : ReadTimeField(time);
    const auto price = ReadPriceField(field(columns.price), separator, options_.decimal_sign);
    if (!time_ns || !price) {
      return time_ns ? price.error() : time_ns.error();
    }
    if (!prices_.empty() && *time_ns < prices_.back().time_ns) {
      return {StatusCode::kCorruption,
              "the price is older than the one before; sort the rows by time"};
    }
    prices_.push_back({.price = *price, .time_ns = *time_ns});
    return Status::Ok();
  }

  const PriceFileOptions& options_;
  const std::string wanted_;
  const bool of_contract_;
  std::vector<VenuePrice> prices_;
  std::string other_;  // the last symbol that was skipped
  bool has_several_ = false;
  bool may_stand_in_ = false;
  bool has_skipped_contract_ = false;
};

// Skips empty lines, and a spreadsheet's empty rows.
Result<bool> NextFilledLine(LineReader& lines, std::string_view& line) {
  auto more = lines.Next(line);
  while (more && *more && Trimmed(line, " \t,;|\"").empty()) {
    more = lines.Next(line);
  }
  return more;
}

Status CollectPrices(const std::string& path, const PriceFileOptions& options,
                     PriceCollector& collector) {
  LOCKSTEP_ASSIGN_OR_RETURN(const auto lines, LineReader::Open(path));
  std::vector<std::string> head;
  std::vector<std::uint64_t> numbers;
  std::string_view line;
  auto more = NextFilledLine(*lines, line);
  for (; more && *more && head.size() < kHeadLines; more = NextFilledLine(*lines, line)) {
    head.emplace_back(line);
    numbers.push_back(lines->line_number());
  }
  if (!more || head.empty()) {
    return more ? Status::Ok() : more.error();
  }
  const auto at_line = [&path](std::uint64_t number, const Status& status) {
    return status.ok() ? status
                       : Status(StatusCode::kCorruption,
                                fmt::format("{}:{}: {}", path, number, status.message()));
  };
  const std::string_view first = Trimmed(head.front());
  if (first == "[" || first.starts_with("[[") || first.starts_with("[{")) {
    return at_line(numbers.front(), {StatusCode::kCorruption,
                                     "the file is a JSON array: save one object per line instead"});
  }
  const bool has_objects = first.starts_with('{');
  std::size_t bad_line = 0;
  const auto table = has_objects ? PriceTable() : FindPriceTable(head, options, bad_line);
  if (!table) {
    return at_line(numbers[bad_line], table.error());
  }
  const auto add = [&](std::uint64_t number, std::string_view text) {
    return at_line(number,
                   has_objects ? collector.AddObject(text) : collector.AddRow(text, *table));
  };
  for (std::size_t i = table->first_row; i < head.size(); ++i) {
    LOCKSTEP_RETURN_IF_ERROR(add(numbers[i], head[i]));
  }
  for (; more && *more; more = NextFilledLine(*lines, line)) {
    LOCKSTEP_RETURN_IF_ERROR(add(lines->line_number(), line));
  }
  return more ? Status::Ok() : more.error();
}

Result<std::vector<VenuePrice>> ReadUnzipped(const std::string& path, PriceFileOptions options) {
  PriceCollector collector(options);
  LOCKSTEP_RETURN_IF_ERROR(CollectPrices(path, options, collector));
  const bool of_contract = collector.HasOnlySeenContract();
  if (const auto symbol = collector.OnlyOtherSymbol(); symbol || of_contract) {
    options.symbol = of_contract ? options.symbol : *symbol;
    PriceCollector second(options, of_contract);
    LOCKSTEP_RETURN_IF_ERROR(CollectPrices(path, options, second));
    if (auto prices = second.TakePrices(); !prices.empty()) {
      return prices;
    }
  }
  std::vector<VenuePrice> prices = collector.TakePrices();
  if (!prices.empty()) {
    return prices;
  }
  std::string message = path + " has no price";
  message += options.symbol.empty() ? "" : " of " + options.symbol;
  if (!collector.other_symbol().empty()) {
    message += fmt::format(": add the file's symbol to the source, as in ,symbol={}",
                           PrintableText(collector.other_symbol()));
  }
  return Error(StatusCode::kInvalidArgument, message);
}

}  // namespace

Result<std::vector<VenuePrice>> ReadPriceFile(const std::string& path,
                                              const PriceFileOptions& options) {
  LOCKSTEP_ASSIGN_OR_RETURN(const auto zipped, OpenZippedFile(path));
  if (!zipped.IsOpen()) {
    return ReadUnzipped(path, options);
  }
  const std::string alias = fmt::format("/proc/self/fd/{}", zipped.get());
  auto prices = ReadUnzipped(alias, options);
  if (prices) {
    return prices;
  }
  std::string message = prices.error().message();
  if (const std::size_t at = message.find(alias); at != std::string::npos) {
    message.replace(at, alias.size(), path);
  }
  return Error(prices.error().code(), message);
}

}  // namespace lockstep
