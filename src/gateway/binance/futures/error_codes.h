// The errors of /fapi that differ from those of spot, as clients of Binance's futures compare them.
#pragma once

#include <string_view>

#include "gateway/api/api_error.h"
#include "lockstep_sbe/RejectReason.h"

namespace lockstep {

[[nodiscard]] ApiError FuturesError(sbe::RejectReason::Value reason, RefusedAction action);
// With the status 400.
[[nodiscard]] ApiError FuturesError(int code, std::string_view text);

}  // namespace lockstep
