#include "gateway/binance/futures/order_endpoints.h"

#include <cstdint>
#include <optional>
#include <string>
#include <string_view>

#include "gateway/api/api_call.h"
#include "gateway/api/api_error.h"
#include "gateway/api/command_outcome.h"
#include "gateway/api/parameter_reader.h"
#include "gateway/binance/common/command_bytes.h"
#include "gateway/binance/common/order_fields.h"
#include "gateway/binance/common/order_request.h"
#include "gateway/binance/futures/error_codes.h"
#include "gateway/binance/futures/futures_order_json.h"
#include "gateway/binance/futures/futures_order_parameters.h"
#include "history/api/history.h"
#include "protocol/contracts.h"
#include "protocol/permissions.h"
#include "protocol/reference_data.h"
#include "protocol/rules.h"
#include "protocol/text/json_writer.h"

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

PricedOrder PricedOrderOf(const PlaceRequest& request) {
  return {.side = request.side,
          .price_ticks = request.price,
          .is_market = request.type == sbe::OrderType::MARKET};
}

bool WasOutsideBand(const CommandOutcome& outcome) {
  return outcome.WasRejected() && outcome.rejects.back() == sbe::RejectReason::PRICE_OUTSIDE_BAND;
}

}  // namespace

void FuturesOrderEndpoints::Place(const ApiCall& call, ParameterReader& reader) {
  PlaceRequest request = ReadFuturesOrder(reader, call);
  if (!ValidateParameters(call, reader)) {
    return;
  }
  if ((call.identity.permissions & kPermissionTrade) != 0) [[likely]] {
    return Submit(call, request);
  }
  // REDUCE has admitted the request. It stands for TRADE in this one order, once that is confined.
  if (!ConfineToClosing(request, state_.MarkOf(request.symbol->id))) {
    ApiError error = MakeError(ErrorKind::kRejectedApiKey);
    error.message =
        "An operator has reset or imported this login. Until the hold ends, it can only reduce a "
        "position with a MARKET, IOC or FOK order, while the contract has a current mark price.";
    return call.Reject(error);
  }
  ApiCall confined = call;
  confined.identity.permissions |= kPermissionTrade;
  Submit(confined, request);
}

void FuturesOrderEndpoints::PlaceAlgo(const ApiCall& call, ParameterReader& reader) {
  const PlaceRequest request = ReadAlgoOrder(reader, call);
  if (ValidateParameters(call, reader)) {
    Submit(call, request);
  }
}

void FuturesOrderEndpoints::Submit(const ApiCall& call, const PlaceRequest& request) {
  SubmitOrders(
      call, request.symbol->id, CommandBytes::Place(request, call.identity.request_id), 1,
      [this, symbol = request.symbol, priced = PricedOrderOf(request),
       rejects_unfilled = state_.rejects_unfilled_fok,
       microseconds = call.microseconds](const CommandOutcome& outcome) {
        if (WasOutsideBand(outcome)) {
          return ErrorResponse(BandError(*symbol, priced, state_.MarkOf(symbol->id).mark));
        }
        if (rejects_unfilled && outcome.placed &&
            (outcome.placed->end_reason == sbe::EndReason::FILL_OR_KILL ||
             (outcome.placed->end_reason == sbe::EndReason::FILL_LIMIT &&
              outcome.placed->time_in_force == sbe::TimeInForce::FOK))) {
          return ErrorResponse(FuturesError(-5021,
                                            "Due to the order could not be filled immediately, the "
                                            "FOK order has been rejected."));
        }
        return outcome.placed ? OrderResponse(*outcome.placed, *symbol, microseconds)
                              : FuturesFailure(outcome, RejectedAction::kPlace);
      });
}

void FuturesOrderEndpoints::Test(const ApiCall& call, ParameterReader& reader) {
  const PlaceRequest request = ReadFuturesOrder(reader, call);
  if (!ValidateParameters(call, reader)) {
    return;
  }
  TestOrder(call, request,
            [this, call, symbol = request.symbol,
             priced = PricedOrderOf(request)](sbe::RejectReason::Value reason) {
              if (reason == sbe::RejectReason::NONE) {
                return call.reply->Send({.body = "{}"});
              }
              call.Reject(reason == sbe::RejectReason::PRICE_OUTSIDE_BAND
                              ? BandError(*symbol, priced, state_.MarkOf(symbol->id).mark)
                              : FuturesError(reason, RejectedAction::kPlace));
            });
}

