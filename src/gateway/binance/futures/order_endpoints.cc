// Orders of perpetual contracts without a trigger, and their trades.
#include <cstdint>
#include <memory>
#include <optional>
#include <string_view>
#include <utility>
#include <vector>

#include "gateway/binance/common/history_range.h"
#include "gateway/binance/common/order_filters.h"
#include "gateway/binance/common/order_quota_guard.h"
#include "gateway/binance/futures/error_codes.h"
#include "gateway/binance/futures/futures_endpoints.h"
#include "gateway/binance/futures/futures_order_json.h"
#include "gateway/binance/futures/futures_order_parameters.h"

namespace lockstep {
namespace {

ApiResponse AnswerOrder(const ApiCall& call, const SymbolInfo& symbol,
                        const std::optional<StoredOrder>& order, const CommandOutcome& outcome,
                        RefusedAction action) {
  if (!order) {
    return AnswerOf(outcome.WasRejected() ? FuturesError(outcome.rejects.back(), action)
                                          : MakeError(ErrorKind::kUnexpectedResponse));
  }
  ApiResponse response;
  JsonWriter json(response.body, call.microseconds);
  order->HasTrigger() ? WriteAlgoOrder(json, *order, nullptr, symbol)
                      : WriteFuturesOrder(json, *order, symbol, false);
  return response;
}

// The engine has one reason for all prices outside the band.
ApiError BandError(const PlaceRequest& request) {
  if (request.type == sbe::OrderType::MARKET) {
    return FuturesError(
        -4131, "The counterparty's best price does not meet the PERCENT_PRICE filter limit.");
  }
  return request.side == sbe::Side::BUY
             ? FuturesError(-4016, "Limit price can't be higher than the price band.")
             : FuturesError(sbe::RejectReason::PRICE_OUTSIDE_BAND, RefusedAction::kPlace);
}

}  // namespace

void FuturesEndpoints::Place(const ApiCall& call, ParameterReader& reader) {
  const PlaceRequest request = ReadFuturesOrder(reader, call.identity.request_id);
  if (IsComplete(call, reader)) {
    Submit(call, request);
  }
}

void FuturesEndpoints::Submit(const ApiCall& call, const PlaceRequest& request) {
  if (auto over_limit = parts_.state.limits.TakeOrder(call.identity.account, call.received_ns)) {
    call.reply->Send(std::move(*over_limit));
    return;
  }
  parts_.desk.Submit(
      call, request.symbol->id, CommandBytes::Place(request, call.identity.request_id),
      [kept = call, request, counted = std::make_shared<OrderQuotaGuard>(parts_.state, call)](
          const CommandOutcome& outcome) {
        if (outcome.WasRejected() &&
            outcome.rejects.back() == sbe::RejectReason::PRICE_OUTSIDE_BAND) {
          return AnswerOf(BandError(request));
        }
        ApiResponse response =
            AnswerOrder(kept, *request.symbol, outcome.placed, outcome, RefusedAction::kPlace);
        counted->Settle(outcome.placed.has_value(), response);
        return response;
      });
}

void FuturesEndpoints::Test(const ApiCall& call, ParameterReader& reader) {
  const PlaceRequest request = ReadFuturesOrder(reader, call.identity.request_id);
  if (IsComplete(call, reader)) {
    const auto error = CheckFilters(request);
    call.reply->Send(error ? AnswerOf(*error) : ApiResponse{.body = "{}"});
  }
}

void FuturesEndpoints::Modify(const ApiCall& call, ParameterReader& reader) {
  const ReplaceRequest request = ReadModification(reader);
  if (!IsComplete(call, reader)) {
    return;
  }
  parts_.desk.Submit(
      call, request.symbol->id, CommandBytes::Replace(request, call.identity.request_id),
      [kept = call, symbol = request.symbol](const CommandOutcome& outcome) {
        if (outcome.WasRejected() && outcome.rejects.back() == sbe::RejectReason::UNKNOWN_ORDER) {
          return AnswerOf(MakeError(ErrorKind::kNoSuchOrder));
        }
        return AnswerOrder(kept, *symbol, outcome.amended, outcome, RefusedAction::kPlace);
      });
}

void FuturesEndpoints::Cancel(const ApiCall& call, ParameterReader& reader) {
  CancelRequest request;
  request.symbol = reader.Symbol();
  request.order = ReadOrderName(reader);
  if (!IsComplete(call, reader)) {
    return;
  }
  parts_.desk.Submit(
      call, request.symbol->id, CommandBytes::Cancel(request, call.identity.request_id),
      [kept = call, symbol = request.symbol](const CommandOutcome& outcome) {
        return AnswerOrder(
            kept, *symbol,
            outcome.cancelled.empty() ? std::nullopt : std::optional(outcome.cancelled.front()),
            outcome, RefusedAction::kCancel);
      });
}

void FuturesEndpoints::CancelAll(const ApiCall& call, ParameterReader& reader) {
  const SymbolInfo* const symbol = reader.Symbol();
  if (!IsComplete(call, reader)) {
    return;
  }
  parts_.desk.Submit(
      call, symbol->id,
      CommandBytes::CancelAll(symbol->id, sbe::Side::NONE, call.identity.request_id,
                              call.endpoint->id == EndpointId::kCancelAlgoOrders
                                  ? OrderGroup::kWithTrigger
                                  : OrderGroup::kInBook),
      [](const CommandOutcome& outcome) {
        return outcome.WasRejected()
                   ? AnswerOf(FuturesError(outcome.rejects.front(), RefusedAction::kCancel))
                   : ApiResponse{.body = R"({"code":200,"msg":"The operation of cancel all open )"
                                         R"(order is done."})"};
      });
}

