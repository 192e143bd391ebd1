#include "gateway/binance/spot/list_endpoints.h"

#include <optional>

#include "gateway/binance/common/history_range.h"
#include "gateway/binance/spot/order_json.h"
#include "gateway/binance/spot/order_responses.h"
#include "protocol/text/json_writer.h"

namespace lockstep {
namespace {

// The maximum time between startTime and endTime.
constexpr int kMaxRangeHours = 24;

auto ListWriter(const ReferenceData& reference) {
  return [&reference](JsonWriter& json, const StoredOrderList& list) {
    WriteOrderList(json, list, reference);
  };
}

}  // namespace

void ListEndpoints::Place(const ApiCall& call, ParameterReader& reader, ListKind kind) {
  const PlaceListRequest request = ReadPlaceList(reader, kind, call.identity.request_id);
  if (!ValidateParameters(call, reader)) {
    return;
  }
  SubmitOrders(call, request.symbol->id, CommandBytes::PlaceList(request, call.identity.request_id),
               request.legs.size() + (request.working ? 1 : 0),
               [style = ResponseStyle{state_.reference, call.microseconds},
                response_type = request.response_type](const CommandOutcome& outcome) {
                 return PlaceListResponse(style, outcome, response_type);
               });
}

void ListEndpoints::Cancel(const ApiCall& call, ParameterReader& reader) {
  const CancelListRequest request = ReadCancelList(reader, call.identity.request_id);
  if (!ValidateParameters(call, reader)) {
    return;
  }
  submitter_.Submit(
      call, request.symbol->id, CommandBytes::CancelList(request, call.identity.request_id),
      [style = ResponseStyle{state_.reference, call.microseconds}, request](
          const CommandOutcome& outcome) { return CancelListResponse(style, request, outcome); });
}

void ListEndpoints::Status(const ApiCall& call, ParameterReader& reader) {
  const OrderListIds ids = ReadOrderListIds(reader, "origClientOrderId");
  if (!ValidateParameters(call, reader)) {
    return;
  }
  history_.RespondWithOrder(
      call,
      [account = call.identity.account, ids](const HistoryView& view) {
        auto list = ids.list_id == 0 ? view.OrderListByClientId(account, ids.client_id)
                                     : view.OrderList(account, ids.list_id);
        const bool is_other = list && !ids.client_id.empty() && list->client_id != ids.client_id;
        return is_other ? std::nullopt : list;
      },
      ListWriter(state_.reference));
}

void ListEndpoints::Open(const ApiCall& call, ParameterReader& reader) {
  if (!ValidateParameters(call, reader)) {
    return;
  }
  history_.RespondWithOpen(call,
                           {.account = call.identity.account, .selection = OpenSelection::kLists},
                           [this](JsonWriter& json, const OpenPiece& piece) {
                             for (const StoredOrderList& list : piece.lists) {
                               WriteOrderList(json, list, state_.reference);
                             }
                           });
}

void ListEndpoints::All(const ApiCall& call, ParameterReader& reader) {
  const HistoryRange range =
      ReadRange(reader, {.from_id_name = "fromId", .max_hours = kMaxRangeHours});
  if (!ValidateParameters(call, reader)) {
    return;
  }
  history_.RespondWithRows(
      call,
      [account = call.identity.account, range](const HistoryView& view) {
        return view.OrderLists(account, range);
      },
      ListWriter(state_.reference));
}

}  // namespace lockstep
