// Applies the symbol's filters to a test order: every check that needs neither the book nor
// balances, in the engine's order.
#pragma once

#include <optional>

#include "gateway/api/api_error.h"
#include "gateway/binance/common/order_request.h"
#include "lockstep_sbe/RejectReason.h"

namespace lockstep {

// Returns whether a futures order can only reduce a position.
[[nodiscard]] bool IsReducing(const PlaceRequest& request);

// Returns the reason for which the engine would reject the order; NONE if it passes.
[[nodiscard]] sbe::RejectReason::Value FindFilterFailure(const PlaceRequest& request);
// The same, as a spot error.
[[nodiscard]] std::optional<ApiError> CheckFilters(const PlaceRequest& request);

}  // namespace lockstep
