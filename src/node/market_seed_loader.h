// Reads the market state from history and converts it into the seed from which market data
// continues after a restart. History and market data do not know each other.
#pragma once

#include "base/status.h"
#include "history/history_recorder.h"
#include "market_data/streams/market/market_seed.h"

namespace lockstep {

[[nodiscard]] SymbolSeed SeedOf(StoredMarket market);
// Call before the recorder's Start. Returns the store's errors.
[[nodiscard]] Result<MarketSeed> ReadMarketSeed(const HistoryRecorder& history);

}  // namespace lockstep
