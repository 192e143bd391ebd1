// How an account holds perpetual contracts: leverage, margin, position mode, and its futures wallet.
#include <cstdint>
#include <string_view>
#include <utility>

#include "gateway/binance/futures/error_codes.h"
#include "gateway/binance/futures/futures_endpoints.h"
#include "gateway/binance/futures/futures_order_json.h"
#include "gateway/binance/futures/futures_order_parameters.h"
#include "gateway/binance/spot/order_responses.h"
#include "protocol/contracts.h"

namespace lockstep {
namespace {

// Binance's answer to changes that have no value.
void WriteSuccess(JsonWriter& json, const ChangedPosition& /*changed*/) {
  json.BeginObject();
  json.Field("code", 200);
  json.Field("msg", "success");
  json.EndObject();
}

}  // namespace

void FuturesEndpoints::Change(const ApiCall& call, const PositionRequest& request,
                              Responses responses) {
  parts_.desk.Submit(
      call, request.symbol, CommandBytes::ChangeHolding(request, call.identity.request_id),
      [responses = std::move(responses),
       &reference = parts_.state.reference](const CommandOutcome& outcome) {
        if (outcome.missing) {
          return AskingForFunds({.reference = reference}, *outcome.missing);
        }
        if (outcome.WasRejected()) {
          const sbe::RejectReason::Value reason = outcome.rejects.front();
          const ApiError& own = reason == sbe::RejectReason::NOTHING_TO_CHANGE ? responses.no_change
                                : reason == sbe::RejectReason::HAS_OPEN_ORDERS
                                    ? responses.has_orders
                                : reason == sbe::RejectReason::HAS_HOLDING ? responses.has_position
                                                                           : ApiError{};
          return AnswerOf(own.code != 0 ? own : FuturesError(reason, RefusedAction::kPlace));
        }
        if (!outcome.holding) {
          return AnswerOf(MakeError(ErrorKind::kUnexpectedResponse));
        }
        ApiResponse response;
        JsonWriter json(response.body);
        responses.done(json, *outcome.holding);
        return response;
      });
}

void FuturesEndpoints::SetLeverage(const ApiCall& call, ParameterReader& reader) {
  const SymbolInfo* const symbol = reader.Symbol();
  static_cast<void>(reader.Mandatory("leverage"));
  const std::int64_t leverage = reader.Integer("leverage").value_or(0);
  if (!IsComplete(call, reader)) {
    return;
  }
  Change(call, {.symbol = symbol->id, .change = sbe::HoldingChange::LEVERAGE, .value = leverage},
         {.done = [symbol, leverage](JsonWriter& json, const ChangedPosition&) {
           json.BeginObject();
           json.Field("leverage", leverage);
           json.Field("maxNotionalValue", LargestNotional(*symbol, static_cast<int>(leverage)));
           json.Field("symbol", ShownName(symbol->name));
           json.EndObject();
         }});
}

void FuturesEndpoints::SetMarginType(const ApiCall& call, ParameterReader& reader) {
  const SymbolInfo* const symbol = reader.Symbol();
  const std::string_view type = reader.Mandatory("marginType");
  if (type != "ISOLATED" && type != "CROSSED" && type != "CROSS") {
    reader.Fail(ErrorKind::kInvalidParameter, "marginType");
  }
  if (!IsComplete(call, reader)) {
    return;
  }
  Change(
      call,
      {.symbol = symbol->id,
       .change = sbe::HoldingChange::MARGIN_TYPE,
       .value = type == "ISOLATED" ? 1 : 0},
      {.done = WriteSuccess, .no_change = FuturesError(-4046, "No need to change margin type.")});
}

void FuturesEndpoints::SetPositionMode(const ApiCall& call, ParameterReader& reader) {
  static_cast<void>(reader.Mandatory("dualSidePosition"));
  const bool is_hedged = reader.Boolean("dualSidePosition").value_or(false);
  if (!IsComplete(call, reader)) {
    return;
  }
  Change(call,
         {.symbol = SymbolId(),
          .change = sbe::HoldingChange::POSITION_MODE,
          .value = is_hedged ? 1 : 0},
         {.done = WriteSuccess,
          .no_change = FuturesError(-4059, "No need to change position side."),
          .has_orders =
              FuturesError(-4067, "Position side cannot be changed if there exists open orders."),
          .has_position =
              FuturesError(-4068, "Position side cannot be changed if there exists position.")});
}

void FuturesEndpoints::MoveMargin(const ApiCall& call, ParameterReader& reader) {
  const SymbolInfo* const symbol = reader.Symbol();
  const sbe::HoldingSide::Value side = ReadPositionSide(reader);
  static_cast<void>(reader.Mandatory("amount"));
  const std::int64_t amount = reader.Decimal("amount", kContractScale, "LOT_SIZE").value_or(0);
  static_cast<void>(reader.Mandatory("type"));
  const std::int64_t type = reader.Integer("type").value_or(0);
  if (type != 1 && type != 2) {
    reader.Fail(ErrorKind::kInvalidParameter, "type");
  }
  if (!IsComplete(call, reader)) {
    return;
  }
  Change(call,
         {.symbol = symbol->id,
          .change = sbe::HoldingChange::MARGIN,
          .value = type == 1 ? amount : -amount,
          .side = side},
         {.done = [amount, type](JsonWriter& json, const ChangedPosition&) {
           json.BeginObject();
           json.DecimalField("amount", amount, kContractScale);
           json.Field("code", 200);
           json.Field("msg", "Successfully modify position margin.");
           json.Field("type", type);
           json.EndObject();
         }});
}

void FuturesEndpoints::PayFund(const ApiCall& call, ParameterReader& reader) {
  const SymbolInfo* const symbol = reader.Symbol();
  static_cast<void>(reader.Mandatory("amount"));
  const std::int64_t amount = reader.Decimal("amount", kContractScale, "LOT_SIZE").value_or(0);
  if (IsComplete(call, reader)) {
    Change(call, {.symbol = symbol->id, .change = sbe::HoldingChange::FUND, .value = amount},
           {.done = WriteSuccess});
  }
}

void FuturesEndpoints::MoveWallet(const ApiCall& call, ParameterReader& reader, bool into) {
  const std::string_view name = reader.Mandatory("asset");
  const AssetInfo* const asset = parts_.state.reference.FindAsset(name);
  if (asset == nullptr || asset != parts_.state.reference.FindContractMoney()) {
    reader.Fail(ErrorKind::kInvalidParameter, "asset");
  }
  static_cast<void>(reader.Mandatory("amount"));
  const std::int64_t amount = reader.Decimal("amount", kContractScale, "LOT_SIZE").value_or(0);
  if (amount == 0) {
    reader.Fail(ErrorKind::kInvalidParameter, "amount");
  }
  if (!IsComplete(call, reader)) {
    return;
  }
  Change(call,
         {.symbol = SymbolId(),
          .change = sbe::HoldingChange::WALLET,
          .value = into ? amount : -amount},
         {.done = [](JsonWriter& json, const ChangedPosition& changed) {
           json.BeginObject();
           json.Field("tranId", changed.position);
           json.EndObject();
         }});
}

}  // namespace lockstep
