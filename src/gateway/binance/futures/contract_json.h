// Contract specs and leverage brackets as Binance JSON.
#pragma once

#include <string>

#include "protocol/reference_data.h"
#include "protocol/text/json_writer.h"

namespace lockstep {

void WriteBrackets(JsonWriter& json, const SymbolInfo& symbol);
void WriteFuturesSymbol(JsonWriter& json, const SymbolInfo& symbol);

// Returns the maximum position notional at this leverage, as a whole number in a string.
[[nodiscard]] std::string MaxNotional(const SymbolInfo& symbol, int leverage);

}  // namespace lockstep
