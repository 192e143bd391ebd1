// Reads saved prices of one symbol: a table with the columns time and price, or a JSON object with
// these fields on each line. With a column or field symbol, rows of other symbols are left out.
//
//     time,price                                  {"time":"2026-05-01T12:00:00Z","price":60000.5}
//     2026-05-01T12:00:00Z,60000.5
//     1777636801000,60001
//
// A time is one of RFC 3339, or a number since 1970 whose size shows its unit. The file may be as
// LineReader and TableReader allow: gzip, UTF-16, any line end and separator, quotes, empty rows. A
// table without a header has the columns in the order time, price, symbol.
//
// Threads: none of its own.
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
  // kIoError, kInvalidArgument: as LineReader::Open.
  [[nodiscard]] static Result<std::unique_ptr<PriceFile>> Open(const std::string& path,
                                                               std::string_view symbol);
  PriceFile(const PriceFile&) = delete;
  PriceFile& operator=(const PriceFile&) = delete;

  // Reads the next price. Returns false at the end of the file.
  // kCorruption: names the line and what is wrong there; `price` is unchanged. Numbers in
  // scientific notation are refused, because spreadsheets drop digits when they write them.
  [[nodiscard]] Result<bool> Next(VenuePrice& price);

 private:
  PriceFile(std::unique_ptr<LineReader> lines, std::string_view symbol);

  // Learns from the first line whether the file is a table or has an object on each line.
  [[nodiscard]] Status Begin();
  // These return false at the end. In a row of another symbol, they leave the price at 0.
  [[nodiscard]] Result<bool> NextRow(VenuePrice& price);
  [[nodiscard]] Result<bool> NextObject(VenuePrice& price);

  const std::unique_ptr<LineReader> lines_;
  const std::string symbol_;
  const std::string lower_symbol_;
  const std::array<std::string_view, 1> words_;
  const std::array<TableColumn, 3> columns_;
  TableReader table_;
  bool has_begun_ = false;
  bool has_objects_ = false;
};

}  // namespace lockstep
