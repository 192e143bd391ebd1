#include "gateway/binance/futures/futures_order_parameters.h"

#include <string_view>

#include "gateway/binance/common/enum_names.h"
#include "gateway/binance/common/order_fields.h"
#include "gateway/binance/futures/algo_enum_names.h"
#include "gateway/binance/futures/error_codes.h"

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
      ReadWord(reader, "timeInForce", &ParseTimeInForce, ErrorKind::kInvalidTimeInForce);
}

void RefuseIfTrue(ParameterReader& reader, std::string_view name) {
  if (reader.Boolean(name).value_or(false)) {
    reader.Fail(ErrorKind::kNotRequired, name);
  }
}

void ReadPrice(ParameterReader& reader, bool has_limit, PlaceRequest& request) {
  if (has_limit) {
    request.price = ReadAmount(reader, "price", request.symbol->price_scale, kPriceFilter);
  } else {
    reader.Refuse("price");
  }
}

// What orders with and without a trigger have in common.
PlaceRequest ReadCommon(ParameterReader& reader, const RequestId& id, std::string_view id_name) {
  PlaceRequest request;
  request.symbol = reader.Symbol();
  request.side = ReadWord(reader, "side", &ParseSide, ErrorKind::kInvalidSide);
  request.holding_side = ReadPositionSide(reader);
  request.reduce_only = reader.Boolean("reduceOnly").value_or(false);
  if (request.reduce_only && request.holding_side != sbe::HoldingSide::BOTH) {
    reader.Refuse("reduceOnly");  // the side says it
  }
  request.client_order_id = ReadOrMakeId(reader, id_name, id, 0);
  request.self_trade_prevention = reader.Has("selfTradePreventionMode")
                                      ? ReadSelfTradePrevention(reader)
                                      : sbe::SelfTradePrevention::EXPIRE_MAKER;
  request.response_type = ReadResponseType(reader, ResponseType::kResult);
  if (reader.Optional("priceMatch").value_or("NONE") != "NONE") {
    reader.Fail(ErrorKind::kInvalidParameter, "priceMatch");
  }
  RefuseIfTrue(reader, "priceProtect");
  return request;
}

}  // namespace

sbe::HoldingSide::Value ReadPositionSide(ParameterReader& reader) {
  const std::string_view word = reader.Optional("positionSide").value_or("BOTH");
  if (word != "BOTH" && word != "LONG" && word != "SHORT") {
    reader.Fail(ErrorKind::kInvalidParameter, "positionSide");
  }
  return word == "LONG"    ? sbe::HoldingSide::LONG
         : word == "SHORT" ? sbe::HoldingSide::SHORT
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
  RefuseIfTrue(reader, "closePosition");
  reader.Ignore("workingType");
  return request;
}

PlaceRequest ReadAlgoOrder(ParameterReader& reader, const RequestId& id) {
  PlaceRequest request = ReadCommon(reader, id, "clientAlgoId");
  if (reader.Mandatory("algoType") != "CONDITIONAL") {
    reader.Fail(ErrorKind::kInvalidParameter, "algoType");
  }
  request.type = ReadWord(reader, "type", &ParseAlgoType, ErrorKind::kInvalidOrderType);
  if (reader.failed()) {
    return request;
  }
  const bool has_limit = NamesLimit(request.type);
  ReadPrice(reader, has_limit, request);
  request.time_in_force =
      has_limit && reader.Has("timeInForce")
          ? ReadWord(reader, "timeInForce", &ParseTimeInForce, ErrorKind::kInvalidTimeInForce)
          : sbe::TimeInForce::GTC;
  reader.Ignore("timeInForce");  // clients send it with every order
  request.stop_price =
      ReadAmount(reader, "triggerPrice", request.symbol->price_scale, kPriceFilter);
  const std::string_view watched = reader.Optional("workingType").value_or("CONTRACT_PRICE");
  if (watched != "CONTRACT_PRICE" && watched != "MARK_PRICE") {
    reader.Fail(ErrorKind::kInvalidParameter, "workingType");
  }
  request.on_mark = watched == "MARK_PRICE";
  if (!reader.Boolean("closePosition").value_or(false)) {
    request.quantity = ReadAmount(reader, "quantity", request.symbol->quantity_scale, kLotSize);
    return request;
  }
  const bool opens =
      request.holding_side ==
      (request.side == sbe::Side::BUY ? sbe::HoldingSide::LONG : sbe::HoldingSide::SHORT);
  if (has_limit || opens) {
    reader.Fail(ErrorKind::kInvalidParameter, "closePosition");
  }
  reader.Ignore("quantity");
  request.quantity = kWholePosition;
  request.reduce_only = request.holding_side == sbe::HoldingSide::BOTH;
  return request;
}

ReplaceRequest ReadModification(ParameterReader& reader) {
  ReplaceRequest request;
  request.symbol = reader.Symbol();
  request.order = ReadOrderName(reader);
  static_cast<void>(ReadWord(reader, "side", &ParseSide, ErrorKind::kInvalidSide));
  if (!reader.failed()) {
    request.quantity = ReadAmount(reader, "quantity", request.symbol->quantity_scale, kLotSize);
    request.price = ReadAmount(reader, "price", request.symbol->price_scale, kPriceFilter);
  }
  // The engine would leave a value of 0 as it is.
  if (request.quantity == 0 || request.price == 0) {
    reader.Fail(ErrorKind::kInvalidParameter, request.quantity == 0 ? "quantity" : "price");
  }
  // ccxt sends the parameters of a new order.
  for (const std::string_view name : {"type", "timeInForce", "newClientOrderId", "newOrderRespType",
                                      "reduceOnly", "positionSide"}) {
    reader.Ignore(name);
  }
  return request;
}

}  // namespace lockstep
