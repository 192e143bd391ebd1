// Reads the parameters of futures orders. Errors are reported in the reader.
#pragma once

#include "gateway/api/api_call.h"
#include "gateway/api/parameter_reader.h"
#include "gateway/binance/common/order_request.h"

namespace lockstep {

[[nodiscard]] PlaceRequest ReadFuturesOrder(ParameterReader& reader, const ApiCall& call);
// Reads a conditional order.
[[nodiscard]] PlaceRequest ReadAlgoOrder(ParameterReader& reader, const ApiCall& call);
[[nodiscard]] ReplaceRequest ReadModification(ParameterReader& reader);
// Returns BOTH if the parameter is missing.
[[nodiscard]] sbe::HoldingSide::Value ReadPositionSide(ParameterReader& reader);

}  // namespace lockstep
