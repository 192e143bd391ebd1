// Reads the parameters of futures orders. Errors are reported in the reader.
#pragma once

#include "gateway/api/api_call.h"
#include "gateway/api/parameter_reader.h"
#include "gateway/binance/common/order_request.h"
#include "protocol/contract_mark.h"

namespace lockstep {

[[nodiscard]] PlaceRequest ReadFuturesOrder(ParameterReader& reader, const ApiCall& call);
[[nodiscard]] PlaceRequest ReadAlgoOrder(ParameterReader& reader, const ApiCall& call);
[[nodiscard]] ReplaceRequest ReadModification(ParameterReader& reader);
// Limits an order from ReadFuturesOrder to what kPermissionReduce allows: it closes a position at
// once, at most 0.1 % worse than the mark. Returns false if the order is of another kind, or the
// mark is stale.
[[nodiscard]] bool ConfineToClosing(PlaceRequest& request, const ContractMark& mark);
// Returns BOTH if the parameter is missing.
[[nodiscard]] sbe::HoldingSide::Value ReadPositionSide(ParameterReader& reader);

}  // namespace lockstep
