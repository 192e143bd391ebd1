#include "gateway/binance/spot/trade_endpoints.h"

#include <cstdint>
#include <functional>
#include <string_view>
#include <utility>

#include "base/strong_id.h"
#include "gateway/api/api_call.h"
#include "gateway/api/api_error.h"
#include "gateway/api/command_outcome.h"
#include "gateway/api/engine_queries.h"
#include "gateway/api/parameter_reader.h"
#include "gateway/binance/common/command_bytes.h"
#include "gateway/binance/common/enum_names.h"
#include "gateway/binance/common/order_fields.h"
#include "gateway/binance/common/order_request.h"
#include "gateway/binance/spot/cancel_all_response.h"
#include "gateway/binance/spot/commission.h"
#include "gateway/binance/spot/order_parameters.h"
#include "gateway/binance/spot/order_responses.h"
#include "protocol/rules.h"
#include "protocol/text/json_writer.h"

namespace lockstep {
namespace {

ApiResponse NotAllowed() {
  return ErrorResponse(MakeError(sbe::RejectReason::CANCEL_RESTRICTED, RejectedAction::kCancel));
}

}  // namespace

void TradeEndpoints::Place(const ApiCall& call, ParameterReader& reader) {
  PlaceRequest request = ReadPlace(reader, call.identity.request_id);
  if (!ValidateParameters(call, reader)) {
    return;
  }
  const SymbolId symbol = request.symbol->id;
  const CommandBytes command = CommandBytes::Place(request, call.identity.request_id);
  SubmitOrders(
      call, symbol, command, 1,
      [style = ResponseStyle{state_.reference, call.microseconds}, request = std::move(request)](
          const CommandOutcome& outcome) { return PlaceResponse(style, request, outcome); });
}

void TradeEndpoints::Test(const ApiCall& call, ParameterReader& reader) {
  const PlaceRequest request = ReadPlace(reader, call.identity.request_id);
  const bool with_commission = reader.Boolean("computeCommissionRates").value_or(false);
  if (!ValidateParameters(call, reader)) {
    return;
  }
  TestOrder(
      call, request,
      [this, call, with_commission, symbol = request.symbol](sbe::RejectReason::Value reason) {
        if (reason != sbe::RejectReason::NONE) {
          return call.Reject(MakeError(reason, RejectedAction::kPlace));
        }
        if (!with_commission) {
          return call.reply->Send({.body = "{}"});
        }
        RespondWithProfile(call, [symbol](JsonWriter& json, const AccountProfileInfo& profile) {
          WriteOrderCommission(json, *symbol, profile);
        });
      });
}

void TradeEndpoints::CheckRestrictions(const ApiCall& call, const CancelRequest& request,
                                       std::function<void(bool)> then) {
  if (request.only_in_status == sbe::OrderStatus::NONE ||
      state_.reference.rules() >= kRulesOfCancelRestrictions) {
    then(true);
    return;
  }
  // If the order does not exist, the cancel itself reports that.
  const bool accepted = queries_.QueryOrder(
      call.identity.account, request.symbol->id, request.order, call.received_ns,
      [wanted = request.only_in_status, then = std::move(then)](const QueryResponse& response) {
        then(!response.order || response.order->status == wanted);
      });
  if (!accepted) {
    call.Reject(MakeError(ErrorKind::kBusy));
  }
}

void TradeEndpoints::Cancel(const ApiCall& call, ParameterReader& reader) {
  const CancelRequest request = ReadCancel(reader, call.identity.request_id);
  if (!ValidateParameters(call, reader)) {
    return;
  }
  CheckRestrictions(call, request, [this, call = ApiCall(call), request](bool is_allowed) {
    if (submitter_.RespondIfDuplicate(call)) {
      return;  // a duplicate was served in the meantime
    }
    if (!is_allowed) {
      return submitter_.RespondLocally(call, NotAllowed());
    }
    submitter_.Submit(
        call, request.symbol->id, CommandBytes::Cancel(request, call.identity.request_id),
        [style = ResponseStyle{state_.reference, call.microseconds}, request](
            const CommandOutcome& outcome) { return CancelResponse(style, request, outcome); });
  });
}

void TradeEndpoints::CancelOpenOrders(const ApiCall& call, ParameterReader& reader) {
  const SymbolInfo* const symbol = reader.Symbol();
  const sbe::Side::Value side = reader.rules() >= kRulesOfSides && reader.Has("side")
                                    ? ReadEnum(reader, "side", &ParseSide, ErrorKind::kInvalidSide)
                                    : sbe::Side::NONE;
  if (!ValidateParameters(call, reader)) {
    return;
  }
  const RequestId id = call.identity.request_id;
  submitter_.Submit(call, symbol->id, CommandBytes::CancelAll(symbol->id, side, id),
                    CancelAllResponse({state_.reference, call.microseconds}, id));
}

void TradeEndpoints::CancelAllAfter(const ApiCall& call, ParameterReader& reader) {
  constexpr std::string_view kCountdown = "countdownTime";
  if (reader.rules() < kRulesOfCountdowns) {
    reader.Fail(ErrorKind::kUnsupportedOperation);
  }
  const std::int64_t countdown_ms = reader.MandatoryInteger(kCountdown);
  if (countdown_ms > UINT32_MAX) {
    reader.Fail(ErrorKind::kInvalidParameter, kCountdown);
  }
  if (!ValidateParameters(call, reader)) {
    return;
  }
  submitter_.Submit(call, SymbolId(0),
                    CommandBytes::CancelAllAfter(static_cast<std::uint32_t>(countdown_ms),
                                                 call.identity.request_id),
                    [countdown_ms](const CommandOutcome& outcome) {
                      return CancelAllAfterResponse(countdown_ms, outcome);
                    });
}

void TradeEndpoints::Amend(const ApiCall& call, ParameterReader& reader) {
  const AmendRequest request = ReadAmend(reader, call.identity.request_id);
  if (!ValidateParameters(call, reader)) {
    return;
  }
  submitter_.Submit(
      call, request.symbol->id, CommandBytes::Amend(request, call.identity.request_id),
      [style = ResponseStyle{state_.reference, call.microseconds}](const CommandOutcome& outcome) {
        return AmendResponse(style, outcome);
      });
}

void TradeEndpoints::CancelReplace(const ApiCall& call, ParameterReader& reader) {
  const CancelReplaceRequest request = ReadCancelReplace(reader, call.identity.request_id);
  if (!ValidateParameters(call, reader)) {
    return;
  }
  CheckRestrictions(call, request.cancel, [this, call = ApiCall(call), request](bool is_allowed) {
    if (submitter_.RespondIfDuplicate(call)) {
      return;
    }
    if (is_allowed) {
      SubmitCancelReplace(call, request);
    } else {
      ReplaceWithoutCancel(call, request);
    }
  });
}

void TradeEndpoints::SubmitCancelReplace(const ApiCall& call, const CancelReplaceRequest& request) {
  auto over_limit =
      TrySubmitOrders(call, request.place.symbol->id,
                      CommandBytes::CancelReplace(request, call.identity.request_id), 1,
                      [style = ResponseStyle{state_.reference, call.microseconds},
                       request](const CommandOutcome& outcome) {
                        return CancelReplaceResponse(style, request, outcome);
                      });
  if (over_limit && request.cancel_only_over_limit) {
    CancelOnly(call, request, std::move(*over_limit));
  } else if (over_limit) {
    call.reply->Send(std::move(*over_limit));
  }
}

void TradeEndpoints::ReplaceWithoutCancel(const ApiCall& call,
                                          const CancelReplaceRequest& request) {
  if (request.mode == sbe::CancelReplaceMode::STOP_ON_FAILURE) {
    return submitter_.RespondLocally(call, CombineHalves(NotAllowed(), nullptr));
  }
  SubmitOrders(call, request.place.symbol->id,
               CommandBytes::Place(request.place, call.identity.request_id), 1,
               [style = ResponseStyle{state_.reference, call.microseconds},
                place = request.place](const CommandOutcome& outcome) {
                 const ApiResponse placed = PlaceResponse(style, place, outcome);
                 return CombineHalves(NotAllowed(), &placed);
               });
}

void TradeEndpoints::CancelOnly(const ApiCall& call, const CancelReplaceRequest& request,
                                ApiResponse over_limit) {
  const unsigned status = over_limit.status;
  submitter_.Submit(
      call, request.cancel.symbol->id,
      CommandBytes::Cancel(request.cancel, call.identity.request_id),
      [style = ResponseStyle{state_.reference, call.microseconds}, cancel = request.cancel,
       over_limit = std::move(over_limit), status](const CommandOutcome& outcome) {
        const ApiResponse cancelled = CancelResponse(style, cancel, outcome);
        ApiResponse response =
            CombineHalves(cancelled, cancelled.status == 200 ? &over_limit : nullptr);
        response.status = status;
        response.retry_after_s = over_limit.retry_after_s;
        return response;
      });
}

}  // namespace lockstep