void FuturesEndpoints::OrderStatus(const ApiCall& call, ParameterReader& reader) {
  const SymbolInfo* const symbol = reader.Symbol();
  const OrderName name = ReadOrderName(reader);
  if (!IsComplete(call, reader)) {
    return;
  }
  parts_.history.Ask(
      call,
      [account = call.identity.account, id = symbol->id, name](const HistoryView& view) {
        return name.order_id.IsNone() ? view.OrderByClientId(account, id, name.client_order_id)
                                      : view.Order(account, id, name.order_id);
      },
      [kept = call, symbol](const std::optional<StoredOrder>& order) {
        if (!order || order->HasTrigger()) {
          kept.Refuse(MakeError(ErrorKind::kNoSuchOrder));
          return;
        }
        ApiResponse response;
        JsonWriter json(response.body, kept.microseconds);
        WriteFuturesOrder(json, *order, *symbol, true);
        kept.reply->Send(std::move(response));
      });
}

void FuturesEndpoints::OpenOrders(const ApiCall& call, ParameterReader& reader) {
  const SymbolInfo* const symbol = reader.OptionalSymbol();
  if (!IsComplete(call, reader)) {
    return;
  }
  const auto of_symbol = symbol == nullptr ? std::nullopt : std::optional(symbol->id);
  parts_.history.Ask(
      call,
      [account = call.identity.account, of_symbol](const HistoryView& view) {
        return view.OpenOrders(account, of_symbol);
      },
      [kept = call, &reference = parts_.state.reference](const std::vector<StoredOrder>& orders) {
        ApiResponse response;
        JsonWriter json(response.body, kept.microseconds);
        json.BeginArray();
        for (const StoredOrder& order : orders) {
          if (order.in_contract && !order.HasTrigger()) {
            WriteFuturesOrder(json, order, *reference.FindSymbol(order.symbol), true);
          }
        }
        json.EndArray();
        kept.reply->Send(std::move(response));
      });
}

