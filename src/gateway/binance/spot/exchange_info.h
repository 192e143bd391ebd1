// GET /api/v3/exchangeInfo: the spot symbols, their filters, and the rate limits.
#pragma once

#include <cstdint>

#include "gateway/api/api_call.h"
#include "gateway/api/parameter_reader.h"
#include "gateway/binance/common/gateway_state.h"
#include "protocol/text/json_writer.h"

namespace lockstep {

void HandleExchangeInfo(const ApiCall& call, ParameterReader& reader, const GatewayState& state);

// Appends the symbol's filters under these rules to an open array.
void WriteSymbolFilters(JsonWriter& json, const SymbolInfo& symbol, std::uint32_t rules);

}  // namespace lockstep
