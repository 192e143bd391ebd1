// Reads a NewOrderList. FIX describes a list by each order's triggering instructions, which must
// match what the engine will do. The engine checks the orders' types, sides and quantities.
#pragma once

#include "gateway/api/api_error.h"
#include "gateway/binance/common/order_request.h"
#include "gateway/fix/codec/message.h"
#include "protocol/reference_data.h"

namespace lockstep::fix::binance {

// The message must have passed Validate.
[[nodiscard]] ApiResult<PlaceListRequest> ReadListRequest(const Message& message,
                                                          const ReferenceData& reference);

}  // namespace lockstep::fix::binance
