// Builds the responses to spot order commands from their outcomes.
#pragma once

#include "gateway/api/api_call.h"
#include "gateway/api/command_outcome.h"
#include "gateway/binance/common/order_request.h"
#include "protocol/reference_data.h"

namespace lockstep {

struct ResponseStyle {
  const ReferenceData& reference;
  bool microseconds = false;
};

// Whether a CancelReplace's rejection concerns its cancel rather than its new order.
[[nodiscard]] constexpr bool IsCancelRejection(sbe::RejectReason::Value reason) {
  using enum sbe::RejectReason::Value;
  return reason == UNKNOWN_ORDER || reason == ORDER_ID_MISMATCH || reason == CANCEL_RESTRICTED;
}

[[nodiscard]] ApiResponse PlaceResponse(const ResponseStyle& style, const PlaceRequest& request,
                                        const CommandOutcome& outcome);
[[nodiscard]] ApiResponse CancelResponse(const ResponseStyle& style, const CancelRequest& request,
                                         const CommandOutcome& outcome);
[[nodiscard]] ApiResponse CancelAllAfterResponse(std::int64_t countdown_ms,
                                                 const CommandOutcome& outcome);
[[nodiscard]] ApiResponse AmendResponse(const ResponseStyle& style, const CommandOutcome& outcome);
[[nodiscard]] ApiResponse CancelReplaceResponse(const ResponseStyle& style,
                                                const CancelReplaceRequest& request,
                                                const CommandOutcome& outcome);

[[nodiscard]] ApiResponse PlaceListResponse(const ResponseStyle& style,
                                            const CommandOutcome& outcome,
                                            ResponseType response_type);
[[nodiscard]] ApiResponse CancelListResponse(const ResponseStyle& style,
                                             const CancelListRequest& request,
                                             const CommandOutcome& outcome);

// Combines the two halves of a cancelReplace. `place` is null if it was not attempted.
[[nodiscard]] ApiResponse CombineHalves(const ApiResponse& cancel, const ApiResponse* place);

}  // namespace lockstep