void FuturesOrderEndpoints::Modify(const ApiCall& call, ParameterReader& reader) {
  const ReplaceRequest request = ReadModification(reader);
  const std::optional<std::int64_t> modify_id = reader.Integer("modifyId");
  if (!ValidateParameters(call, reader)) {
    return;
  }
  submitter_.Submit(
      call, request.symbol->id, CommandBytes::Replace(request, call.identity.request_id),
      [this, symbol = request.symbol, modify_id,
       priced = PricedOrder{.side = request.side, .price_ticks = request.price},
       microseconds = call.microseconds](const CommandOutcome& outcome) {
        if (WasOutsideBand(outcome)) {
          return ErrorResponse(BandError(*symbol, priced, state_.MarkOf(symbol->id).mark));
        }
        if (!outcome.amended && outcome.cancelled.empty()) {
          return FuturesFailure(outcome, RejectedAction::kAmend);
        }
        return JsonResponse(microseconds, [&](JsonWriter& json) {
          WriteFuturesOrder(json, outcome.amended ? *outcome.amended : outcome.cancelled.front(),
                            *symbol, false, modify_id);
        });
      });
}

void FuturesOrderEndpoints::Countdown(const ApiCall& call, ParameterReader& reader) {
  // A request without a symbol sets the countdown of the whole account, as does any request under
  // older rules.
  const SymbolInfo* const symbol = reader.OptionalSymbol();
  const std::int64_t countdown_ms = reader.MandatoryInteger("countdownTime");
  if (countdown_ms > UINT32_MAX) {
    reader.Fail(ErrorKind::kInvalidParameter, "countdownTime");
  }
  if (reader.rules() < kRulesOfCountdowns) {
    reader.Fail(ErrorKind::kUnsupportedOperation);
  }
  if (!ValidateParameters(call, reader)) {
    return;
  }
  submitter_.Submit(call, SymbolId(0),
                    CommandBytes::CancelAllAfter(static_cast<std::uint32_t>(countdown_ms),
                                                 call.identity.request_id,
                                                 symbol == nullptr ? SymbolId(0) : symbol->id),
                    [symbol, countdown_ms](const CommandOutcome& outcome) {
                      if (outcome.WasRejected()) {
                        return FuturesFailure(outcome, RejectedAction::kCancel);
                      }
                      return ApiResponse{.body = JsonObject([&](JsonWriter& json) {
                                           if (symbol != nullptr) {
                                             json.Field("symbol", DisplayName(symbol->name));
                                           }
                                           json.Field("countdownTime",
                                                      std::to_string(countdown_ms));
                                         })};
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

void FuturesOrderEndpoints::OrderStatus(const ApiCall& call, ParameterReader& reader,
                                        bool only_open) {
  const SymbolInfo* const symbol = reader.Symbol();
  const OrderIds ids = ReadOrderIds(reader);
  if (!ValidateParameters(call, reader)) {
    return;
  }
  history_.RespondWithOrder(
      call,
      [account = call.identity.account, id = symbol->id, ids, only_open](const HistoryView& view) {
        const auto order = ids.order_id.IsNone()
                               ? view.OrderByClientId(account, id, ids.client_order_id)
                               : view.Order(account, id, ids.order_id);
        return order && !order->HasTrigger() && (order->is_open || !only_open) ? order
                                                                               : std::nullopt;
      },
      FuturesOrderWriter(state_.reference));
}

void FuturesOrderEndpoints::OpenOrders(const ApiCall& call, ParameterReader& reader) {
  const SymbolInfo* const symbol = reader.OptionalSymbol();
  if (!ValidateParameters(call, reader)) {
    return;
  }
  history_.RespondWithOpenOrders(call, OpenSelection::kContract, symbol,
                                 FuturesOrderWriter(state_.reference));
}

}  // namespace lockstep
