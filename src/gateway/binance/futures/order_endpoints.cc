#include "gateway/binance/futures/order_endpoints.h"

#include <optional>
#include <string_view>
#include <vector>

#include "gateway/binance/common/order_fields.h"
#include "gateway/binance/common/order_filters.h"
#include "gateway/binance/futures/error_codes.h"
#include "gateway/binance/futures/futures_order_json.h"
#include "gateway/binance/futures/futures_order_parameters.h"

namespace lockstep {
namespace {

ApiResponse OrderResponse(const StoredOrder& order, const SymbolInfo& symbol, bool microseconds) {
  return JsonResponse(microseconds, [&](JsonWriter& json) {
    order.HasTrigger() ? WriteAlgoOrder(json, order, nullptr, symbol)
                       : WriteFuturesOrder(json, order, symbol, false);
  });
}

auto FuturesOrderWriter(const ReferenceData& reference) {
  return [&reference](JsonWriter& json, const StoredOrder& order) {
    WriteFuturesOrder(json, order, *reference.FindSymbol(order.symbol), true);
  };
}

bool WasRejectedFor(const CommandOutcome& outcome, sbe::RejectReason::Value reason) {
  return outcome.WasRejected() && outcome.rejects.back() == reason;
}

// The engine has one reject reason for all prices outside the band, but Binance has three errors.
ApiError BandError(sbe::OrderType::Value type, sbe::Side::Value side) {
  if (type == sbe::OrderType::MARKET) {
    return FuturesError(
        -4131, "The counterparty's best price does not meet the PERCENT_PRICE filter limit.");
  }
  return side == sbe::Side::BUY
             ? FuturesError(-4016, "Limit price can't be higher than the price band.")
             : FuturesError(sbe::RejectReason::PRICE_OUTSIDE_BAND, RejectedAction::kPlace);
}

}  // namespace

void FuturesOrderEndpoints::Place(const ApiCall& call, ParameterReader& reader) {
  const PlaceRequest request = ReadFuturesOrder(reader, call.identity.request_id);
  if (ValidateParameters(call, reader)) {
    Submit(call, request);
  }
}

void FuturesOrderEndpoints::PlaceAlgo(const ApiCall& call, ParameterReader& reader) {
  const PlaceRequest request = ReadAlgoOrder(reader, call.identity.request_id);
  if (ValidateParameters(call, reader)) {
    Submit(call, request);
  }
}

void FuturesOrderEndpoints::Submit(const ApiCall& call, const PlaceRequest& request) {
  SubmitOrders(call, request.symbol->id, CommandBytes::Place(request, call.identity.request_id), 1,
               [symbol = request.symbol, type = request.type, side = request.side,
                microseconds = call.microseconds](const CommandOutcome& outcome) {
                 if (WasRejectedFor(outcome, sbe::RejectReason::PRICE_OUTSIDE_BAND)) {
                   return ErrorResponse(BandError(type, side));
                 }
                 return outcome.placed ? OrderResponse(*outcome.placed, *symbol, microseconds)
                                       : FuturesFailure(outcome, RejectedAction::kPlace);
               });
}

void FuturesOrderEndpoints::Test(const ApiCall& call, ParameterReader& reader) {
  const PlaceRequest request = ReadFuturesOrder(reader, call.identity.request_id);
  if (ValidateParameters(call, reader)) {
    const auto error = CheckFilters(request);
    call.reply->Send(error ? ErrorResponse(*error) : ApiResponse{.body = "{}"});
  }
}

void FuturesOrderEndpoints::Modify(const ApiCall& call, ParameterReader& reader) {
  const ReplaceRequest request = ReadModification(reader);
  if (!ValidateParameters(call, reader)) {
    return;
  }
  submitter_.Submit(
      call, request.symbol->id, CommandBytes::Replace(request, call.identity.request_id),
      [symbol = request.symbol, microseconds = call.microseconds](const CommandOutcome& outcome) {
        if (WasRejectedFor(outcome, sbe::RejectReason::UNKNOWN_ORDER)) {
          return ErrorResponse(MakeError(ErrorKind::kNoSuchOrder));
        }
        return outcome.amended ? OrderResponse(*outcome.amended, *symbol, microseconds)
                               : FuturesFailure(outcome, RejectedAction::kPlace);
      });
}

void FuturesOrderEndpoints::Cancel(const ApiCall& call, ParameterReader& reader) {
  CancelRequest request;
  request.symbol = reader.Symbol();
  request.order = ReadOrderIds(reader);
  if (!ValidateParameters(call, reader)) {
    return;
  }
  submitter_.Submit(
      call, request.symbol->id, CommandBytes::Cancel(request, call.identity.request_id),
      [symbol = request.symbol, microseconds = call.microseconds](const CommandOutcome& outcome) {
        return outcome.cancelled.empty()
                   ? FuturesFailure(outcome, RejectedAction::kCancel)
                   : OrderResponse(outcome.cancelled.front(), *symbol, microseconds);
      });
}

void FuturesOrderEndpoints::CancelAll(const ApiCall& call, ParameterReader& reader,
                                      OrderGroup group) {
  const SymbolInfo* const symbol = reader.Symbol();
  if (!ValidateParameters(call, reader)) {
    return;
  }
  submitter_.Submit(
      call, symbol->id,
      CommandBytes::CancelAll(symbol->id, sbe::Side::NONE, call.identity.request_id, group),
      [](const CommandOutcome& outcome) {
        return outcome.WasRejected()
                   ? ErrorResponse(FuturesError(outcome.rejects.front(), RejectedAction::kCancel))
                   : ApiResponse{.body = R"({"code":200,"msg":"The operation of cancel all open )"
                                         R"(order is done."})"};
      });
}

void FuturesOrderEndpoints::OrderStatus(const ApiCall& call, ParameterReader& reader) {
  const SymbolInfo* const symbol = reader.Symbol();
  const OrderIds ids = ReadOrderIds(reader);
  if (!ValidateParameters(call, reader)) {
    return;
  }
  history_.RespondWithOrder(
      call,
      [account = call.identity.account, id = symbol->id, ids](const HistoryView& view) {
        const auto order = ids.order_id.IsNone()
                               ? view.OrderByClientId(account, id, ids.client_order_id)
                               : view.Order(account, id, ids.order_id);
        return order && order->HasTrigger() ? std::nullopt : order;
      },
      FuturesOrderWriter(state_.reference));
}

void FuturesOrderEndpoints::OpenOrders(const ApiCall& call, ParameterReader& reader) {
  const SymbolInfo* const symbol = reader.OptionalSymbol();
  if (!ValidateParameters(call, reader)) {
    return;
  }
  const auto only_symbol = symbol == nullptr ? std::nullopt : std::optional(symbol->id);
  history_.RespondWithRows(
      call,
      [account = call.identity.account, only_symbol](const HistoryView& view) {
        std::vector<StoredOrder> orders = view.OpenOrders(account, only_symbol);
        std::erase_if(orders, [](const StoredOrder& order) {
          return order.attributes.in_contract == 0 || order.HasTrigger();
        });
        return orders;
      },
      FuturesOrderWriter(state_.reference));
}

}  // namespace lockstep
