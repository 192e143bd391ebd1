// The parameters that Binance documents for each futures endpoint, and what becomes of the others.
//
// Shape: Binance's futures ignore unknown parameters, treat empty ones as missing, and accept names
// in any case. A documented parameter has a meaning, so it must never be dropped: it stays unread
// here, and ValidateParameters rejects the request if the endpoint does not read it.
//
// Threads: pure.
#pragma once

#include <optional>

#include "gateway/api/api_error.h"
#include "gateway/api/endpoint.h"
#include "gateway/api/parameters.h"

namespace lockstep {

// Removes empty parameters, gives documented ones their documented spelling, and marks all others
// as read. The endpoint can still read those. Error: kDuplicateParameter, if two documented names
// differ only in case.
[[nodiscard]] std::optional<ApiError> NormalizeFuturesParameters(EndpointId endpoint,
                                                                 Parameters& parameters);
// The same for one order of the endpoint `batch`.
[[nodiscard]] std::optional<ApiError> NormalizeFuturesBatchOrder(EndpointId batch,
                                                                 Parameters& order);

}  // namespace lockstep
