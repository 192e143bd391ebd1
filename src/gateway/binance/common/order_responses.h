// Makes the answers to order commands from what the engine did.
//
// The makers hold copies of their requests, since they run later, when the events come.
#pragma once

#include <optional>
#include <string>

#include "gateway/api/api_call.h"
#include "gateway/api/command_outcome.h"
#include "gateway/binance/common/list_request.h"
#include "gateway/binance/common/order_request.h"
#include "protocol/reference_data.h"

namespace lockstep {

// How answers are written for this client.
struct AnswerStyle {
  const ReferenceData& reference;
  bool microseconds = false;
};

// For an edge, which sends the request again when it has fetched the money.
[[nodiscard]] ApiAnswer AskingForFunds(const AnswerStyle& style, const MissingFunds& missing);
[[nodiscard]] ApiAnswer AnswerPlace(const AnswerStyle& style, const PlaceRequest& request,
                                    const CommandOutcome& outcome);
[[nodiscard]] ApiAnswer AnswerCancel(const AnswerStyle& style, const CancelRequest& request,
                                     const CommandOutcome& outcome);
[[nodiscard]] ApiAnswer AnswerCancelAllAfter(std::int64_t countdown_ms,
                                             const CommandOutcome& outcome);
[[nodiscard]] ApiAnswer AnswerCancelAll(const AnswerStyle& style, const RequestId& id,
                                        const CommandOutcome& outcome);
[[nodiscard]] ApiAnswer AnswerAmend(const AnswerStyle& style, const CommandOutcome& outcome);
[[nodiscard]] ApiAnswer AnswerCancelReplace(const AnswerStyle& style,
                                            const CancelReplaceRequest& request,
                                            const CommandOutcome& outcome);

// `response`: as the request has chosen.
[[nodiscard]] ApiAnswer AnswerPlaceList(const AnswerStyle& style, const CommandOutcome& outcome,
                                        ResponseType response);
[[nodiscard]] ApiAnswer AnswerCancelList(const AnswerStyle& style, const CancelListRequest& request,
                                         const CommandOutcome& outcome);

// Combines both halves of a cancelReplace into its answer. `place` null: it was not attempted.
[[nodiscard]] ApiAnswer CombineHalves(const ApiAnswer& cancel, const ApiAnswer* place);

}  // namespace lockstep
