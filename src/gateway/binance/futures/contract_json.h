// Contract specs, index constituents and leverage brackets as Binance JSON.
#pragma once

#include <cstdint>
#include <string>

#include "protocol/contracts.h"
#include "protocol/reference_data.h"
#include "protocol/text/json_writer.h"

namespace lockstep {

void WriteBrackets(JsonWriter& json, const SymbolInfo& symbol);
void WriteConstituents(JsonWriter& json, const SymbolInfo& symbol, const FeedRows& feeds,
                       std::int64_t now_ns);
void WriteFuturesSymbol(JsonWriter& json, const SymbolInfo& symbol);

// Returns the maximum position notional at this leverage, as a whole number in a string.
[[nodiscard]] std::string MaxNotional(const SymbolInfo& symbol, int leverage);

}  // namespace lockstep
