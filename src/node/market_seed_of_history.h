// Provides the data with which market data continue after a restart: reads them from history and
// converts them to the form of the streams. History and market data do not know each other.
#pragma once

#include "base/status.h"
#include "history/history_recorder.h"
#include "market_data/streams/market/market_seed.h"

namespace lockstep {

[[nodiscard]] SymbolSeed SeedOf(StoredMarket market);
// Call this before the recorder's Start. Errors: those of its store.
[[nodiscard]] Result<MarketSeed> ReadMarketSeed(const HistoryRecorder& history);

}  // namespace lockstep
