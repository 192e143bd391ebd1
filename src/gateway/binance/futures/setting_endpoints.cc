#include "gateway/binance/futures/setting_endpoints.h"

#include <cstdint>
#include <string>
#include <string_view>
#include <utility>

#include "gateway/api/api_call.h"
#include "gateway/api/api_error.h"
#include "gateway/api/command_outcome.h"
#include "gateway/api/parameter_reader.h"
#include "gateway/binance/common/command_bytes.h"
#include "gateway/binance/common/order_request.h"
#include "gateway/binance/futures/contract_json.h"
#include "gateway/binance/futures/error_codes.h"
#include "gateway/binance/futures/futures_order_parameters.h"
#include "protocol/contracts.h"
#include "protocol/reference_data.h"
#include "protocol/text/json_writer.h"

namespace lockstep {
namespace {

// Binance's response to a change that returns no data.
void WriteSuccess(JsonWriter& json, const ChangedPosition& /*changed*/) {
  json.Field("code", 200);
  json.Field("msg", "success");
}

std::int64_t ReadMarginAmount(ParameterReader& reader) {
  reader.Mandatory("amount");
  return reader.Decimal("amount", kContractScale, "LOT_SIZE").value_or(0);
}

// Reads `type`: 1 adds funds to the position or the futures wallet, and 2 removes them.
bool ReadIsDeposit(ParameterReader& reader) {
  const std::int64_t type = reader.MandatoryInteger("type");
  if (type != 1 && type != 2) {
    reader.Fail(ErrorKind::kInvalidParameter, "type");
  }
  return type == 1;
}

}  // namespace

void SettingEndpoints::Change(const ApiCall& call, const PositionRequest& request,
                              ChangeResponses responses) {
  submitter_.Submit(call, request.symbol,
                    CommandBytes::ChangeHolding(request, call.identity.request_id),
                    [responses = std::move(responses)](const CommandOutcome& outcome) {
                      if (outcome.WasRejected()) {
                        const sbe::RejectReason::Value reason = outcome.rejects.front();
                        const auto own = responses.errors.find(reason);
                        return ErrorResponse(own != responses.errors.end()
                                                 ? own->second
                                                 : FuturesError(reason, RejectedAction::kPlace));
                      }
                      if (!outcome.position_change) {
                        return ErrorResponse(MakeError(ErrorKind::kUnexpectedResponse));
                      }
                      return ApiResponse{.body = JsonObject([&](JsonWriter& json) {
                                           responses.done(json, *outcome.position_change);
                                         })};
                    });
}

void SettingEndpoints::SetLeverage(const ApiCall& call, ParameterReader& reader) {
  const SymbolInfo* const symbol = reader.Symbol();
  const std::int64_t leverage = reader.MandatoryInteger("leverage");
  if (!ValidateParameters(call, reader)) {
    return;
  }
  Change(call, {.symbol = symbol->id, .change = sbe::HoldingChange::LEVERAGE, .value = leverage},
         {.done =
              [symbol, leverage](JsonWriter& json, const ChangedPosition&) {
                json.Field("leverage", leverage);
                json.Field("maxNotionalValue", MaxNotional(*symbol, static_cast<int>(leverage)));
                json.Field("symbol", DisplayName(symbol->name));
              },
          .errors = {
              {sbe::RejectReason::INVALID_LEVERAGE,
               FuturesError(-4028, "Leverage " + std::to_string(leverage) + " is not valid")}}});
}

void SettingEndpoints::SetMarginType(const ApiCall& call, ParameterReader& reader) {
  const SymbolInfo* const symbol = reader.Symbol();
  const std::string_view type = reader.Mandatory("marginType");
  if (type != "ISOLATED" && type != "CROSSED" && type != "CROSS") {
    reader.Fail(ErrorKind::kInvalidParameter, "marginType");
  }
  if (!ValidateParameters(call, reader)) {
    return;
  }
  Change(call,
         {.symbol = symbol->id,
          .change = sbe::HoldingChange::MARGIN_TYPE,
          .value = type == "ISOLATED" ? 1 : 0},
         {.done = WriteSuccess,
          .errors = {{sbe::RejectReason::NOTHING_TO_CHANGE,
                      FuturesError(-4046, "No need to change margin type.")}}});
}

void SettingEndpoints::SetPositionMode(const ApiCall& call, ParameterReader& reader) {
  static_cast<void>(reader.Mandatory("dualSidePosition"));
  const bool is_hedged = reader.Boolean("dualSidePosition").value_or(false);
  if (!ValidateParameters(call, reader)) {
    return;
  }
  Change(call,
         {.symbol = SymbolId(),
          .change = sbe::HoldingChange::POSITION_MODE,
          .value = is_hedged ? 1 : 0},
         {.done = WriteSuccess,
          .errors = {
              {sbe::RejectReason::NOTHING_TO_CHANGE,
               FuturesError(-4059, "No need to change position side.")},
              {sbe::RejectReason::HAS_OPEN_ORDERS,
               FuturesError(-4067, "Position side cannot be changed if there exists open orders.")},
              {sbe::RejectReason::HAS_HOLDING,
               FuturesError(-4068, "Position side cannot be changed if there exists position.")}}});
}

void SettingEndpoints::AdjustMargin(const ApiCall& call, ParameterReader& reader) {
  const SymbolInfo* const symbol = reader.Symbol();
  const sbe::HoldingSide::Value side = ReadPositionSide(reader);
  const std::int64_t amount = ReadMarginAmount(reader);
  if (amount == 0) {
    reader.Fail(FuturesError(-4055, "Amount must be positive."));
  }
  const bool is_deposit = ReadIsDeposit(reader);
  if (!ValidateParameters(call, reader)) {
    return;
  }
  Change(call,
         {.symbol = symbol->id,
          .change = sbe::HoldingChange::MARGIN,
          .value = is_deposit ? amount : -amount,
          .side = side},
         {.done =
              [amount, is_deposit](JsonWriter& json, const ChangedPosition&) {
                json.DecimalField("amount", amount, kContractScale);
                json.Field("code", 200);
                json.Field("msg", "Successfully modify position margin.");
                json.Field("type", is_deposit ? 1 : 2);
              },
          .errors = {{sbe::RejectReason::MARGIN_INSUFFICIENT,
                      is_deposit ? FuturesError(-4050, "Cross balance insufficient.")
                                 : FuturesError(-4051, "Isolated balance insufficient.")}}});
}

void SettingEndpoints::PayInsuranceFund(const ApiCall& call, ParameterReader& reader) {
  const SymbolInfo* const symbol = reader.Symbol();
  const std::int64_t amount = ReadMarginAmount(reader);
  if (ValidateParameters(call, reader)) {
    Change(call, {.symbol = symbol->id, .change = sbe::HoldingChange::FUND, .value = amount},
           {.done = WriteSuccess});
  }
}

void SettingEndpoints::FuturesTransfer(const ApiCall& call, ParameterReader& reader) {
  TransferWallet(call, reader, ReadIsDeposit(reader));
}

void SettingEndpoints::TransferWallet(const ApiCall& call, ParameterReader& reader,
                                      bool is_deposit) {
  const std::string_view name = reader.Mandatory("asset");
  const AssetInfo* const asset = state_.reference.FindAsset(name);
  if (asset == nullptr || asset != state_.reference.FindMarginAsset()) {
    reader.Fail(ErrorKind::kInvalidParameter, "asset");
  }
  const std::int64_t amount = ReadMarginAmount(reader);
  if (amount == 0) {
    reader.Fail(ErrorKind::kInvalidParameter, "amount");
  }
  if (!ValidateParameters(call, reader)) {
    return;
  }
  Change(call,
         {.symbol = SymbolId(),
          .change = sbe::HoldingChange::WALLET,
          .value = is_deposit ? amount : -amount},
         {.done = [](JsonWriter& json, const ChangedPosition& changed) {
           json.Field("tranId", changed.log_position);
         }});
}

}  // namespace lockstep
