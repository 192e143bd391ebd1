#include "gateway/binance/futures/futures_order_parameters.h"

#include <cstdint>
#include <string_view>

#include "gateway/binance/common/enum_names.h"
#include "gateway/binance/common/order_fields.h"
#include "gateway/binance/futures/algo_enum_names.h"
#include "gateway/binance/futures/error_codes.h"
#include "protocol/contracts.h"

namespace lockstep {
namespace {

// GTX is LIMIT_MAKER in the engine.
void ReadTimeInForce(ParameterReader& reader, PlaceRequest& request) {
  if (request.type == sbe::OrderType::MARKET) {
    request.time_in_force = sbe::TimeInForce::IOC;
    reader.Ignore("timeInForce");  // clients send it with every order
    return;
  }
  if (reader.Mandatory("timeInForce") == "GTX") {
    request.type = sbe::OrderType::LIMIT_MAKER;
    request.time_in_force = sbe::TimeInForce::GTC;
    return;
  }
  request.time_in_force =
      ReadEnum(reader, "timeInForce", &ParseTimeInForce, ErrorKind::kInvalidTimeInForce);
}

void ForbidIfTrue(ParameterReader& reader, std::string_view name) {
  if (reader.Boolean(name).value_or(false)) {
    reader.Fail(ErrorKind::kNotRequired, name);
  }
}

void ReadPrice(ParameterReader& reader, bool has_limit, PlaceRequest& request) {
  if (has_limit) {
    request.price = ReadAmount(reader, "price", request.symbol->price_scale, kPriceFilter);
  } else {
    reader.Forbid("price");
  }
}

// Reads the parameters that plain and conditional orders share.
PlaceRequest ReadCommon(ParameterReader& reader, const RequestId& id, std::string_view id_name) {
  PlaceRequest request;
  request.symbol = reader.Symbol();
  request.side = ReadEnum(reader, "side", &ParseSide, ErrorKind::kInvalidSide);
  const sbe::HoldingSide::Value side = ReadPositionSide(reader);
  const bool reduce_only = reader.Boolean("reduceOnly").value_or(false);
  if (reduce_only && side != sbe::HoldingSide::BOTH) {
    reader.Forbid("reduceOnly");  // in hedge mode, side and positionSide imply it
  }
  request.attributes.holding_side = static_cast<std::uint8_t>(side);
  request.attributes.reduce_only = reduce_only ? 1 : 0;
  request.client_order_id = ReadOrGenerateId(reader, id_name, id, 0);
  request.self_trade_prevention = reader.Has("selfTradePreventionMode")
                                      ? ReadSelfTradePrevention(reader)
                                      : sbe::SelfTradePrevention::EXPIRE_MAKER;
  request.response_type = ReadResponseType(reader, ResponseType::kResult);
  if (reader.Optional("priceMatch").value_or("NONE") != "NONE") {
    reader.Fail(ErrorKind::kInvalidParameter, "priceMatch");
  }
  ForbidIfTrue(reader, "priceProtect");
  return request;
}

}  // namespace

sbe::HoldingSide::Value ReadPositionSide(ParameterReader& reader) {
  const std::string_view text = reader.Optional("positionSide").value_or("BOTH");
  if (text != "BOTH" && text != "LONG" && text != "SHORT") {
    reader.Fail(ErrorKind::kInvalidParameter, "positionSide");
  }
  return text == "LONG"    ? sbe::HoldingSide::LONG
         : text == "SHORT" ? sbe::HoldingSide::SHORT
                           : sbe::HoldingSide::BOTH;
}

PlaceRequest ReadFuturesOrder(ParameterReader& reader, const RequestId& id) {
  PlaceRequest request = ReadCommon(reader, id, "newClientOrderId");
  const std::string_view type = reader.Mandatory("type");
  if (ParseAlgoType(type) || type == "TRAILING_STOP_MARKET") {
    reader.Fail(FuturesError(-4120,
                             "Order type not supported for this endpoint. Please use the Algo "
                             "Order API endpoints instead."));
  } else if (type != "LIMIT" && type != "MARKET") {
    reader.Fail(ErrorKind::kInvalidOrderType);
  }
  request.type = type == "MARKET" ? sbe::OrderType::MARKET : sbe::OrderType::LIMIT;
  if (reader.failed()) {
    return request;
  }
  ReadTimeInForce(reader, request);
  request.quantity = ReadAmount(reader, "quantity", request.symbol->quantity_scale, kLotSize);
  ReadPrice(reader,
            request.type == sbe::OrderType::LIMIT || request.type == sbe::OrderType::LIMIT_MAKER,
            request);
  ForbidIfTrue(reader, "closePosition");
  reader.Ignore("workingType");
  return request;
}

PlaceRequest ReadAlgoOrder(ParameterReader& reader, const RequestId& id) {
  PlaceRequest request = ReadCommon(reader, id, "clientAlgoId");
  if (reader.Mandatory("algoType") != "CONDITIONAL") {
    reader.Fail(ErrorKind::kInvalidParameter, "algoType");
  }
  request.type = ReadEnum(reader, "type", &ParseAlgoType, ErrorKind::kInvalidOrderType);
  if (reader.failed()) {
    return request;
  }
  const bool has_limit = HasLimitPrice(request.type);
  ReadPrice(reader, has_limit, request);
  request.time_in_force =
      has_limit && reader.Has("timeInForce")
          ? ReadEnum(reader, "timeInForce", &ParseTimeInForce, ErrorKind::kInvalidTimeInForce)
          : sbe::TimeInForce::GTC;
  reader.Ignore("timeInForce");  // clients send it with every order
  request.attributes.stop_price =
      ReadAmount(reader, "triggerPrice", request.symbol->price_scale, kPriceFilter);
  const std::string_view watched = reader.Optional("workingType").value_or("CONTRACT_PRICE");
  if (watched != "CONTRACT_PRICE" && watched != "MARK_PRICE") {
    reader.Fail(ErrorKind::kInvalidParameter, "workingType");
  }
  request.attributes.on_mark = watched == "MARK_PRICE" ? 1 : 0;
  if (!reader.Boolean("closePosition").value_or(false)) {
    request.quantity = ReadAmount(reader, "quantity", request.symbol->quantity_scale, kLotSize);
    return request;
  }
  const auto side = static_cast<sbe::HoldingSide::Value>(request.attributes.holding_side);
  const bool opens =
      side == (request.side == sbe::Side::BUY ? sbe::HoldingSide::LONG : sbe::HoldingSide::SHORT);
  if (has_limit || opens) {
    reader.Fail(ErrorKind::kInvalidParameter, "closePosition");
  }
  reader.Ignore("quantity");
  request.quantity = kWholePosition;
  request.attributes.reduce_only = side == sbe::HoldingSide::BOTH ? 1 : 0;
  return request;
}

ReplaceRequest ReadModification(ParameterReader& reader) {
  ReplaceRequest request;
  request.symbol = reader.Symbol();
  request.order = ReadOrderIds(reader);
  static_cast<void>(ReadEnum(reader, "side", &ParseSide, ErrorKind::kInvalidSide));
  if (!reader.failed()) {
    request.quantity = ReadAmount(reader, "quantity", request.symbol->quantity_scale, kLotSize);
    request.price = ReadAmount(reader, "price", request.symbol->price_scale, kPriceFilter);
  }
  // The engine would read 0 as "unchanged".
  if (request.quantity == 0 || request.price == 0) {
    reader.Fail(ErrorKind::kInvalidParameter, request.quantity == 0 ? "quantity" : "price");
  }
  // ccxt also sends the parameters of a new order.
  for (const std::string_view name : {"type", "timeInForce", "newClientOrderId", "newOrderRespType",
                                      "reduceOnly", "positionSide"}) {
    reader.Ignore(name);
  }
  return request;
}

}  // namespace lockstep
