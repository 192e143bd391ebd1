// The exchange's symbols and limits: GET exchangeInfo.
#pragma once

#include "gateway/api/api_call.h"
#include "gateway/api/parameter_reader.h"
#include "gateway/binance/common/gateway_state.h"

namespace lockstep {

void AnswerExchangeInfo(const ApiCall& call, ParameterReader& reader, const GatewayState& state);

}  // namespace lockstep
