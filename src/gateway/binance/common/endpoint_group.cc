#include "gateway/binance/common/endpoint_group.h"

#include <cstdint>
#include <functional>
#include <optional>
#include <string>
#include <utility>

#include "base/strong_id.h"
#include "gateway/api/api_call.h"
#include "gateway/api/api_error.h"
#include "gateway/api/crossings.h"
#include "gateway/api/endpoint.h"
#include "gateway/api/engine_queries.h"
#include "gateway/api/parameter_reader.h"
#include "gateway/binance/common/command_bytes.h"
#include "gateway/binance/common/history_range.h"
#include "gateway/binance/common/order_request.h"
#include "history/api/history.h"
#include "lockstep_sbe/RejectReason.h"
#include "protocol/reference_data.h"
#include "protocol/text/json_writer.h"

namespace lockstep {

void EndpointGroup::TestOrder(const ApiCall& call, const PlaceRequest& request,
                              std::function<void(sbe::RejectReason::Value)> then) {
  using Reason = sbe::RejectReason;
  auto respond = [then = std::move(then)](const QueryResponse& response) {
    const bool lacks_funds = response.reason == Reason::INSUFFICIENT_BALANCE ||
                             response.reason == Reason::MARGIN_INSUFFICIENT;
    then(lacks_funds ? Reason::NONE : response.reason);
  };
  const CommandBytes order = CommandBytes::Place(request, call.identity.request_id);
  if (!queries_.TestOrder(call.identity.account, order.bytes(), call.received_ns,
                          std::move(respond))) {
    call.Reject(MakeError(ErrorKind::kBusy));
  }
}

void EndpointGroup::RespondWithTrades(const ApiCall& call, ParameterReader& reader, int max_hours,
                                      std::function<void(JsonWriter&, const StoredFill&)> write) {
  const SymbolInfo* const symbol = reader.Symbol();
  const auto order_id = reader.Integer("orderId");
  const HistoryRange range = ReadRange(reader, {.from_id_name = "fromId", .max_hours = max_hours});
  if (!ValidateParameters(call, reader)) {
    return;
  }
  const auto only_order =
      order_id ? std::optional(OrderId(static_cast<std::uint64_t>(*order_id))) : std::nullopt;
  history_.RespondWithRows(
      call,
      [account = call.identity.account, id = symbol->id, only_order,
       range](const HistoryView& view) { return view.Fills(account, id, only_order, range); },
      std::move(write));
}

void EndpointGroup::RespondWithBalances(
    const ApiCall& call, std::function<void(JsonWriter&, const QueryResponse&)> write,
    std::string only_asset) {
  auto respond = [this, call = ApiCall(call), write = std::move(write),
                  only_asset = std::move(only_asset)](const QueryResponse& wallet) {
    ApiResponse response =
        wallet.reason == sbe::RejectReason::NONE || call.endpoint->id != EndpointId::kAccount
            ? JsonResponse(call.microseconds, [&](JsonWriter& json) { write(json, wallet); })
            : ErrorResponse(MakeError(ErrorKind::kRejectedApiKey));
    if (call.wants_crossings) {
      Crossings crossings = state_.migrations.Report(state_.reference, state_.partition, wallet);
      if (!only_asset.empty()) {
        std::erase_if(crossings.locks, [&](const auto& lock) { return lock.asset != only_asset; });
        std::erase_if(crossings.transfers.transfers,
                      [&](const auto& transfer) { return transfer.asset_name != only_asset; });
      }
      response.crossings = ToJson(crossings);
    }
    call.reply->Send(std::move(response));
  };
  const auto query =
      call.wants_crossings ? &EngineQueries::QueryWallet : &EngineQueries::QueryBalances;
  if (!(queries_.*query)(call.identity.account, call.received_ns, std::move(respond))) {
    call.Reject(MakeError(ErrorKind::kBusy));
  }
}

void EndpointGroup::RespondWithProfile(
    const ApiCall& call, std::function<void(JsonWriter&, const AccountProfileInfo&)> write) {
  auto respond = [call = ApiCall(call), write = std::move(write)](const QueryResponse& result) {
    call.SendJson([&](JsonWriter& json) { write(json, result.profile); });
  };
  if (!queries_.QueryBalances(call.identity.account, call.received_ns, std::move(respond))) {
    call.Reject(MakeError(ErrorKind::kBusy));
  }
}

}  // namespace lockstep
