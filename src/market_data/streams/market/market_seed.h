// Results of trades before the part of the log that a start replays. They come from history at the
// start, so that candles, 24-hour statistics and last prices continue as if the process had never
// ended.
#pragma once

#include <cstdint>
#include <map>
#include <vector>

#include "base/strong_id.h"
#include "market_data/streams/market/candle_fold.h"
#include "protocol/candle.h"

namespace lockstep {

// The last trade of a symbol, for its statistics; trade_id 0: there was none.
struct LastTrade {
  std::uint64_t trade_id = 0;
  std::int64_t price_ticks = 0;
  std::int64_t quantity_lots = 0;
  std::int64_t time_ns = 0;
};

struct SymbolSeed {
  // The minutes with trades in the last 24 hours and one minute, in order of time. Older ones may
  // be missing or present. The minute of the last trade is taken from `present`.
  std::vector<Candle> minutes;
  // For each interval, the candle that contains the last trade. The second's may be missing
  // (trade_count 0): its trades are then counted from the minute on.
  CandleFold::Candles present{};
  LastTrade last;
};

struct MarketSeed {
  // The seed contains every trade up to this entry, and none after it. -1: the seed is empty.
  std::int64_t position = -1;
  std::map<SymbolId, SymbolSeed> symbols;
};

}  // namespace lockstep
