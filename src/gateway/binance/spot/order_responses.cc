#include "gateway/binance/spot/order_responses.h"

#include <algorithm>
#include <span>
#include <string>
#include <string_view>
#include <vector>

#include "gateway/binance/common/generated_order_id.h"
#include "gateway/binance/spot/order_json.h"
#include "protocol/text/json_writer.h"

namespace lockstep {
namespace {

using Reason = sbe::RejectReason;

constexpr std::size_t kUsualResponseBytes = 768;

bool IsOk(const ApiResponse& response) { return response.status == 200; }

bool IsAboutTheCancelledOrder(Reason::Value reason) {
  return reason == Reason::UNKNOWN_ORDER || reason == Reason::ORDER_ID_MISMATCH;
}

ApiResponse Refused(Reason::Value reason, RefusedAction action) {
  return AnswerOf(MakeError(reason, action));
}

// For a request that was executed in an earlier life of the process, if too little of its outcome
// is left.
ApiResponse Unexpected() { return AnswerOf(MakeError(ErrorKind::kUnexpectedResponse)); }

// Whether history lacks one half of a cancelReplace that was executed.
bool IsIncomplete(const CommandOutcome& outcome) {
  if (!outcome.replayed) {
    return false;
  }
  const Replayed& replayed = *outcome.replayed;
  const bool lacks_cancel =
      replayed.status == sbe::OrderStatus::CANCELED && outcome.cancelled.empty();
  return lacks_cancel || (replayed.reason == Reason::NONE && !outcome.placed);
}

ApiResponse WithRoom() {
  ApiResponse response;
  response.body.reserve(kUsualResponseBytes);
  return response;
}

std::string_view ResultWord(const ApiResponse* response) {
  if (response == nullptr) {
    return "NOT_ATTEMPTED";
  }
  return IsOk(*response) ? "SUCCESS" : "FAILURE";
}

void WriteHalves(JsonWriter& json, const ApiResponse& cancel, const ApiResponse* place) {
  json.BeginObject();
  json.Field("cancelResult", ResultWord(&cancel));
  json.Field("newOrderResult", ResultWord(place));
  json.Key("cancelResponse");
  json.Raw(cancel.body);
  json.Key("newOrderResponse");
  json.Raw(place == nullptr ? std::string_view("null") : std::string_view(place->body));
  json.EndObject();
}

// The order that the request named: others of its list are cancelled with it.
const StoredOrder& NamedBy(const OrderName& name, const std::vector<StoredOrder>& orders) {
  const auto named = std::ranges::find_if(orders, [&](const StoredOrder& order) {
    return name.order_id.IsNone() ? order.client_order_id == name.client_order_id
                                  : order.order_id == name.order_id;
  });
  return named == orders.end() ? orders.front() : *named;
}

}  // namespace

ApiResponse AskingForFunds(const ResponseStyle& style, const MissingFunds& missing) {
  ApiResponse response = AnswerOf(MakeError(ErrorKind::kFundsElsewhere));
  const AssetInfo* const asset = style.reference.FindAsset(missing.asset);
  response.details = R"("missing":{"asset":")" + (asset == nullptr ? std::string() : asset->name) +
                     R"(","units":)" + std::to_string(missing.units) + "}";
  return response;
}

ApiResponse AnswerPlace(const ResponseStyle& style, const PlaceRequest& request,
                        const CommandOutcome& outcome) {
  if (outcome.missing) {
    return AskingForFunds(style, *outcome.missing);
  }
  if (!outcome.placed) {
    return outcome.WasRejected() ? Refused(outcome.rejects.back(), RefusedAction::kPlace)
                                 : Unexpected();
  }
  ApiResponse response = WithRoom();
  JsonWriter json(response.body, style.microseconds);
  if (!outcome.replayed) {
    WritePlaced(json, *outcome.placed, outcome.fills, style.reference, request.response_type);
    return response;
  }
  // History shows the order as it is now. It may have been amended since.
  StoredOrder order = *outcome.placed;
  order.client_order_id = request.client_order_id;
  if (request.quantity != 0) {
    order.quantity = request.quantity;
  }
  WritePlaced(json, order, outcome.fills, style.reference, request.response_type);
  return response;
}

ApiResponse AnswerCancel(const ResponseStyle& style, const CancelRequest& request,
                         const CommandOutcome& outcome) {
  if (outcome.cancelled.empty()) {
    return outcome.WasRejected() ? Refused(outcome.rejects.front(), RefusedAction::kCancel)
                                 : Unexpected();
  }
  ApiResponse response = WithRoom();
  JsonWriter json(response.body, style.microseconds);
  WriteCancelled(json, NamedBy(request.order, outcome.cancelled), request.client_order_id,
                 style.reference);
  return response;
}

