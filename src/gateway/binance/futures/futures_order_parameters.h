// Reads the order requests of /fapi, as order_request.h does for spot.
#pragma once

#include "gateway/binance/common/order_request.h"

namespace lockstep {

[[nodiscard]] PlaceRequest ReadFuturesOrder(ParameterReader& reader, const RequestId& id);
// BOTH if the parameter was not sent.
[[nodiscard]] sbe::HoldingSide::Value ReadPositionSide(ParameterReader& reader);
// The same for an order with a trigger.
[[nodiscard]] PlaceRequest ReadAlgoOrder(ParameterReader& reader, const RequestId& id);
[[nodiscard]] ReplaceRequest ReadModification(ParameterReader& reader);

}  // namespace lockstep
