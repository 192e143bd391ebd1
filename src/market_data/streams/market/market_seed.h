// The state left by trades that precede the replayed part of the log. History provides it at
// startup, so that candles, 24-hour statistics and last prices continue across a restart.
#pragma once

#include <cstdint>
#include <map>
#include <vector>

#include "base/strong_id.h"
#include "market_data/streams/market/candle_fold.h"
#include "protocol/candle.h"

namespace lockstep {

// A symbol's last trade, for its statistics. A trade_id of 0 means that there was none.
struct LastTrade {
  std::uint64_t trade_id = 0;
  std::int64_t price_ticks = 0;
  std::int64_t quantity_lots = 0;
  std::int64_t time_ns = 0;
};

struct SymbolSeed {
  // The minutes with trades in the last 24 hours plus one minute, in time order. Older minutes are
  // optional. The minute of the last trade is taken from `present`.
  std::vector<Candle> minutes;
  // For each interval, the candle that contains the last trade. The one-second candle may be
  // missing (trade_count 0); its trades then count only in the minute and longer intervals.
  CandleFold::Candles present{};
  LastTrade last;
};

struct MarketSeed {
  // The seed covers exactly the trades up to this log position; -1: the seed is empty.
  std::int64_t position = -1;
  std::map<SymbolId, SymbolSeed> symbols;
};

}  // namespace lockstep
