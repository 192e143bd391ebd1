#include "feeder/price_file.h"

#include <rapidjson/document.h>

#include <cstdint>
#include <utility>

#include "base/ascii.h"
#include "base/os/text_encoding.h"
#include "feeder/json_fields.h"
#include "feeder/utc_time.h"
#include "protocol/decimal.h"

namespace lockstep {
namespace {

enum Column : std::uint8_t { kTime, kPrice, kSymbol };

bool IsBlank(std::string_view line) {
  return line.find_first_not_of(" \t") == std::string_view::npos;
}

}  // namespace

PriceFile::PriceFile(std::unique_ptr<LineReader> lines, std::string_view symbol)
    : lines_(std::move(lines)),
      symbol_(symbol),
      lower_symbol_(LowerCase(symbol)),
      words_{lower_symbol_},
      columns_{{{.name = "time"},
                {.name = "price"},
                {.name = "symbol", .words = words_, .may_be_missing = true}}},
      table_(*lines_, "prices", columns_) {}

Result<std::unique_ptr<PriceFile>> PriceFile::Open(const std::string& path,
                                                   std::string_view symbol) {
  auto lines = LineReader::Open(path);
  if (!lines) {
    return std::unexpected(lines.error());
  }
  return std::unique_ptr<PriceFile>(new PriceFile(std::move(*lines), symbol));
}

Status PriceFile::Begin() {
  std::string_view line;
  do {
    const auto more = lines_->Next(line);
    if (!more) {
      return more.error();
    }
    if (!*more) {
      return Status::Ok();
    }
  } while (IsBlank(line));
  has_objects_ = line.substr(line.find_first_not_of(" \t")).starts_with('{');
  lines_->Repeat();
  return Status::Ok();
}

Result<bool> PriceFile::Next(VenuePrice& price) {
  if (!has_started_) {
    LOCKSTEP_RETURN_IF_ERROR(Begin());
    has_started_ = true;
  }
  VenuePrice next = {.symbol = symbol_, .price = 0, .time_ns = 0};
  while (next.price == 0) {
    const auto more = has_objects_ ? NextObject(next) : NextRow(next);
    if (!more || !*more) {
      return more;
    }
  }
  price = std::move(next);
  return true;
}

Result<bool> PriceFile::NextRow(VenuePrice& price) {
  const auto more = table_.Next();
  if (!more || !*more) {
    return more;
  }
  if (const std::string_view symbol = table_.Field(kSymbol);
      !symbol.empty() && !EqualsIgnoringCase(symbol, symbol_)) {
    return true;
  }
  const std::string_view time = table_.Field(kTime);
  const std::string_view amount = table_.Field(kPrice);
  for (const std::string_view field : {time, amount}) {
    if (field.find_first_of("eE") != std::string_view::npos) {
      return std::unexpected(
          lines_->LineError("'" + PrintableText(field) +
                            "' is in scientific notation, which may have lost digits: show the "
                            "column as plain numbers, and save again"));
    }
  }
  if (time.find_first_of("-:") != std::string_view::npos) {
    const auto time_ns = ParseUtcTime(time);
    if (!time_ns) {
      return std::unexpected(lines_->LineError("time '" + PrintableText(time) +
                                               "' is not a time such as 2026-05-01T12:00:00Z"));
    }
    price.time_ns = *time_ns;
  } else if (Status status = table_.ReadTime(kTime, price.time_ns); !status.ok()) {
    return std::unexpected(std::move(status));
  }
  std::int64_t units = 0;
  LOCKSTEP_RETURN_IF_ERROR(table_.ReadNumber(kPrice, kTextDecimals, units));
  if (units == 0) {
    return std::unexpected(lines_->LineError("the price is 0"));
  }
  price.price = units;
  return true;
}

Result<bool> PriceFile::NextObject(VenuePrice& price) {
  std::string_view line;
  do {
    const auto more = lines_->Next(line);
    if (!more || !*more) {
      return more;
    }
  } while (IsBlank(line));
  rapidjson::Document document;
  if (const Status parsed = ParseJsonObject(line, document); !parsed.ok()) {
    return std::unexpected(lines_->LineError(parsed.message()));
  }
  JsonFields fields(document);
  if (const std::string_view symbol = fields.Find("symbol");
      !symbol.empty() && !EqualsIgnoringCase(symbol, symbol_)) {
    return true;
  }
  const bool is_utc = fields.Text("time").find_first_of("-:") != std::string_view::npos;
  const std::int64_t time_ns = is_utc ? fields.UtcTime("time") : fields.EpochTime("time");
  const std::int64_t units = fields.Price("price");
  if (!fields.status().ok()) {
    return std::unexpected(lines_->LineError(fields.status().message()));
  }
  price.time_ns = time_ns;
  price.price = units;
  return true;
}

}  // namespace lockstep