void FuturesEndpoints::AllOrders(const ApiCall& call, ParameterReader& reader) {
  const SymbolInfo* const symbol = reader.Symbol();
  const HistoryRange range =
      ReadRange(reader, {.from_id_name = "orderId", .if_not_sent = kDefaultRows, .most = kMaxRows});
  CheckLookup(reader, range, kLongestLookupHours);
  if (!IsComplete(call, reader)) {
    return;
  }
  parts_.history.Ask(
      call,
      [account = call.identity.account, id = symbol->id, range](const HistoryView& view) {
        return view.OrdersIn(ContractOrders::kPlain, account, id, range);
      },
      [kept = call, symbol](const std::vector<StoredOrder>& orders) {
        ApiResponse response;
        JsonWriter json(response.body, kept.microseconds);
        json.List(orders,
                  [&](const StoredOrder& order) { WriteFuturesOrder(json, order, *symbol, true); });
        kept.reply->Send(std::move(response));
      });
}

void FuturesEndpoints::ForcedOrders(const ApiCall& call, ParameterReader& reader) {
  const SymbolInfo* const one = reader.OptionalSymbol();
  const auto kind = reader.Optional("autoCloseType");
  if (kind && kind != "LIQUIDATION" && kind != "ADL") {
    reader.Fail(ErrorKind::kInvalidParameter, "autoCloseType");
  }
  const HistoryRange range =
      ReadRange(reader, {.from_id_name = {}, .if_not_sent = 50, .most = 100});
  if (!IsComplete(call, reader)) {
    return;
  }
  parts_.history.Ask(
      call,
      [account = call.identity.account, ids = ContractIds(one), range,
       has_liquidations = kind != "ADL",
       has_deleveragings = kind != "LIQUIDATION"](const HistoryView& view) {
        std::vector<StoredOrder> orders;
        const auto add_closings = [&](SymbolId id, ClosingKind closed, std::string_view name) {
          std::vector<StoredOrder> shown;
          for (const StoredClosing& closing : view.Closings(account, id, closed, range)) {
            shown.push_back(OrderOf(closing, name));
          }
          MergeRange(orders, shown, range, &StoredOrder::created_ns);
        };
        for (const SymbolId id : ids) {
          if (has_liquidations) {
            MergeRange(orders, view.OrdersIn(ContractOrders::kForced, account, id, range), range,
                       &StoredOrder::created_ns);
            add_closings(id, ClosingKind::kTakeover, kTakeoverName);
          }
          if (has_deleveragings) {
            add_closings(id, ClosingKind::kDeleveraging, kDeleveragingName);
          }
        }
        return orders;
      },
      [this, kept = call](const std::vector<StoredOrder>& orders) {
        kept.reply->Send(AnswerWith(kept, [&](JsonWriter& json) {
          json.List(orders, [&](const StoredOrder& order) {
            WriteFuturesOrder(json, order, ContractWith(order.symbol), true);
          });
        }));
      });
}

void FuturesEndpoints::Trades(const ApiCall& call, ParameterReader& reader) {
  const SymbolInfo* const symbol = reader.Symbol();
  const auto order_id = reader.Integer("orderId");
  const HistoryRange range =
      ReadRange(reader, {.from_id_name = "fromId", .if_not_sent = kDefaultRows, .most = kMaxRows});
  CheckLookup(reader, range, kLongestLookupHours);
  if (!IsComplete(call, reader)) {
    return;
  }
  const auto of_order =
      order_id ? std::optional(OrderId(static_cast<std::uint64_t>(*order_id))) : std::nullopt;
  parts_.history.Ask(
      call,
      [account = call.identity.account, id = symbol->id, of_order, range](const HistoryView& view) {
        return view.Fills(account, id, of_order, range);
      },
      [kept = call, symbol](const std::vector<StoredFill>& fills) {
        ApiResponse response;
        JsonWriter json(response.body, kept.microseconds);
        json.List(fills, [&](const StoredFill& fill) { WriteFuturesTrade(json, fill, *symbol); });
        kept.reply->Send(std::move(response));
      });
}

}  // namespace lockstep
