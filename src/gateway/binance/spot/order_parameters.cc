#include "gateway/binance/spot/order_parameters.h"

#include <string_view>
#include <utility>

#include "gateway/binance/common/enum_names.h"
#include "gateway/binance/common/order_fields.h"
#include "protocol/order_attributes.h"

namespace lockstep {
namespace {

using Type = sbe::OrderType;

// Ids for orders without one from the client.
constexpr std::uint64_t kListSalt = UINT64_MAX - 1;

bool IsStop(Type::Value type) { return type == Type::STOP_LOSS || type == Type::STOP_LOSS_LIMIT; }
bool HasTrigger(Type::Value type) { return type > Type::LIMIT_MAKER; }
bool HasLimit(Type::Value type) {
  return type != Type::STOP_LOSS && type != Type::TAKE_PROFIT && type != Type::MARKET;
}

// The names of one order's parameters: "stopPrice" of the upper one is "aboveStopPrice".
class Names {
 public:
  explicit Names(std::string_view prefix) : prefix_(prefix) {}
  [[nodiscard]] std::string operator()(std::string_view name) const {
    return prefix_ + std::string(name);
  }

 private:
  std::string prefix_;
};

// What the order does not have of its own.
struct Common {
  const SymbolInfo* symbol;
  sbe::Side::Value side;
  std::int64_t quantity;
  sbe::SelfTradePrevention::Value self_trade_prevention;
  ResponseType response_type;
};

PegNames PegNamesOf(const Names& names) {
  return {.price_type = names("PegPriceType"),
          .offset_type = names("PegOffsetType"),
          .offset_value = names("PegOffsetValue")};
}

void ReadIgnored(ParameterReader& reader, const Names& names) {
  reader.Ignore(names("StrategyId"));
  reader.Ignore(names("StrategyType"));
}

PlaceRequest ReadOrder(ParameterReader& reader, const Names& names, const Common& common,
                       const RequestId& id, std::uint64_t salt) {
  PlaceRequest request;
  request.symbol = common.symbol;
  request.side = common.side;
  request.quantity = common.quantity;
  request.self_trade_prevention = common.self_trade_prevention;
  request.response_type = common.response_type;
  request.type = ReadWord(reader, names("Type"), &ParseOrderType, ErrorKind::kInvalidOrderType);
  if (reader.failed()) {
    return request;
  }
  const int scale = common.symbol->price_scale;
  if (HasLimit(request.type)) {
    request.price = ReadLimit(reader, names("Price"), scale, PegNamesOf(names));
  } else {
    reader.Refuse(names("Price"));
  }
  if (HasTrigger(request.type)) {
    request.trailing_delta = ReadTrailingDelta(reader, names("TrailingDelta"));
    if (request.trailing_delta == 0 || reader.Has(names("StopPrice"))) {
      request.stop_price = ReadAmount(reader, names("StopPrice"), scale, kPriceFilter);
    }
  } else {
    reader.Refuse(names("StopPrice"));
    reader.Refuse(names("TrailingDelta"));
  }
  request.time_in_force =
      request.type == Type::MARKET ? sbe::TimeInForce::IOC : sbe::TimeInForce::GTC;
  if (HasLimit(request.type) && request.type != Type::LIMIT_MAKER) {
    request.time_in_force =
        ReadWord(reader, names("TimeInForce"), &ParseTimeInForce, ErrorKind::kInvalidTimeInForce);
  } else if (reader.Has(names("TimeInForce"))) {
    reader.Fail(ErrorKind::kTimeInForceNotRequired);
  }
  request.client_order_id = ReadOrMakeId(reader, names("ClientOrderId"), id, salt);
  request.display_quantity = ReadDisplayQuantity(reader, names("IcebergQty"), request);
  request.peg = ReadPeg(reader, PegNamesOf(names), request);
  ReadIgnored(reader, names);
  return request;
}

// Of an OCO: one order must be above the last price and the other one below it.
void CheckPlaces(ParameterReader& reader, const PlaceRequest& above, const PlaceRequest& below) {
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

std::vector<PlaceRequest> ReadPair(ParameterReader& reader, const std::string& prefix,
                                   const Common& common, const RequestId& id) {
  const auto names = [&](std::string_view place) {
    return Names(prefix.empty() ? std::string(place == "Above" ? "above" : "below")
                                : prefix + std::string(place));
  };
  PlaceRequest above = ReadOrder(reader, names("Above"), common, id, 1);
  PlaceRequest below = ReadOrder(reader, names("Below"), common, id, 2);
  if (reader.failed()) {
    return {};
  }
  CheckPlaces(reader, above, below);
  const bool stop_is_above = common.side == sbe::Side::BUY;
  std::vector<PlaceRequest> legs;
  legs.push_back(std::move(stop_is_above ? above : below));
  legs.push_back(std::move(stop_is_above ? below : above));
  return legs;
}

// order/oco has names of its own, and one order is always a LIMIT_MAKER.
std::vector<PlaceRequest> ReadOldPair(ParameterReader& reader, const Common& common,
                                      const RequestId& id) {
  PlaceRequest limit;
  limit.symbol = common.symbol;
  limit.side = common.side;
  limit.quantity = common.quantity;
  limit.self_trade_prevention = common.self_trade_prevention;
  limit.response_type = common.response_type;
  PlaceRequest stop = limit;
  const int scale = common.symbol->price_scale;
  limit.type = Type::LIMIT_MAKER;
  limit.time_in_force = sbe::TimeInForce::GTC;
  limit.price = ReadAmount(reader, "price", scale, kPriceFilter);
  limit.client_order_id = ReadOrMakeId(reader, "limitClientOrderId", id, 1);
  const bool has_limit = reader.Has("stopLimitPrice");
  stop.type = has_limit ? Type::STOP_LOSS_LIMIT : Type::STOP_LOSS;
  stop.time_in_force = sbe::TimeInForce::GTC;
  stop.trailing_delta = ReadTrailingDelta(reader, "trailingDelta");
  if (stop.trailing_delta == 0 || reader.Has("stopPrice")) {
    stop.stop_price = ReadAmount(reader, "stopPrice", scale, kPriceFilter);
  }
  if (has_limit) {
    stop.price = ReadAmount(reader, "stopLimitPrice", scale, kPriceFilter);
    stop.time_in_force =
        ReadWord(reader, "stopLimitTimeInForce", &ParseTimeInForce, ErrorKind::kInvalidTimeInForce);
  } else if (reader.Has("stopLimitTimeInForce")) {
    reader.Fail(ErrorKind::kTimeInForceNotRequired);
  }
  stop.client_order_id = ReadOrMakeId(reader, "stopClientOrderId", id, 2);
  limit.display_quantity = ReadDisplayQuantity(reader, "limitIcebergQty", limit);
  stop.display_quantity = ReadDisplayQuantity(reader, "stopIcebergQty", stop);
  ReadIgnored(reader, Names("limit"));
  ReadIgnored(reader, Names("stop"));
  return {std::move(stop), std::move(limit)};
}

}  // namespace

PlaceListRequest ReadPlaceList(ParameterReader& reader, ListKind kind, const RequestId& id) {
  PlaceListRequest request;
  request.symbol = reader.Symbol();
  if (reader.failed()) {
    return request;
  }
  const bool pays = kind == ListKind::kOpo || kind == ListKind::kOpoco;
  if (reader.rules() < (pays ? kRulesOfPayments : kRulesOfLists)) {
    reader.Fail(ErrorKind::kNewOrderRejected, pays
                                                  ? "OPO orders are not supported for this symbol"
                                                  : "OCO orders are not supported for this symbol");
    return request;
  }
  request.client_id = ReadOrMakeId(reader, "listClientOrderId", id, kListSalt);
  request.response_type = ReadResponseType(reader, ResponseType::kResult);
  Common common{.symbol = request.symbol,
                .side = sbe::Side::NONE,
                .quantity = 0,
                .self_trade_prevention = ReadSelfTradePrevention(reader),
                .response_type = request.response_type};
  const auto read_quantity = [&](std::string_view name) {
    return ReadAmount(reader, name, request.symbol->quantity_scale, kLotSize);
  };
  if (kind == ListKind::kOco || kind == ListKind::kOldOco) {
    common.side = ReadWord(reader, "side", &ParseSide, ErrorKind::kInvalidSide);
    common.quantity = read_quantity("quantity");
    request.legs =
        kind == ListKind::kOco ? ReadPair(reader, "", common, id) : ReadOldPair(reader, common, id);
    return request;
  }
  const Names working("working");
  common.side = ReadWord(reader, working("Side"), &ParseSide, ErrorKind::kInvalidSide);
  common.quantity = read_quantity(working("Quantity"));
  request.working = ReadOrder(reader, working, common, id, 0);
  const Names pending("pending");
  common.side = ReadWord(reader, pending("Side"), &ParseSide, ErrorKind::kInvalidSide);
  if (pays) {
    reader.Refuse(pending("Quantity"));
  } else {
    common.quantity = read_quantity(pending("Quantity"));
  }
  if (kind == ListKind::kOtoco || kind == ListKind::kOpoco) {
    request.legs = ReadPair(reader, "pending", common, id);
  } else {
    request.legs.push_back(ReadOrder(reader, pending, common, id, 1));
  }
  for (PlaceRequest& leg : request.legs) {
    leg.quantity = pays ? 0 : leg.quantity;  // 0: what the working order brings in
  }
  return request;
}

ListName ReadListName(ParameterReader& reader, std::string_view client_id_name) {
  ListName list;
  if (!reader.Has("orderListId") && !reader.Has(client_id_name)) {
    reader.Fail(ErrorKind::kOneOfParameters, client_id_name, "orderListId");
    return list;
  }
  if (const auto id = reader.Integer("orderListId")) {
    list.list_id = static_cast<std::uint64_t>(*id);
  }
  if (const auto id = reader.ClientOrderId(client_id_name)) {
    list.client_id = *id;
  }
  return list;
}

CancelListRequest ReadCancelList(ParameterReader& reader, const RequestId& id) {
  CancelListRequest request;
  request.symbol = reader.Symbol();
  request.list = ReadListName(reader, "listClientOrderId");
  request.client_order_id = ReadOrMakeId(reader, "newClientOrderId", id, 0);
  return request;
}

}  // namespace lockstep
