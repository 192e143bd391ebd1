#include "gateway/binance/spot/order_parameters.h"

#include <string>
#include <utility>
#include <vector>

#include "gateway/binance/common/enum_names.h"
#include "gateway/binance/common/generated_order_id.h"
#include "gateway/binance/common/order_fields.h"
#include "protocol/order_attributes.h"
#include "protocol/rules.h"

namespace lockstep {
namespace {

using Type = sbe::OrderType;

// The salt for a generated listClientOrderId.
constexpr std::uint64_t kListSalt = UINT64_MAX - 1;

// The parameter names of one order. In a list they have a prefix: stopPrice becomes aboveStopPrice.
struct ParameterNames {
  [[nodiscard]] std::string Prefixed(std::string name) const {
    if (!prefix.empty()) {
      name.front() = static_cast<char>(name.front() - 'a' + 'A');
    }
    return prefix + name;
  }

  std::string prefix;
  std::string price = Prefixed("price");
  std::string time_in_force = Prefixed("timeInForce");
  std::string stop_price = Prefixed("stopPrice");
  std::string trailing_delta = Prefixed("trailingDelta");
  std::string iceberg_quantity = Prefixed("icebergQty");
  std::string peg_price_type = Prefixed("pegPriceType");
  std::string peg_offset_type = Prefixed("pegOffsetType");
  std::string peg_offset_value = Prefixed("pegOffsetValue");
  std::string strategy_id = Prefixed("strategyId");
  std::string strategy_type = Prefixed("strategyType");
};

const ParameterNames kUnprefixed = {.prefix = ""};

bool IsStop(Type::Value type) { return type == Type::STOP_LOSS || type == Type::STOP_LOSS_LIMIT; }
bool HasTrigger(Type::Value type) { return type > Type::LIMIT_MAKER; }
bool HasLimit(Type::Value type) {
  return type != Type::STOP_LOSS && type != Type::TAKE_PROFIT && type != Type::MARKET;
}

void ReadTimeInForce(ParameterReader& reader, std::string_view name, PlaceRequest& request) {
  if (HasLimit(request.type) && request.type != Type::LIMIT_MAKER) {
    request.time_in_force =
        ReadEnum(reader, name, &ParseTimeInForce, ErrorKind::kInvalidTimeInForce);
    return;
  }
  request.time_in_force =
      request.type == Type::MARKET ? sbe::TimeInForce::IOC : sbe::TimeInForce::GTC;
  if (reader.Has(name)) {
    reader.Fail(ErrorKind::kTimeInForceNotRequired);
  }
}

// A pegged order may omit its limit price.
void ReadLimitPrice(ParameterReader& reader, const ParameterNames& names, PlaceRequest& request) {
  if (!HasLimit(request.type)) {
    reader.Forbid(names.price);
  } else if (reader.Has(names.price) || !reader.Has(names.peg_price_type)) {
    request.price = ReadAmount(reader, names.price, request.symbol->price_scale, kPriceFilter);
  }
}

// Returns 0 if the parameter is missing.
std::uint32_t ReadTrailingDelta(ParameterReader& reader, std::string_view name) {
  const auto delta = reader.Integer(name);
  if (!delta) {
    return 0;
  }
  if (*delta < kMinTrailingDelta || *delta > kMaxTrailingDelta) {
    reader.Fail(ErrorKind::kFilterFailure, "TRAILING_DELTA");
    return 0;
  }
  return static_cast<std::uint32_t>(*delta);
}

// A trailing stop may omit its stop price.
void ReadTrigger(ParameterReader& reader, const ParameterNames& names, PlaceRequest& request) {
  OrderAttributes& attributes = request.attributes;
  attributes.trailing_delta =
      reader.rules() < kRulesOfTrails ? 0 : ReadTrailingDelta(reader, names.trailing_delta);
  if (attributes.trailing_delta == 0 || reader.Has(names.stop_price)) {
    attributes.stop_price =
        ReadAmount(reader, names.stop_price, request.symbol->price_scale, kPriceFilter);
  }
}

// Returns an iceberg's visible quantity; 0 if the parameter is missing.
std::int64_t ReadDisplayQuantity(ParameterReader& reader, std::string_view name,
                                 const PlaceRequest& request) {
  if (!reader.Has(name)) {
    return 0;
  }
  if (reader.rules() < kRulesOfIcebergs) {
    reader.Fail(ErrorKind::kNewOrderRejected, "Iceberg orders are not supported for this symbol.");
    return 0;
  }
  if (!HasLimit(request.type)) {
    reader.Forbid(name);
    return 0;
  }
  if (request.time_in_force != sbe::TimeInForce::GTC) {
    reader.Fail(ErrorKind::kNewOrderRejected, "Unsupported order combination");
    return 0;
  }
  return ReadAmount(reader, name, request.symbol->quantity_scale, kLotSize);
}

// Returns Peg::Byte; 0 if the order is not pegged.
std::uint8_t ReadPeg(ParameterReader& reader, const ParameterNames& names,
                     const PlaceRequest& request) {
  const auto text = reader.Optional(names.peg_price_type);
  if (!text) {
    reader.Forbid(names.peg_offset_type);
    reader.Forbid(names.peg_offset_value);
    return 0;
  }
  const auto reject = [&](std::string_view why) {
    reader.Fail(ErrorKind::kNewOrderRejected, why);
    return std::uint8_t{0};
  };
  if (reader.rules() < kRulesOfPegs) {
    return reject("Pegged orders are not supported for this symbol.");
  }
  if (!HasLimit(request.type)) {
    return reject("This order type may not use pegged price.");
  }
  Peg peg{.is_opposite = *text == "MARKET_PEG", .offset = 0};
  if (!peg.is_opposite && *text != "PRIMARY_PEG") {
    reader.Fail(ErrorKind::kInvalidPegPriceType);
    return 0;
  }
  const bool fits = request.type == Type::LIMIT_MAKER
                        ? !peg.is_opposite
                        : request.type != Type::LIMIT || peg.is_opposite ||
                              request.time_in_force == sbe::TimeInForce::GTC;
  if (!fits) {
    return reject("This price peg cannot be used with this order type.");
  }
  const auto type = reader.Optional(names.peg_offset_type);
  const auto offset = reader.Integer(names.peg_offset_value);
  if (type && *type != kPegOffsetType) {
    reader.Fail(ErrorKind::kInvalidPegOffsetType);
  } else if (type.has_value() != offset.has_value()) {
    reader.Fail(ErrorKind::kMandatoryParameter,
                type ? names.peg_offset_value : names.peg_offset_type);
  } else if (offset && (*offset < 1 || *offset > Peg::kMaxOffset)) {
    reader.Fail(ErrorKind::kInvalidParameter, names.peg_offset_value);
  } else if (offset) {
    peg.offset = static_cast<std::uint8_t>(*offset);
  }
  return peg.Byte();
}

// A label that is not an integer is dropped. Under older rules the engine drops all labels.
StrategyLabels ReadStrategy(ParameterReader& reader, const ParameterNames& names) {
  return {.id = reader.IntegerOrZero(names.strategy_id),
          .type = reader.IntegerOrZero(names.strategy_type)};
}

// Reads the optional fields of a single order or a list order. Type and time in force must be set.
void ReadOptionalFields(ParameterReader& reader, const ParameterNames& names,
                        PlaceRequest& request) {
  request.attributes.display_quantity =
      ReadDisplayQuantity(reader, names.iceberg_quantity, request);
  request.attributes.peg = ReadPeg(reader, names, request);
  request.attributes.strategy = ReadStrategy(reader, names);
}

// ---- single orders ----

void ReadAmounts(ParameterReader& reader, PlaceRequest& request) {
  const SymbolInfo& symbol = *request.symbol;
  if (request.type != Type::MARKET) {
    request.quantity = ReadAmount(reader, "quantity", symbol.quantity_scale, kLotSize);
    ReadLimitPrice(reader, kUnprefixed, request);
    if (HasTrigger(request.type)) {
      ReadTrigger(reader, kUnprefixed, request);
    }
    reader.Forbid("quoteOrderQty");
    return;
  }
  reader.Forbid("price");
  if (reader.Has("quoteOrderQty")) {
    reader.Forbid("quantity");
    request.quote_quantity = ReadAmount(reader, "quoteOrderQty", symbol.quote.scale, kNotional);
  } else {
    request.quantity = ReadAmount(reader, "quantity", symbol.quantity_scale, kLotSize);
  }
}

sbe::OrderStatus::Value ReadRestrictions(ParameterReader& reader) {
  const auto text = reader.Optional("cancelRestrictions");
  if (!text) {
    return sbe::OrderStatus::NONE;
  }
  if (*text == "ONLY_NEW") {
    return sbe::OrderStatus::NEW;
  }
  if (*text == "ONLY_PARTIALLY_FILLED") {
    return sbe::OrderStatus::PARTIALLY_FILLED;
  }
  reader.Fail(ErrorKind::kInvalidCancelRestrictions);
  return sbe::OrderStatus::NONE;
}

// ---- order lists ----

// `request` already has the fields that the orders of the list share.
PlaceRequest ReadListOrder(ParameterReader& reader, const ParameterNames& names,
                           PlaceRequest request, const RequestId& id, std::uint64_t salt) {
  request.type =
      ReadEnum(reader, names.Prefixed("type"), &ParseOrderType, ErrorKind::kInvalidOrderType);
  if (reader.failed()) {
    return request;
  }
  ReadLimitPrice(reader, names, request);
  if (HasTrigger(request.type)) {
    ReadTrigger(reader, names, request);
  } else {
    reader.Forbid(names.stop_price);
    reader.Forbid(names.trailing_delta);
  }
  ReadTimeInForce(reader, names.time_in_force, request);
  request.client_order_id = ReadOrGenerateId(reader, names.Prefixed("clientOrderId"), id, salt);
  ReadOptionalFields(reader, names, request);
  return request;
}

// Checks the types of an OCO's legs: one rests above the last price, and the other below it.
void CheckLegTypes(ParameterReader& reader, const PlaceRequest& above, const PlaceRequest& below) {
  const bool buys = above.side == sbe::Side::BUY;
  const auto is_allowed = [](Type::Value type) { return type >= Type::LIMIT_MAKER; };
  if (!is_allowed(above.type) || !is_allowed(below.type)) {
    reader.Fail(ErrorKind::kNotInOco);
  } else if (above.type == Type::LIMIT_MAKER && below.type == Type::LIMIT_MAKER) {
    reader.Fail(ErrorKind::kOcoWithoutStop);
  } else if (IsStop(buys ? below.type : above.type)) {
    reader.Fail(buys ? ErrorKind::kStopMustBeAbove : ErrorKind::kStopMustBeBelow);
  } else if (const Type::Value type = buys ? above.type : below.type; !IsStop(type)) {
    const bool is_limit = type == Type::LIMIT_MAKER;
    reader.Fail(buys ? (is_limit ? ErrorKind::kLimitMustBeBelow : ErrorKind::kProfitMustBeBelow)
                     : (is_limit ? ErrorKind::kLimitMustBeAbove : ErrorKind::kProfitMustBeAbove));
  }
}

// Returns the two legs of an OCO, the stop order first.
std::vector<PlaceRequest> ReadOcoLegs(ParameterReader& reader, const ParameterNames& names,
                                      const PlaceRequest& shared, const RequestId& id) {
  PlaceRequest above = ReadListOrder(reader, {.prefix = names.Prefixed("above")}, shared, id, 1);
  PlaceRequest below = ReadListOrder(reader, {.prefix = names.Prefixed("below")}, shared, id, 2);
  if (reader.failed()) {
    return {};
  }
  CheckLegTypes(reader, above, below);
  const bool stop_is_above = shared.side == sbe::Side::BUY;
  std::vector<PlaceRequest> legs;
  legs.push_back(std::move(stop_is_above ? above : below));
  legs.push_back(std::move(stop_is_above ? below : above));
  return legs;
}

// order/oco has its own parameter names, and one leg is always a LIMIT_MAKER.
std::vector<PlaceRequest> ReadOldOcoLegs(ParameterReader& reader, const PlaceRequest& shared,
                                         const RequestId& id) {
  PlaceRequest limit = shared;
  PlaceRequest stop = shared;
  const int scale = shared.symbol->price_scale;
  limit.type = Type::LIMIT_MAKER;
  limit.time_in_force = sbe::TimeInForce::GTC;
  limit.price = ReadAmount(reader, "price", scale, kPriceFilter);
  limit.client_order_id = ReadOrGenerateId(reader, "limitClientOrderId", id, 1);
  const bool has_limit = reader.Has("stopLimitPrice");
  stop.type = has_limit ? Type::STOP_LOSS_LIMIT : Type::STOP_LOSS;
  ReadTrigger(reader, kUnprefixed, stop);
  if (has_limit) {
    stop.price = ReadAmount(reader, "stopLimitPrice", scale, kPriceFilter);
  }
  ReadTimeInForce(reader, "stopLimitTimeInForce", stop);
  stop.client_order_id = ReadOrGenerateId(reader, "stopClientOrderId", id, 2);
  limit.attributes.display_quantity = ReadDisplayQuantity(reader, "limitIcebergQty", limit);
  stop.attributes.display_quantity = ReadDisplayQuantity(reader, "stopIcebergQty", stop);
  limit.attributes.strategy = ReadStrategy(reader, {.prefix = "limit"});
  stop.attributes.strategy = ReadStrategy(reader, {.prefix = "stop"});
  return {std::move(stop), std::move(limit)};
}

}  // namespace

PlaceRequest ReadPlace(ParameterReader& reader, const RequestId& id, PlaceRequest spare) {
  PlaceRequest request;
  request.symbol = reader.Symbol();
  request.side = ReadEnum(reader, "side", &ParseSide, ErrorKind::kInvalidSide);
  const std::string_view type = reader.Mandatory("type");
  if (const std::string_view unsupported = UnsupportedOrderType(type);
      !unsupported.empty() && reader.rules() < kRulesOfTriggers) {
    reader.Fail(ErrorKind::kNewOrderRejected, unsupported);
  }
  request.type = ReadEnum(reader, "type", &ParseOrderType, ErrorKind::kInvalidOrderType);
  if (reader.failed()) {
    return request;
  }
  ReadTimeInForce(reader, kUnprefixed.time_in_force, request);
  ReadAmounts(reader, request);
  request.client_order_id =
      ReadOrGenerateId(reader, "newClientOrderId", id, 0, std::move(spare.client_order_id));
  request.self_trade_prevention = ReadSelfTradePrevention(reader);
  request.response_type =
      ReadResponseType(reader, request.type >= sbe::OrderType::LIMIT_MAKER ? ResponseType::kAck
                                                                           : ResponseType::kFull);
  ReadOptionalFields(reader, kUnprefixed, request);
  if (!HasTrigger(request.type)) {
    reader.Forbid("stopPrice");
  }
  if (!HasTrigger(request.type) || reader.rules() < kRulesOfTrails) {
    reader.Forbid("trailingDelta");
  }
  return request;
}

CancelRequest ReadCancel(ParameterReader& reader, const RequestId& id, CancelRequest spare) {
  CancelRequest request;
  request.symbol = reader.Symbol();
  request.order = ReadOrderIds(reader, "orderId", "origClientOrderId", std::move(spare.order));
  request.client_order_id =
      ReadOrGenerateId(reader, "newClientOrderId", id, 0, std::move(spare.client_order_id));
  request.only_in_status = ReadRestrictions(reader);
  return request;
}

AmendRequest ReadAmend(ParameterReader& reader, const RequestId& id, AmendRequest spare) {
  AmendRequest request;
  request.symbol = reader.Symbol();
  if (reader.failed()) {
    return request;
  }
  request.order = ReadOrderIds(reader, "orderId", "origClientOrderId", std::move(spare.order));
  request.quantity = ReadAmount(reader, "newQty", request.symbol->quantity_scale, kLotSize);
  request.client_order_id =
      ReadOrGenerateId(reader, "newClientOrderId", id, 0, std::move(spare.client_order_id));
  return request;
}

CancelReplaceRequest ReadCancelReplace(ParameterReader& reader, const RequestId& id,
                                       CancelReplaceRequest spare) {
  CancelReplaceRequest request;
  request.place = ReadPlace(reader, id, std::move(spare.place));
  request.cancel.symbol = request.place.symbol;
  const std::string_view mode = reader.Mandatory("cancelReplaceMode");
  if (mode == "ALLOW_FAILURE") {
    request.mode = sbe::CancelReplaceMode::ALLOW_FAILURE;
  } else if (mode != "STOP_ON_FAILURE") {
    reader.Fail(ErrorKind::kInvalidParameter, "cancelReplaceMode");
  }
  request.cancel.order = ReadOrderIds(reader, "cancelOrderId", "cancelOrigClientOrderId",
                                      std::move(spare.cancel.order));
  request.cancel.client_order_id =
      ReadOrGenerateId(reader, "cancelNewClientOrderId", id, kCancelReplaceSalt,
                       std::move(spare.cancel.client_order_id));
  request.cancel.only_in_status = ReadRestrictions(reader);
  if (const auto over = reader.Optional("orderRateLimitExceededMode")) {
    request.cancel_only_over_limit = *over == "CANCEL_ONLY";
    if (!request.cancel_only_over_limit && *over != "DO_NOTHING") {
      reader.Fail(ErrorKind::kInvalidParameter, "orderRateLimitExceededMode");
    }
  }
  return request;
}

PlaceListRequest ReadPlaceList(ParameterReader& reader, ListKind kind, const RequestId& id) {
  PlaceListRequest request;
  request.symbol = reader.Symbol();
  if (reader.failed()) {
    return request;
  }
  const bool is_opo = kind == ListKind::kOpo || kind == ListKind::kOpoco;
  if (reader.rules() < (is_opo ? kRulesOfPayments : kRulesOfLists)) {
    reader.Fail(ErrorKind::kNewOrderRejected, is_opo
                                                  ? "OPO orders are not supported for this symbol"
                                                  : "OCO orders are not supported for this symbol");
    return request;
  }
  request.client_id = ReadOrGenerateId(reader, "listClientOrderId", id, kListSalt);
  request.response_type = ReadResponseType(reader, ResponseType::kResult);
  PlaceRequest shared;
  shared.symbol = request.symbol;
  shared.self_trade_prevention = ReadSelfTradePrevention(reader);
  shared.response_type = request.response_type;
  const auto read_side = [&](std::string_view name) {
    return ReadEnum(reader, name, &ParseSide, ErrorKind::kInvalidSide);
  };
  const auto read_quantity = [&](std::string_view name) {
    return ReadAmount(reader, name, request.symbol->quantity_scale, kLotSize);
  };
  if (kind == ListKind::kOco || kind == ListKind::kOldOco) {
    shared.side = read_side("side");
    shared.quantity = read_quantity("quantity");
    request.legs = kind == ListKind::kOco ? ReadOcoLegs(reader, kUnprefixed, shared, id)
                                          : ReadOldOcoLegs(reader, shared, id);
    return request;
  }
  shared.side = read_side("workingSide");
  shared.quantity = read_quantity("workingQuantity");
  request.working = ReadListOrder(reader, {.prefix = "working"}, shared, id, 0);
  shared.side = read_side("pendingSide");
  if (is_opo) {
    reader.Forbid("pendingQuantity");
    shared.quantity = 0;  // the engine uses the quantity that the working order bought
  } else {
    shared.quantity = read_quantity("pendingQuantity");
  }
  const ParameterNames pending = {.prefix = "pending"};
  if (kind == ListKind::kOtoco || kind == ListKind::kOpoco) {
    request.legs = ReadOcoLegs(reader, pending, shared, id);
  } else {
    request.legs.push_back(ReadListOrder(reader, pending, shared, id, 1));
  }
  return request;
}

OrderListIds ReadOrderListIds(ParameterReader& reader, std::string_view client_id_name) {
  OrderIds ids = ReadOrderIds(reader, "orderListId", client_id_name);
  return {.list_id = ids.order_id.value(), .client_id = std::move(ids.client_order_id)};
}

CancelListRequest ReadCancelList(ParameterReader& reader, const RequestId& id) {
  CancelListRequest request;
  request.symbol = reader.Symbol();
  request.list = ReadOrderListIds(reader, "listClientOrderId");
  request.client_order_id = ReadOrGenerateId(reader, "newClientOrderId", id, 0);
  return request;
}

}  // namespace lockstep
