// Reads recorded prices of one symbol: a table with the columns time and price, or one JSON object
// with these fields per line. If there is a symbol column or field, skips other symbols.
//
//     time,price                                  {"time":"2026-05-01T12:00:00Z","price":60000.5}
//     2026-05-01T12:00:00Z,60000.5
//     1777636801000,60001
//
// A time is an RFC 3339 timestamp, or a Unix time whose magnitude gives its unit. The file may use
// anything that LineReader and TableReader accept: gzip, UTF-16, any line ending or separator,
// quotes, empty rows. Without a header, the column order is time, price, symbol.
//
// Threads: not synchronised.
#pragma once

#include <array>
#include <memory>
#include <string>
#include <string_view>

#include "base/status.h"
#include "feeder/venue_price.h"
#include "traffic/replay/line_reader.h"
#include "traffic/replay/table_reader.h"

namespace lockstep {

class PriceFile {
 public:
  // kIoError, kInvalidArgument: see LineReader::Open.
  [[nodiscard]] static Result<std::unique_ptr<PriceFile>> Open(const std::string& path,
                                                               std::string_view symbol);
  PriceFile(const PriceFile&) = delete;
  PriceFile& operator=(const PriceFile&) = delete;

  // Reads the next price. Returns false at the end of the file.
  // kCorruption names the line and the problem; `price` is unchanged. Scientific notation is
  // rejected, because spreadsheets drop digits when they write it.
  [[nodiscard]] Result<bool> Next(VenuePrice& price);

 private:
  PriceFile(std::unique_ptr<LineReader> lines, std::string_view symbol);

  // Detects from the first line whether the file is a table or JSON lines.
  [[nodiscard]] Status Begin();
  // Both return false at the end of the file. For another symbol's row, they leave the price at 0.
  [[nodiscard]] Result<bool> NextRow(VenuePrice& price);
  [[nodiscard]] Result<bool> NextObject(VenuePrice& price);

  const std::unique_ptr<LineReader> lines_;
  const std::string symbol_;
  const std::string lower_symbol_;
  const std::array<std::string_view, 1> words_;
  const std::array<TableColumn, 3> columns_;
  TableReader table_;
  bool has_started_ = false;
  bool has_objects_ = false;
};

}  // namespace lockstep
