// Finds the time and the price among the columns of a price file, and never guesses.
//
// A column counts only if the user names it, the header does, or every field of the first row fits
// a known layout: time,price[,symbol], Kraken's trades, or Binance's trades, aggTrades and klines.
// Titles may precede the table. Its separator is a tab, ';', '|', ',' or a space.
//
// Errors: kCorruption names the problem and the fix, but not the file.
// Threads: any.
#pragma once

#include <cstddef>
#include <cstdint>
#include <span>
#include <string>

#include "base/status.h"
#include "base/tables/row_fields.h"
#include "services/feeder/price_fields.h"
#include "services/feeder/price_file.h"

namespace lockstep {

// Columns count from 0.
struct PriceColumns {
  static constexpr std::size_t kNone = SIZE_MAX;

  std::size_t time = kNone;
  std::size_t date = kNone;  // completes a time of day
  std::size_t price = kNone;
  std::size_t symbol = kNone;
  // The symbol column has the venue's names, not ours, so it only needs to tell symbols apart.
  bool has_foreign_symbols = false;
  std::size_t count = 0;
};

struct PriceTable {
  PriceColumns columns;
  char separator = ',';
  std::size_t first_row = 0;  // index of the first line after titles and header
  std::string header = {};    // the line, if there is one
};

// `names` is a header, or the keys of a JSON object.
[[nodiscard]] Result<PriceColumns> FindNamedColumns(const RowFields& names,
                                                    const PriceFileOptions& options);

// `lines` are the file's first lines, without the empty ones. Sets `bad_line` to the index of the
// line that an error is about.
[[nodiscard]] Result<PriceTable> FindPriceTable(std::span<const std::string> lines,
                                                const PriceFileOptions& options,
                                                std::size_t& bad_line);

}  // namespace lockstep
