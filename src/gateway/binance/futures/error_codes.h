// The futures errors that differ from spot's, exactly as Binance futures clients expect them.
#pragma once

#include <cstdint>
#include <string_view>

#include "gateway/api/api_call.h"
#include "gateway/api/api_error.h"
#include "gateway/api/command_outcome.h"
#include "lockstep_sbe/RejectReason.h"
#include "lockstep_sbe/Side.h"
#include "protocol/reference_data.h"

namespace lockstep {

// Translates an engine reject reason. `action` is kAmend for the modification of an order.
[[nodiscard]] ApiError FuturesError(sbe::RejectReason::Value reason, RejectedAction action);
// Returns an error with HTTP status 400.
[[nodiscard]] ApiError FuturesError(int code, std::string_view text);
// The response to a command that did not produce its expected event.
[[nodiscard]] ApiResponse FuturesFailure(const CommandOutcome& outcome, RejectedAction action);

struct PricedOrder {
  sbe::Side::Value side = sbe::Side::NONE;
  std::int64_t price_ticks = 0;  // 0: the book gives the price
  bool is_market = false;
};
// The engine has one reject reason for all prices outside the band, but Binance has three errors.
// `mark` is the contract's latest mark price, or 0 if none is known.
[[nodiscard]] ApiError BandError(const SymbolInfo& contract, const PricedOrder& order,
                                 std::int64_t mark);

}  // namespace lockstep
