// The futures errors that differ from spot's, exactly as Binance futures clients expect them.
#pragma once

#include <string_view>

#include "gateway/api/api_call.h"
#include "gateway/api/api_error.h"
#include "gateway/api/command_outcome.h"
#include "lockstep_sbe/RejectReason.h"

namespace lockstep {

// Translates an engine reject reason. `action` is kAmend for the modification of an order.
[[nodiscard]] ApiError FuturesError(sbe::RejectReason::Value reason, RejectedAction action);
// Returns an error with HTTP status 400.
[[nodiscard]] ApiError FuturesError(int code, std::string_view text);
// The response to a command that did not produce its expected event.
[[nodiscard]] ApiResponse FuturesFailure(const CommandOutcome& outcome, RejectedAction action);

}  // namespace lockstep
