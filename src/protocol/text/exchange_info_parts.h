// Splits a GET exchangeInfo response, so that the responses of several clusters can be merged.
//
// Threads: any; these are plain values.
#pragma once

#include <string>
#include <string_view>
#include <vector>

#include "base/status.h"

namespace lockstep {

// One element of "symbols", exactly as the symbol's cluster wrote it.
struct ListedSymbol {
  std::string symbol;
  std::string status;  // "TRADING"
  std::string json;

  friend bool operator==(const ListedSymbol&, const ListedSymbol&) = default;
};

struct ExchangeInfoParts {
  std::string rate_limits;  // a JSON array
  std::vector<ListedSymbol> symbols;

  friend bool operator==(const ExchangeInfoParts&, const ExchangeInfoParts&) = default;
};

// kCorruption: `json` is not an exchangeInfo response.
[[nodiscard]] Result<ExchangeInfoParts> SplitExchangeInfo(std::string_view json);

// `now_ns`: wall clock.
[[nodiscard]] std::string JoinExchangeInfo(const ExchangeInfoParts& parts, std::int64_t now_ns);

}  // namespace lockstep
