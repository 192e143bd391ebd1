// Applies the symbol's filters to a test order: every check that needs neither the book nor
// balances, in the engine's order.
#pragma once

#include <optional>

#include "gateway/api/api_error.h"
#include "gateway/binance/common/order_request.h"

namespace lockstep {

[[nodiscard]] std::optional<ApiError> CheckFilters(const PlaceRequest& request);

}  // namespace lockstep
