// GET /api/v3/exchangeInfo: the spot symbols, their filters, and the rate limits.
#pragma once

#include "gateway/api/api_call.h"
#include "gateway/api/parameter_reader.h"
#include "gateway/binance/common/gateway_state.h"

namespace lockstep {

void HandleExchangeInfo(const ApiCall& call, ParameterReader& reader, const GatewayState& state);

}  // namespace lockstep
