#include "gateway/binance/futures/order_endpoints.h"

#include <cstdint>
#include <optional>
#include <string>
#include <string_view>

#include "base/int128.h"
#include "base/limits.h"
#include "base/power_of_ten.h"
#include "gateway/binance/common/order_fields.h"
#include "gateway/binance/common/order_filters.h"
#include "gateway/binance/futures/error_codes.h"
#include "gateway/binance/futures/futures_order_json.h"
#include "gateway/binance/futures/futures_order_parameters.h"
#include "protocol/rules.h"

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

// The engine's check of a limit price. `mark` is 0 until the first MarkPrice event.
bool IsOutsideBand(const PlaceRequest& request, std::int64_t mark) {
  const FilterInfo& filters = request.symbol->filters;
  const bool is_buy = request.side == sbe::Side::BUY;
  const Int128 up = is_buy ? filters.bid_multiplier_up_ppm : filters.ask_multiplier_up_ppm;
  const Int128 down = is_buy ? filters.bid_multiplier_down_ppm : filters.ask_multiplier_down_ppm;
  const std::int64_t mark_ticks = mark / PowerOfTen(kContractScale - request.symbol->price_scale);
  const Int128 price = Int128{request.price} * limits::kPpm;
  return price != 0 && mark != 0 &&
         ((up != 0 && price > mark_ticks * up) || price < mark_ticks * down);
}

}  // namespace

void FuturesOrderEndpoints::Place(const ApiCall& call, ParameterReader& reader) {
  const PlaceRequest request = ReadFuturesOrder(reader, call);
  if (ValidateParameters(call, reader)) {
    Submit(call, request);
  }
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
      [symbol = request.symbol, type = request.type, side = request.side,
       rejects_unfilled = state_.rejects_unfilled_fok,
       microseconds = call.microseconds](const CommandOutcome& outcome) {
        if (WasRejectedFor(outcome, sbe::RejectReason::PRICE_OUTSIDE_BAND)) {
          return ErrorResponse(BandError(type, side));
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
  if (const auto reason = FindFilterFailure(request); reason != sbe::RejectReason::NONE) {
    call.Reject(FuturesError(reason, RejectedAction::kPlace));
  } else if (IsOutsideBand(request, state_.MarkOf(request.symbol->id).mark)) {
    call.Reject(BandError(request.type, request.side));
  } else {
    call.reply->Send({.body = "{}"});
  }
}

void FuturesOrderEndpoints::Modify(const ApiCall& call, ParameterReader& reader) {
  const ReplaceRequest request = ReadModification(reader);
  const std::optional<std::int64_t> modify_id = reader.Integer("modifyId");
  if (!ValidateParameters(call, reader)) {
    return;
  }
  submitter_.Submit(
      call, request.symbol->id, CommandBytes::Replace(request, call.identity.request_id),
      [symbol = request.symbol, side = request.side, modify_id,
       microseconds = call.microseconds](const CommandOutcome& outcome) {
        if (WasRejectedFor(outcome, sbe::RejectReason::PRICE_OUTSIDE_BAND)) {
          return ErrorResponse(BandError(sbe::OrderType::LIMIT, side));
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
      FuturesOrderWriter(state_.reference), &History::AskForOrders);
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
