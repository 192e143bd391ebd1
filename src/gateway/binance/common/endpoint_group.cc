#include "gateway/binance/common/endpoint_group.h"

#include <cstdint>
#include <string>

#include "gateway/binance/common/history_range.h"

namespace lockstep {

ApiResponse MissingFundsResponse(const ReferenceData& reference, const MissingFunds& missing) {
  ApiResponse response = ErrorResponse(MakeError(ErrorKind::kFundsElsewhere));
  const AssetInfo* const asset = reference.FindAsset(missing.asset);
  response.details = R"("missing":{"asset":")" + (asset == nullptr ? std::string() : asset->name) +
                     R"(","units":)" + std::to_string(missing.units) + "}";
  return response;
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
