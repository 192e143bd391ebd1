#include "gateway/binance/spot/order_responses.h"

#include <algorithm>
#include <cstddef>
#include <cstdint>
#include <span>
#include <string>
#include <string_view>
#include <vector>

#include "gateway/api/api_call.h"
#include "gateway/api/api_error.h"
#include "gateway/api/command_outcome.h"
#include "gateway/api/engine_queries.h"
#include "gateway/binance/common/order_request.h"
#include "gateway/binance/spot/order_json.h"
#include "history/api/history.h"
#include "protocol/text/json_writer.h"

namespace lockstep {
namespace {

using Reason = sbe::RejectReason;

constexpr std::size_t kTypicalResponseBytes = 768;

bool IsOk(const ApiResponse& response) { return response.status == 200; }

ApiResponse RejectionResponse(Reason::Value reason, RejectedAction action) {
  return ErrorResponse(MakeError(reason, action));
}

// The response to a duplicate request if too little of the original outcome can be rebuilt.
ApiResponse Unexpected() { return ErrorResponse(MakeError(ErrorKind::kUnexpectedResponse)); }

// The response to a command that did not produce the expected order or order list.
ApiResponse FailureResponse(const CommandOutcome& outcome, RejectedAction action) {
  if (!outcome.WasRejected()) {
    return Unexpected();
  }
  // A cancelReplace rejects its cancel first and its new order last.
  return RejectionResponse(
      action == RejectedAction::kPlace ? outcome.rejects.back() : outcome.rejects.front(), action);
}

// Returns whether history lacks one half of an executed cancelReplace.
bool IsIncomplete(const CommandOutcome& outcome) {
  if (!outcome.replayed) {
    return false;
  }
  const ReplayedRequest& replayed = *outcome.replayed;
  const bool lacks_cancel =
      replayed.status == sbe::OrderStatus::CANCELED && outcome.cancelled.empty();
  return lacks_cancel || (replayed.reason == Reason::NONE && !outcome.placed);
}

ApiResponse PreallocatedResponse() {
  ApiResponse response;
  response.body.reserve(kTypicalResponseBytes);
  return response;
}

std::string_view ResultName(const ApiResponse* response) {
  if (response == nullptr) {
    return "NOT_ATTEMPTED";
  }
  return IsOk(*response) ? "SUCCESS" : "FAILURE";
}

void WriteHalves(JsonWriter& json, const ApiResponse& cancel, const ApiResponse* place) {
  json.BeginObject();
  json.Field("cancelResult", ResultName(&cancel));
  json.Field("newOrderResult", ResultName(place));
  json.RawField("cancelResponse", cancel.body);
  json.RawField("newOrderResponse",
                place == nullptr ? std::string_view("null") : std::string_view(place->body));
  json.EndObject();
}

// Finds the order that the request named. The other orders of its list are cancelled with it.
const StoredOrder& FindRequested(const OrderIds& ids, const std::vector<StoredOrder>& orders) {
  const auto named = std::ranges::find_if(orders, [&](const StoredOrder& order) {
    return ids.order_id.IsNone() ? order.client_order_id == ids.client_order_id
                                 : order.order_id == ids.order_id;
  });
  return named == orders.end() ? orders.front() : *named;
}

}  // namespace

ApiResponse PlaceResponse(const ResponseStyle& style, const PlaceRequest& request,
                          const CommandOutcome& outcome) {
  if (!outcome.placed) {
    return FailureResponse(outcome, RejectedAction::kPlace);
  }
  ApiResponse response = PreallocatedResponse();
  if (request.response_type == ResponseType::kFull && outcome.fills.size() > 1) {
    constexpr std::size_t kFillBytes = 144;
    response.body.reserve(kTypicalResponseBytes + kFillBytes * outcome.fills.size());
  }
  JsonWriter json(response.body, style.microseconds);
  if (!outcome.replayed) {
    WritePlaced(json, *outcome.placed, outcome.fills, style.reference, request.response_type);
    return response;
  }
  // History has the order's current state, which may include later amends.
  StoredOrder order = *outcome.placed;
  order.client_order_id = request.client_order_id;
  if (request.quantity != 0) {
    order.quantity = request.quantity;
  }
  WritePlaced(json, order, outcome.fills, style.reference, request.response_type);
  return response;
}

ApiResponse CancelResponse(const ResponseStyle& style, const CancelRequest& request,
                           const CommandOutcome& outcome) {
  if (outcome.cancelled.empty()) {
    return FailureResponse(outcome, RejectedAction::kCancel);
  }
  ApiResponse response = PreallocatedResponse();
  JsonWriter json(response.body, style.microseconds);
  WriteCancelled(json, FindRequested(request.order, outcome.cancelled), request.client_order_id,
                 style.reference);
  return response;
}

ApiResponse CancelAllAfterResponse(std::int64_t countdown_ms, const CommandOutcome& outcome) {
  if (outcome.WasRejected()) {
    return RejectionResponse(outcome.rejects.front(), RejectedAction::kCancel);
  }
  return {.body = R"({"countdownTime":")" + std::to_string(countdown_ms) + "\"}"};
}

