#include "gateway/binance/spot/list_endpoints.h"

#include <memory>
#include <optional>
#include <utility>
#include <vector>

#include "gateway/binance/common/history_range.h"
#include "gateway/binance/common/order_quota_guard.h"
#include "gateway/binance/spot/order_json.h"
#include "gateway/binance/spot/order_responses.h"
#include "protocol/text/json_writer.h"

namespace lockstep {
namespace {

// The longest time between startTime and endTime.
constexpr int kLongestLookupHours = 24;

}  // namespace

void ListEndpoints::Place(const ApiCall& call, ParameterReader& reader, ListKind kind) {
  const PlaceListRequest request = ReadPlaceList(reader, kind, call.identity.request_id);
  if (!IsComplete(call, reader)) {
    return;
  }
  // Each order of the list counts.
  std::vector<std::shared_ptr<OrderQuotaGuard>> counted;
  for (std::size_t i = 0; i < request.legs.size() + (request.working ? 1 : 0); ++i) {
    if (auto over_limit = state_.limits.TakeOrder(call.identity.account, call.received_ns)) {
      call.reply->Send(std::move(*over_limit));
      return;
    }
    counted.push_back(std::make_shared<OrderQuotaGuard>(state_, call));
  }
  desk_.Submit(
      call, request.symbol->id, CommandBytes::PlaceList(request, call.identity.request_id),
      [style = ResponseStyle{state_.reference, call.microseconds}, counted = std::move(counted),
       response_type = request.response_type](const CommandOutcome& outcome) {
        ApiResponse response = AnswerPlaceList(style, outcome, response_type);
        for (const auto& one : counted) {
          one->Settle(outcome.list.has_value(), response);
        }
        return response;
      });
}

void ListEndpoints::Cancel(const ApiCall& call, ParameterReader& reader) {
  const CancelListRequest request = ReadCancelList(reader, call.identity.request_id);
  if (!IsComplete(call, reader)) {
    return;
  }
  desk_.Submit(
      call, request.symbol->id, CommandBytes::CancelList(request, call.identity.request_id),
      [style = ResponseStyle{state_.reference, call.microseconds}, request](
          const CommandOutcome& outcome) { return AnswerCancelList(style, request, outcome); });
}

void ListEndpoints::Status(const ApiCall& call, ParameterReader& reader) {
  const ListName name = ReadListName(reader, "origClientOrderId");
  if (!IsComplete(call, reader)) {
    return;
  }
  history_.Ask(
      call,
      [account = call.identity.account, name](const HistoryView& view) {
        auto list = name.list_id == 0 ? view.OrderListByClientId(account, name.client_id)
                                      : view.OrderList(account, name.list_id);
        const bool is_other = list && !name.client_id.empty() && list->client_id != name.client_id;
        return is_other ? std::nullopt : list;
      },
      [this, kept = call](const std::optional<StoredOrderList>& list) {
        if (!list) {
          kept.Refuse(MakeError(ErrorKind::kNoSuchOrder));
          return;
        }
        ApiResponse response;
        JsonWriter json(response.body, kept.microseconds);
        WriteOrderList(json, *list, state_.reference);
        kept.reply->Send(std::move(response));
      });
}

void ListEndpoints::Open(const ApiCall& call, ParameterReader& reader) {
  if (!IsComplete(call, reader)) {
    return;
  }
  history_.Ask(
      call,
      [account = call.identity.account](const HistoryView& view) {
        return view.OpenOrderLists(account);
      },
      [this, kept = call](const std::vector<StoredOrderList>& lists) { SendLists(kept, lists); });
}

void ListEndpoints::All(const ApiCall& call, ParameterReader& reader) {
  const HistoryRange range =
      ReadRange(reader, {.from_id_name = "fromId", .if_not_sent = kDefaultRows, .most = kMaxRows});
  CheckLookup(reader, range, kLongestLookupHours);
  if (!IsComplete(call, reader)) {
    return;
  }
  history_.Ask(
      call,
      [account = call.identity.account, range](const HistoryView& view) {
        return view.OrderLists(account, range);
      },
      [this, kept = call](const std::vector<StoredOrderList>& lists) { SendLists(kept, lists); });
}

void ListEndpoints::SendLists(const ApiCall& call,
                              const std::vector<StoredOrderList>& lists) const {
  ApiResponse response;
  JsonWriter json(response.body, call.microseconds);
  json.List(lists,
            [&](const StoredOrderList& list) { WriteOrderList(json, list, state_.reference); });
  call.reply->Send(std::move(response));
}

}  // namespace lockstep
