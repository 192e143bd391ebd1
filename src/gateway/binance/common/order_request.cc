#include "gateway/binance/common/order_request.h"

#include <string_view>

#include "gateway/binance/common/enum_names.h"
#include "gateway/binance/common/generated_order_id.h"
#include "gateway/binance/common/order_fields.h"
#include "protocol/order_attributes.h"
#include "protocol/rules.h"

namespace lockstep {
namespace {

const PegNames kPegNames = {
    .price_type = "pegPriceType", .offset_type = "pegOffsetType", .offset_value = "pegOffsetValue"};

bool HasTrigger(const PlaceRequest& request) { return request.type > sbe::OrderType::LIMIT_MAKER; }

// Its trigger decides when it trades, and nothing at which price.
bool TradesAtAnyPrice(const PlaceRequest& request) {
  return request.type == sbe::OrderType::STOP_LOSS || request.type == sbe::OrderType::TAKE_PROFIT;
}

void ReadTimeInForce(ParameterReader& reader, PlaceRequest& request) {
  if (request.type == sbe::OrderType::LIMIT || request.type == sbe::OrderType::STOP_LOSS_LIMIT ||
      request.type == sbe::OrderType::TAKE_PROFIT_LIMIT) {
    request.time_in_force =
        ReadWord(reader, "timeInForce", &ParseTimeInForce, ErrorKind::kInvalidTimeInForce);
    return;
  }
  request.time_in_force =
      request.type == sbe::OrderType::MARKET ? sbe::TimeInForce::IOC : sbe::TimeInForce::GTC;
  if (reader.Has("timeInForce")) {
    reader.Fail(ErrorKind::kTimeInForceNotRequired);
  }
}

void ReadTrigger(ParameterReader& reader, PlaceRequest& request) {
  request.trailing_delta =
      reader.rules() < kRulesOfTrails ? 0 : ReadTrailingDelta(reader, "trailingDelta");
  if (request.trailing_delta == 0 || reader.Has("stopPrice")) {
    request.stop_price = ReadAmount(reader, "stopPrice", request.symbol->price_scale, kPriceFilter);
  }
}

void ReadQuantities(ParameterReader& reader, PlaceRequest& request) {
  const SymbolInfo& symbol = *request.symbol;
  if (request.type != sbe::OrderType::MARKET) {
    request.quantity = ReadAmount(reader, "quantity", symbol.quantity_scale, kLotSize);
    if (TradesAtAnyPrice(request)) {
      reader.Refuse("price");
    } else {
      request.price = ReadLimit(reader, "price", symbol.price_scale, kPegNames);
    }
    if (HasTrigger(request)) {
      ReadTrigger(reader, request);
    }
    reader.Refuse("quoteOrderQty");
    return;
  }
  reader.Refuse("price");
  if (reader.Has("quoteOrderQty")) {
    reader.Refuse("quantity");
    request.quote_quantity = ReadAmount(reader, "quoteOrderQty", symbol.quote.scale, kNotional);
  } else {
    request.quantity = ReadAmount(reader, "quantity", symbol.quantity_scale, kLotSize);
  }
}

// Parameters of features that this exchange does not have. A strategy's number is only the client's own
// note, so it is ignored.
void ReadOthers(ParameterReader& reader, const PlaceRequest& request) {
  if (!HasTrigger(request)) {
    reader.Refuse("stopPrice");
  }
  if (!HasTrigger(request) || reader.rules() < kRulesOfTrails) {
    reader.Refuse("trailingDelta");
  }
  reader.Ignore("strategyId");
  reader.Ignore("strategyType");
}

PlaceRequest ReadPlaceOf(ParameterReader& reader, const SymbolInfo* symbol, const RequestId& id) {
  PlaceRequest request;
  request.symbol = symbol;
  request.side = ReadWord(reader, "side", &ParseSide, ErrorKind::kInvalidSide);
  const std::string_view type = reader.Mandatory("type");
  if (const std::string_view unsupported = UnsupportedOrderType(type);
      !unsupported.empty() && reader.rules() < kRulesOfTriggers) {
    reader.Fail(ErrorKind::kNewOrderRejected, unsupported);
  }
  request.type = ReadWord(reader, "type", &ParseOrderType, ErrorKind::kInvalidOrderType);
  if (reader.failed()) {
    return request;
  }
  ReadTimeInForce(reader, request);
  ReadQuantities(reader, request);
  request.client_order_id = ReadOrMakeId(reader, "newClientOrderId", id, 0);
  request.self_trade_prevention = ReadSelfTradePrevention(reader);
  request.response_type =
      ReadResponseType(reader, request.type >= sbe::OrderType::LIMIT_MAKER ? ResponseType::kAck
                                                                           : ResponseType::kFull);
  request.display_quantity = ReadDisplayQuantity(reader, "icebergQty", request);
  request.peg = ReadPeg(reader, kPegNames, request);
  ReadOthers(reader, request);
  return request;
}

OrderName ReadOrderNameOf(ParameterReader& reader, std::string_view id_name,
                          std::string_view client_id_name) {
  OrderName order;
  if (!reader.Has(id_name) && !reader.Has(client_id_name)) {
    reader.Fail(ErrorKind::kOneOfParameters, client_id_name, id_name);
    return order;
  }
  if (const auto id = reader.Integer(id_name)) {
    order.order_id = OrderId(static_cast<std::uint64_t>(*id));
  }
  if (const auto id = reader.ClientOrderId(client_id_name)) {
    order.client_order_id = *id;
  }
  return order;
}

sbe::OrderStatus::Value ReadRestrictions(ParameterReader& reader) {
  const auto word = reader.Optional("cancelRestrictions");
  if (!word) {
    return sbe::OrderStatus::NONE;
  }
  if (*word == "ONLY_NEW") {
    return sbe::OrderStatus::NEW;
  }
  if (*word == "ONLY_PARTIALLY_FILLED") {
    return sbe::OrderStatus::PARTIALLY_FILLED;
  }
  reader.Fail(ErrorKind::kInvalidCancelRestrictions);
  return sbe::OrderStatus::NONE;
}

}  // namespace

OrderName ReadOrderName(ParameterReader& reader) {
  return ReadOrderNameOf(reader, "orderId", "origClientOrderId");
}

PlaceRequest ReadPlace(ParameterReader& reader, const RequestId& id) {
  return ReadPlaceOf(reader, reader.Symbol(), id);
}

CancelRequest ReadCancel(ParameterReader& reader, const RequestId& id) {
  CancelRequest request;
  request.symbol = reader.Symbol();
  request.order = ReadOrderName(reader);
  request.client_order_id = ReadOrMakeId(reader, "newClientOrderId", id, 0);
  request.only_in_status = ReadRestrictions(reader);
  return request;
}

AmendRequest ReadAmend(ParameterReader& reader, const RequestId& id) {
  AmendRequest request;
  request.symbol = reader.Symbol();
  if (reader.failed()) {
    return request;
  }
  request.order = ReadOrderName(reader);
  request.quantity = ReadAmount(reader, "newQty", request.symbol->quantity_scale, kLotSize);
  request.client_order_id = ReadOrMakeId(reader, "newClientOrderId", id, 0);
  return request;
}

CancelReplaceRequest ReadCancelReplace(ParameterReader& reader, const RequestId& id) {
  CancelReplaceRequest request;
  const SymbolInfo* const symbol = reader.Symbol();
  request.place = ReadPlaceOf(reader, symbol, id);
  request.cancel.symbol = symbol;
  const std::string_view mode = reader.Mandatory("cancelReplaceMode");
  if (mode == "ALLOW_FAILURE") {
    request.mode = sbe::CancelReplaceMode::ALLOW_FAILURE;
  } else if (mode != "STOP_ON_FAILURE") {
    reader.Fail(ErrorKind::kInvalidParameter, "cancelReplaceMode");
  }
  request.cancel.order = ReadOrderNameOf(reader, "cancelOrderId", "cancelOrigClientOrderId");
  request.cancel.client_order_id =
      ReadOrMakeId(reader, "cancelNewClientOrderId", id, kCancelReplaceSalt);
  request.cancel.only_in_status = ReadRestrictions(reader);
  if (const auto over = reader.Optional("orderRateLimitExceededMode")) {
    request.cancel_only_over_limit = *over == "CANCEL_ONLY";
    if (!request.cancel_only_over_limit && *over != "DO_NOTHING") {
      reader.Fail(ErrorKind::kInvalidParameter, "orderRateLimitExceededMode");
    }
  }
  return request;
}

}  // namespace lockstep