ApiResponse AmendResponse(const ResponseStyle& style, const CommandOutcome& outcome) {
  if (!outcome.amended) {
    return FailureResponse(outcome, RejectedAction::kAmend);
  }
  const StoredOrder& order = *outcome.amended;
  const std::string_view old_id =
      order.cancel_client_order_id.empty() ? order.client_order_id : order.cancel_client_order_id;
  ApiResponse response = PreallocatedResponse();
  JsonWriter json(response.body, style.microseconds);
  WriteAmended(json, order, outcome.execution_id, old_id, style.reference);
  return response;
}

ApiResponse CancelReplaceResponse(const ResponseStyle& style, const CancelReplaceRequest& request,
                                  const CommandOutcome& outcome) {
  const bool cancelled = !outcome.cancelled.empty();
  if ((!cancelled && !outcome.WasRejected()) || IsIncomplete(outcome)) {
    return Unexpected();
  }
  if (!cancelled && !IsCancelRejection(outcome.rejects.front())) {
    // The engine rejected the command before attempting either half.
    return RejectionResponse(outcome.rejects.front(), RejectedAction::kPlace);
  }
  const ApiResponse cancel =
      cancelled ? CancelResponse(style, request.cancel, outcome)
                : RejectionResponse(outcome.rejects.front(), RejectedAction::kCancel);
  const bool attempted = cancelled || outcome.placed || outcome.rejects.size() > 1;
  if (!attempted) {
    return CombineHalves(cancel, nullptr);
  }
  const ApiResponse place = PlaceResponse(style, request.place, outcome);
  return CombineHalves(cancel, &place);
}

ApiResponse PlaceListResponse(const ResponseStyle& style, const CommandOutcome& outcome,
                              ResponseType response_type) {
  if (!outcome.list) {
    return FailureResponse(outcome, RejectedAction::kPlace);
  }
  ApiResponse response = PreallocatedResponse();
  JsonWriter json(response.body, style.microseconds);
  WriteOrderList(json, *outcome.list, style.reference, [&] {
    for (const StoredOrder& order : outcome.listed) {
      if (order.attributes.list_id != outcome.list->list_id) {
        continue;
      }
      const bool has_fills = outcome.placed && outcome.placed->order_id == order.order_id;
      WritePlaced(json, order, has_fills ? std::span(outcome.fills) : std::span<const StoredFill>(),
                  style.reference, response_type);
    }
  });
  return response;
}

ApiResponse CancelListResponse(const ResponseStyle& style, const CancelListRequest& request,
                               const CommandOutcome& outcome) {
  if (!outcome.list) {
    return FailureResponse(outcome, RejectedAction::kCancel);
  }
  ApiResponse response = PreallocatedResponse();
  JsonWriter json(response.body, style.microseconds);
  WriteOrderList(json, *outcome.list, style.reference, [&] {
    for (const StoredOrder& order : outcome.listed) {
      if (order.attributes.list_id == outcome.list->list_id) {
        WriteCancelled(json, order, request.client_order_id, style.reference);
      }
    }
  });
  return response;
}

ApiResponse CombineHalves(const ApiResponse& cancel, const ApiResponse* place) {
  ApiResponse response = PreallocatedResponse();
  JsonWriter json(response.body);
  const bool placed = place != nullptr && IsOk(*place);
  if (IsOk(cancel) && placed) {
    WriteHalves(json, cancel, place);
    return response;
  }
  const ApiError error = MakeError(IsOk(cancel) || placed ? ErrorKind::kCancelReplacePartly
                                                          : ErrorKind::kCancelReplaceFailed);
  response.status = error.status;
  json.BeginObject();
  json.Field("code", error.code);
  json.Field("msg", error.message);
  json.Key("data");
  WriteHalves(json, cancel, place);
  json.EndObject();
  return response;
}

}  // namespace lockstep
