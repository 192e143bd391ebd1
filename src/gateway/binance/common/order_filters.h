// The symbol's filters for a test order: everything that the engine would refuse without looking at
// the book or balances, in the engine's order.
#pragma once

#include <optional>

#include "gateway/api/api_error.h"
#include "gateway/binance/common/order_request.h"

namespace lockstep {

[[nodiscard]] std::optional<ApiError> CheckFilters(const PlaceRequest& request);

}  // namespace lockstep
