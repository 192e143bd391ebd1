// The rows of the futures history lists as Binance JSON. Orders are in futures_order_json.h.
#pragma once

#include "history/api/history.h"
#include "protocol/reference_data.h"
#include "protocol/text/json_writer.h"

namespace lockstep {

void WriteUserTrade(JsonWriter& json, const StoredFill& fill, const SymbolInfo& symbol);
void WriteOrderModification(JsonWriter& json, const StoredModification& modification,
                            const StoredOrder& order, const SymbolInfo& symbol);
void WriteMarginChange(JsonWriter& json, const StoredMarginChange& change,
                       const SymbolInfo& symbol);
void WritePastOpenInterest(JsonWriter& json, const StoredOpenInterest& interest,
                           const SymbolInfo& symbol);

}  // namespace lockstep
