// The data of a symbol's market that history provides at the start, so that the streams of candles
// and the 24-hour ticker can continue after a restart.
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
  StoredTrade last_trade;  // the newest stored one
  // For each CandleInterval: the candle that contains the newest trade.
  std::array<Candle, kCandleIntervals> current{};
  // Candles of 1m with trades, the oldest first: the one of the newest trade, and those that may be
  // within the 24 hours before it.
  std::vector<Candle> minutes;
};

// One for each symbol with trades, sorted by symbol.
[[nodiscard]] Result<std::vector<NewestTrade>> FindNewestTrades(const HistoryStore& store);
// kNotFound: the symbol has no trades.
[[nodiscard]] Result<StoredMarket> LoadStoredMarket(const HistoryStore& store, SymbolId symbol);
[[nodiscard]] Result<std::vector<StoredMarket>> LoadStoredMarkets(const HistoryStore& store);

}  // namespace lockstep
