// The market state of a symbol that history provides at startup, so that the candle streams and the
// 24-hour ticker continue after a restart.
#pragma once

#include <array>
#include <cstdint>
#include <vector>

#include "base/status.h"
#include "base/strong_id.h"
#include "history/api/history.h"
#include "history/store/store.h"
#include "protocol/candle.h"

namespace lockstep {

struct StoredMarket {
  SymbolId symbol;
  StoredTrade last_trade;  // the newest stored trade
  // For each CandleInterval: the candle that contains the newest trade.
  std::array<Candle, kCandleIntervals> current{};
  // The 1m candles with trades, oldest first: the newest trade's candle, and all that may overlap
  // the 24 hours before that trade.
  std::vector<Candle> minutes;
};

// The newest trade of each symbol that has trades, sorted by symbol.
[[nodiscard]] Result<std::vector<NewestTrade>> FindNewestTrades(const HistoryStore& store);
// Returns kNotFound if the symbol has no trades.
[[nodiscard]] Result<StoredMarket> LoadStoredMarket(const HistoryStore& store, SymbolId symbol);
[[nodiscard]] Result<std::vector<StoredMarket>> LoadStoredMarkets(const HistoryStore& store);

}  // namespace lockstep
