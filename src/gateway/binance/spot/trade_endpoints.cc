#include "gateway/binance/spot/trade_endpoints.h"

#include <cstdint>
#include <functional>
#include <memory>
#include <string_view>
#include <utility>

#include "gateway/binance/common/enum_names.h"
#include "gateway/binance/common/order_fields.h"
#include "gateway/binance/common/order_filters.h"
#include "gateway/binance/common/order_quota_guard.h"
#include "gateway/binance/spot/commission.h"
#include "gateway/binance/spot/order_responses.h"
#include "protocol/order_attributes.h"

namespace lockstep {
namespace {

constexpr std::string_view kRestricted = "Order was not canceled due to cancel restrictions.";

ApiResponse NotAllowed() { return AnswerOf(MakeError(ErrorKind::kCancelRejected, kRestricted)); }

}  // namespace

std::shared_ptr<OrderQuotaGuard> TradeEndpoints::Count(const ApiCall& call) {
  return std::make_shared<OrderQuotaGuard>(state_, call);
}

void TradeEndpoints::Place(const ApiCall& call, ParameterReader& reader) {
  PlaceRequest request = ReadPlace(reader, call.identity.request_id);
  if (IsComplete(call, reader)) {
    SubmitPlace(call, std::move(request));
  }
}

void TradeEndpoints::SubmitPlace(const ApiCall& call, PlaceRequest request) {
  if (auto over_limit = state_.limits.TakeOrder(call.identity.account, call.received_ns)) {
    call.reply->Send(std::move(*over_limit));
    return;
  }
  const SymbolId symbol = request.symbol->id;
  const CommandBytes command = CommandBytes::Place(request, call.identity.request_id);
  desk_.Submit(call, symbol, command,
               [style = ResponseStyle{state_.reference, call.microseconds}, counted = Count(call),
                request = std::move(request)](const CommandOutcome& outcome) {
                 ApiResponse response = AnswerPlace(style, request, outcome);
                 counted->Settle(outcome.placed.has_value(), response);
                 return response;
               });
}

void TradeEndpoints::Test(const ApiCall& call, ParameterReader& reader) {
  const PlaceRequest request = ReadPlace(reader, call.identity.request_id);
  const bool with_commission = reader.Boolean("computeCommissionRates").value_or(false);
  if (!IsComplete(call, reader)) {
    return;
  }
  if (const auto error = CheckFilters(request)) {
    call.Refuse(*error);
    return;
  }
  if (!with_commission) {
    call.reply->Send({.status = 200, .body = "{}"});
    return;
  }
  if (!queries_.AskBalances(call.identity.account, call.received_ns,
                            [symbol = request.symbol, kept = call](const QueryResponse& told) {
                              ApiResponse response;
                              WriteOrderCommission(response.body, *symbol, told.terms);
                              kept.reply->Send(std::move(response));
                            })) {
    call.Refuse(MakeError(ErrorKind::kBusy));
  }
}

void TradeEndpoints::CheckRestrictions(const ApiCall& call, const CancelRequest& request,
                                       std::function<void(bool)> then) {
  if (request.only_in_status == sbe::OrderStatus::NONE) {
    then(true);
    return;
  }
  // If the order does not exist, the cancel itself reports that.
  const bool asked = queries_.AskOrder(
      call.identity.account, request.symbol->id, request.order, call.received_ns,
      [wanted = request.only_in_status, then = std::move(then)](const QueryResponse& response) {
        then(!response.order || response.order->status == wanted);
      });
  if (!asked) {
    call.Refuse(MakeError(ErrorKind::kBusy));
  }
}

void TradeEndpoints::Cancel(const ApiCall& call, ParameterReader& reader) {
  const CancelRequest request = ReadCancel(reader, call.identity.request_id);
  if (!IsComplete(call, reader)) {
    return;
  }
  CheckRestrictions(call, request, [this, kept = call, request](bool is_allowed) {
    if (desk_.AnswerKnown(kept)) {
      return;  // the same request came again meanwhile
    }
    if (is_allowed) {
      SubmitCancel(kept, request);
    } else {
      desk_.Settle(kept, NotAllowed());
    }
  });
}

void TradeEndpoints::SubmitCancel(const ApiCall& call, const CancelRequest& request) {
  desk_.Submit(
      call, request.symbol->id, CommandBytes::Cancel(request, call.identity.request_id),
      [style = ResponseStyle{state_.reference, call.microseconds},
       request](const CommandOutcome& outcome) { return AnswerCancel(style, request, outcome); });
}

void TradeEndpoints::CancelOpenOrders(const ApiCall& call, ParameterReader& reader) {
  const SymbolInfo* const symbol = reader.Symbol();
  const sbe::Side::Value side = reader.rules() >= kRulesOfSides && reader.Has("side")
                                    ? ReadWord(reader, "side", &ParseSide, ErrorKind::kInvalidSide)
                                    : sbe::Side::NONE;
  if (!IsComplete(call, reader)) {
    return;
  }
  const RequestId id = call.identity.request_id;
  desk_.Submit(call, symbol->id, CommandBytes::CancelAll(symbol->id, side, id),
               [style = ResponseStyle{state_.reference, call.microseconds},
                id](const CommandOutcome& outcome) { return AnswerCancelAll(style, id, outcome); });
}

void TradeEndpoints::CancelAllAfter(const ApiCall& call, ParameterReader& reader) {
  constexpr std::string_view kCountdown = "countdownTime";
  if (reader.rules() < kRulesOfCountdowns) {
    reader.Fail(ErrorKind::kUnsupportedOperation);
  }
  reader.Mandatory(kCountdown);
  const std::int64_t countdown_ms = reader.Integer(kCountdown).value_or(0);
  if (countdown_ms > UINT32_MAX) {
    reader.Fail(ErrorKind::kInvalidParameter, kCountdown);
  }
  if (!IsComplete(call, reader)) {
    return;
  }
  desk_.Submit(call, SymbolId(0),
               CommandBytes::CancelAllAfter(static_cast<std::uint32_t>(countdown_ms),
                                            call.identity.request_id),
               [countdown_ms](const CommandOutcome& outcome) {
                 return AnswerCancelAllAfter(countdown_ms, outcome);
               });
}

void TradeEndpoints::Amend(const ApiCall& call, ParameterReader& reader) {
  const AmendRequest request = ReadAmend(reader, call.identity.request_id);
  if (!IsComplete(call, reader)) {
    return;
  }
  desk_.Submit(call, request.symbol->id, CommandBytes::Amend(request, call.identity.request_id),
               [style = ResponseStyle{state_.reference, call.microseconds}](
                   const CommandOutcome& outcome) { return AnswerAmend(style, outcome); });
}

void TradeEndpoints::CancelReplace(const ApiCall& call, ParameterReader& reader) {
  const CancelReplaceRequest request = ReadCancelReplace(reader, call.identity.request_id);
  if (!IsComplete(call, reader)) {
    return;
  }
  CheckRestrictions(call, request.cancel, [this, kept = call, request](bool is_allowed) {
    if (desk_.AnswerKnown(kept)) {
      return;
    }
    if (is_allowed) {
      SubmitCancelReplace(kept, request);
    } else {
      AnswerCancelNotAllowed(kept, request);
    }
  });
}

void TradeEndpoints::SubmitCancelReplace(const ApiCall& call, const CancelReplaceRequest& request) {
  if (auto over_limit = state_.limits.TakeOrder(call.identity.account, call.received_ns)) {
    if (request.cancel_only_over_limit) {
      CancelOnly(call, request, std::move(*over_limit));
    } else {
      call.reply->Send(std::move(*over_limit));
    }
    return;
  }
  desk_.Submit(call, request.place.symbol->id,
               CommandBytes::CancelReplace(request, call.identity.request_id),
               [style = ResponseStyle{state_.reference, call.microseconds}, counted = Count(call),
                request](const CommandOutcome& outcome) {
                 ApiResponse response = AnswerCancelReplace(style, request, outcome);
                 counted->Settle(outcome.placed.has_value(), response);
                 return response;
               });
}

// The cancel has failed. The new order is still placed if the request allows that.
void TradeEndpoints::AnswerCancelNotAllowed(const ApiCall& call,
                                            const CancelReplaceRequest& request) {
  if (request.mode == sbe::CancelReplaceMode::STOP_ON_FAILURE) {
    desk_.Settle(call, CombineHalves(NotAllowed(), nullptr));
    return;
  }
  if (auto over_limit = state_.limits.TakeOrder(call.identity.account, call.received_ns)) {
    call.reply->Send(std::move(*over_limit));
    return;
  }
  desk_.Submit(call, request.place.symbol->id,
               CommandBytes::Place(request.place, call.identity.request_id),
               [style = ResponseStyle{state_.reference, call.microseconds}, counted = Count(call),
                place = request.place](const CommandOutcome& outcome) {
                 const ApiResponse placed = AnswerPlace(style, place, outcome);
                 ApiResponse response = CombineHalves(NotAllowed(), &placed);
                 counted->Settle(outcome.placed.has_value(), response);
                 return response;
               });
}

void TradeEndpoints::CancelOnly(const ApiCall& call, const CancelReplaceRequest& request,
                                ApiResponse over_limit) {
  const unsigned status = over_limit.status;
  desk_.Submit(call, request.cancel.symbol->id,
               CommandBytes::Cancel(request.cancel, call.identity.request_id),
               [style = ResponseStyle{state_.reference, call.microseconds}, cancel = request.cancel,
                over_limit = std::move(over_limit), status](const CommandOutcome& outcome) {
                 const ApiResponse cancelled = AnswerCancel(style, cancel, outcome);
                 ApiResponse response =
                     CombineHalves(cancelled, cancelled.status == 200 ? &over_limit : nullptr);
                 response.status = status;
                 response.retry_after_s = over_limit.retry_after_s;
                 return response;
               });
}

}  // namespace lockstep
