// Makes the answers to order commands from what the engine did.
//
// The makers hold copies of their requests, since they run later, when the events come.
#pragma once

#include <optional>
#include <string>

#include "gateway/api/api_call.h"
#include "gateway/api/command_outcome.h"
#include "gateway/binance/common/order_request.h"
#include "gateway/binance/spot/order_parameters.h"
#include "protocol/reference_data.h"

namespace lockstep {

// How answers are written for this client.
struct ResponseStyle {
  const ReferenceData& reference;
  bool microseconds = false;
};

// For an edge, which sends the request again when it has fetched the money.
[[nodiscard]] ApiResponse AskingForFunds(const ResponseStyle& style, const MissingFunds& missing);
[[nodiscard]] ApiResponse AnswerPlace(const ResponseStyle& style, const PlaceRequest& request,
                                      const CommandOutcome& outcome);
[[nodiscard]] ApiResponse AnswerCancel(const ResponseStyle& style, const CancelRequest& request,
                                       const CommandOutcome& outcome);
[[nodiscard]] ApiResponse AnswerCancelAllAfter(std::int64_t countdown_ms,
                                               const CommandOutcome& outcome);
[[nodiscard]] ApiResponse AnswerCancelAll(const ResponseStyle& style, const RequestId& id,
                                          const CommandOutcome& outcome);
[[nodiscard]] ApiResponse AnswerAmend(const ResponseStyle& style, const CommandOutcome& outcome);
[[nodiscard]] ApiResponse AnswerCancelReplace(const ResponseStyle& style,
                                              const CancelReplaceRequest& request,
                                              const CommandOutcome& outcome);

// `response`: as the request has chosen.
[[nodiscard]] ApiResponse AnswerPlaceList(const ResponseStyle& style, const CommandOutcome& outcome,
                                          ResponseType response_type);
[[nodiscard]] ApiResponse AnswerCancelList(const ResponseStyle& style,
                                           const CancelListRequest& request,
                                           const CommandOutcome& outcome);

// Combines both halves of a cancelReplace into its answer. `place` null: it was not attempted.
[[nodiscard]] ApiResponse CombineHalves(const ApiResponse& cancel, const ApiResponse* place);

}  // namespace lockstep
