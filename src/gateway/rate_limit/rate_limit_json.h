// Rate limits as Binance JSON: without counts in exchangeInfo, with counts in responses. Disabled
// limits (0) are omitted.
#pragma once

#include <cstdint>
#include <optional>

#include "gateway/api/api_call.h"
#include "gateway/rate_limit/rate_limits.h"
#include "protocol/text/json_writer.h"

namespace lockstep {

// Each function appends elements to an array that the caller has opened.
void WriteOrderLimits(JsonWriter& json, const RateLimitSettings& settings,
                      const std::optional<OrderCounts>& counts);
void WriteWeightLimit(JsonWriter& json, const RateLimitSettings& settings,
                      std::optional<std::uint64_t> used);
void WriteRawRequestLimit(JsonWriter& json, const RateLimitSettings& settings);

}  // namespace lockstep
