// Rows of public lists in the dialect's JSON.
#pragma once

#include <cstdint>

#include "history/api/history.h"
#include "protocol/candle.h"
#include "protocol/reference_data.h"
#include "protocol/text/json_writer.h"

namespace lockstep {

struct KlineRow {
  Candle candle;
  std::int64_t close_ns = 0;  // when the next candle begins
};

void WriteMarketRow(JsonWriter& json, const StoredTrade& trade, const SymbolInfo& symbol);
void WriteMarketRow(JsonWriter& json, const StoredAggregateTrade& trade, const SymbolInfo& symbol);
void WriteMarketRow(JsonWriter& json, const KlineRow& row, const SymbolInfo& symbol);

}  // namespace lockstep
