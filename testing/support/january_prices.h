// FTX's BTC-PERP in January 2022, from ../shared/data/klines.
#pragma once

#include <cstdint>
#include <string>
#include <string_view>
#include <vector>

#include "base/tables/line_reader.h"
#include "testing/support/shared_file.h"

namespace lockstep::testing {

// The opening price of each minute, in whole USDT. Empty: the file does not exist.
inline std::vector<std::int64_t> JanuaryPrices() {
  std::vector<std::int64_t> prices;
  // The columns are timestamp, open, high, low, close, volume.
  const auto lines = LineReader::Open(
      testing_system::SharedFile("data/klines/ftx_btc-perp_20211231-20220201_1m.csv.gz"));
  for (std::string_view line; lines && (*lines)->Next(line).value_or(false);) {
    if (!line.starts_with("timestamp")) {
      prices.push_back(std::stoll(std::string(line.substr(line.find(',') + 1))));
    }
  }
  return prices;
}

}  // namespace lockstep::testing