ApiResponse AnswerCancelAllAfter(std::int64_t countdown_ms, const CommandOutcome& outcome) {
  if (outcome.WasRejected()) {
    return Refused(outcome.rejects.front(), RefusedAction::kCancel);
  }
  ApiResponse response = WithRoom();
  response.body = R"({"countdownTime":")" + std::to_string(countdown_ms) + "\"}";
  return response;
}

ApiResponse AnswerCancelAll(const ResponseStyle& style, const RequestId& id,
                            const CommandOutcome& outcome) {
  if (outcome.WasRejected()) {
    return Refused(outcome.rejects.front(), RefusedAction::kCancel);
  }
  if (outcome.replayed && outcome.replayed->cumulative_quantity !=
                              static_cast<std::int64_t>(outcome.cancelled.size())) {
    return Unexpected();
  }
  if (outcome.cancelled.empty()) {
    return Refused(Reason::NO_OPEN_ORDERS, RefusedAction::kCancel);
  }
  ApiResponse response = WithRoom();
  JsonWriter json(response.body, style.microseconds);
  const auto write = [&](const StoredOrder& order) {
    WriteCancelled(json, order, MakeClientOrderId(id, order.order_id.value()), style.reference);
  };
  json.BeginArray();
  for (const StoredOrder& order : outcome.cancelled) {
    if (order.list_id == 0) {
      write(order);
    }
  }
  for (const StoredOrderList& list : outcome.ended_lists) {
    WriteOrderList(json, list, style.reference, [&] {
      for (const StoredOrder& order : outcome.cancelled) {
        if (order.list_id == list.list_id) {
          write(order);
        }
      }
    });
  }
  json.EndArray();
  return response;
}

ApiResponse AnswerAmend(const ResponseStyle& style, const CommandOutcome& outcome) {
  if (!outcome.amended) {
    return outcome.WasRejected() ? Refused(outcome.rejects.front(), RefusedAction::kAmend)
                                 : Unexpected();
  }
  const StoredOrder& order = *outcome.amended;
  const std::string_view old_id =
      order.cancel_client_order_id.empty() ? order.client_order_id : order.cancel_client_order_id;
  ApiResponse response = WithRoom();
  JsonWriter json(response.body, style.microseconds);
  WriteAmended(json, order, outcome.execution_id, old_id, style.reference);
  return response;
}

ApiResponse AnswerCancelReplace(const ResponseStyle& style, const CancelReplaceRequest& request,
                                const CommandOutcome& outcome) {
  const bool cancelled = !outcome.cancelled.empty();
  if ((!cancelled && !outcome.WasRejected()) || IsIncomplete(outcome)) {
    return Unexpected();
  }
  if (!cancelled && !IsAboutTheCancelledOrder(outcome.rejects.front())) {
    // Refused before either half was attempted.
    return Refused(outcome.rejects.front(), RefusedAction::kPlace);
  }
  const ApiResponse cancel = cancelled ? AnswerCancel(style, request.cancel, outcome)
                                       : Refused(outcome.rejects.front(), RefusedAction::kCancel);
  const bool attempted = cancelled || outcome.placed || outcome.rejects.size() > 1;
  if (!attempted) {
    return CombineHalves(cancel, nullptr);
  }
  const ApiResponse place = AnswerPlace(style, request.place, outcome);
  return CombineHalves(cancel, &place);
}

ApiResponse AnswerPlaceList(const ResponseStyle& style, const CommandOutcome& outcome,
                            ResponseType response_type) {
  if (!outcome.list) {
    return outcome.WasRejected() ? Refused(outcome.rejects.back(), RefusedAction::kPlace)
                                 : Unexpected();
  }
  ApiResponse response = WithRoom();
  JsonWriter json(response.body, style.microseconds);
  WriteOrderList(json, *outcome.list, style.reference, [&] {
    for (const StoredOrder& order : outcome.listed) {
      if (order.list_id != outcome.list->list_id) {
        continue;
      }
      const bool has_fills = outcome.placed && outcome.placed->order_id == order.order_id;
      WritePlaced(json, order, has_fills ? std::span(outcome.fills) : std::span<const StoredFill>(),
                  style.reference, response_type);
    }
  });
  return response;
}

ApiResponse AnswerCancelList(const ResponseStyle& style, const CancelListRequest& request,
                             const CommandOutcome& outcome) {
  if (!outcome.list) {
    return outcome.WasRejected() ? Refused(outcome.rejects.front(), RefusedAction::kCancel)
                                 : Unexpected();
  }
  ApiResponse response = WithRoom();
  JsonWriter json(response.body, style.microseconds);
  WriteOrderList(json, *outcome.list, style.reference, [&] {
    for (const StoredOrder& order : outcome.listed) {
      if (order.list_id == outcome.list->list_id) {
        WriteCancelled(json, order, request.client_order_id, style.reference);
      }
    }
  });
  return response;
}

ApiResponse CombineHalves(const ApiResponse& cancel, const ApiResponse* place) {
  ApiResponse response = WithRoom();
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
