// Public market data that spot and futures share, as Binance JSON.
#pragma once

#include <cstdint>

#include "history/api/history.h"
#include "protocol/candle.h"
#include "protocol/reference_data.h"
#include "protocol/text/json_writer.h"

namespace lockstep {

inline constexpr std::uint32_t kMaxFuturesKlines = 1'500;

struct KlineRow {
  Candle candle;
  std::int64_t close_ns = 0;  // the open time of the next candle
};

void WriteMarketRow(JsonWriter& json, const StoredTrade& trade, const SymbolInfo& symbol);
void WriteMarketRow(JsonWriter& json, const StoredAggregateTrade& trade, const SymbolInfo& symbol);
void WriteMarketRow(JsonWriter& json, const KlineRow& row, const SymbolInfo& symbol);

// Appends PRICE_FILTER, LOT_SIZE and MARKET_LOT_SIZE to an open array.
void WritePriceAndLotFilters(JsonWriter& json, const SymbolInfo& symbol);

}  // namespace lockstep
