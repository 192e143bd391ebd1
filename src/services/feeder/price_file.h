// Reads recorded prices of one symbol: a table, or one JSON object per line.
//
//     time,price                                  {"time":"2026-05-01T12:00:00Z","price":60000.5}
//     2026-05-01T12:00:00Z,60000.5
//     1777636801000,60001
//
// price_columns.h finds the columns, and price_fields.h reads their values. The file may use
// anything that LineReader accepts (gzip, UTF-16, any line ending), or be the only file in a ZIP
// archive.
//
// Threads: any.
#pragma once

#include <string>
#include <vector>

#include "base/status.h"
#include "services/feeder/venue_price.h"

namespace lockstep {

struct PriceFileOptions {
  // If the file names symbols, the others are skipped. Empty: the file must have only one.
  // If no row names the symbol, the rows of its perpetual contract are read.
  std::string symbol = {};
  // A name from the header, or a number from 1. Empty: the file must make the column clear.
  std::string time_column = {};
  std::string price_column = {};
  char decimal_sign = 0;  // '.' or ','; 0: each number must make it clear
};

// Returns at least one price, in the order of their times.
// kIoError, kInvalidArgument: the file cannot be opened, or has no price of the symbol.
// kCorruption names the line, the problem and the fix.
[[nodiscard]] Result<std::vector<VenuePrice>> ReadPriceFile(const std::string& path,
                                                            const PriceFileOptions& options);

}  // namespace lockstep
