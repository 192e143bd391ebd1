#include "gateway/binance/futures/futures_order_parameters.h"

#include <algorithm>
#include <cstdint>
#include <string_view>

#include "base/int128.h"
#include "base/power_of_ten.h"
#include "base/strong_id.h"
#include "base/time_units.h"
#include "gateway/api/api_call.h"
#include "gateway/api/api_error.h"
#include "gateway/api/parameter_reader.h"
#include "gateway/binance/common/enum_names.h"
#include "gateway/binance/common/order_fields.h"
#include "gateway/binance/common/order_request.h"
#include "gateway/binance/futures/algo_enum_names.h"
#include "gateway/binance/futures/error_codes.h"
#include "gateway/binance/futures/order_option_names.h"
#include "protocol/contract_mark.h"
#include "protocol/contracts.h"
#include "protocol/order_attributes.h"
#include "protocol/reference_data.h"
#include "protocol/rules.h"

namespace lockstep {
namespace {

constexpr std::int64_t kMinLifetimeMs = 600'000;  // of a GTD order
constexpr int kCallbackRateScale = 2;             // a percentage in basis points
constexpr std::int64_t kMaxCallbackRate = 1'000;

void RequireNewRules(ParameterReader& reader) {
  if (reader.rules() < kRulesOfContractOrders) {
    reader.Fail(ErrorKind::kUnsupportedOperation);
  }
}

bool HasLimit(const PlaceRequest& request) {
  return request.type == sbe::OrderType::LIMIT || HasLimitPrice(request.type);
}

// Returns whether the order can only reduce a position.
bool OnlyReduces(const PlaceRequest& request) {
  const auto closed =
      request.side == sbe::Side::BUY ? sbe::HoldingSide::SHORT : sbe::HoldingSide::LONG;
  return request.attributes.reduce_only != 0 || request.attributes.holding_side == closed;
}

// Returns the date in seconds.
std::int64_t ReadGoodTillDate(ParameterReader& reader, std::int64_t received_ns) {
  // Measuring from the request's timestamp gives a retry the same result as the first attempt.
  const std::int64_t sent_ms = reader.TimeNs("timestamp").value_or(received_ns) / kNsPerMs;
  const std::int64_t date_ms = reader.MandatoryInteger("goodTillDate");
  if (date_ms <= sent_ms + kMinLifetimeMs || date_ms >= kMaxGoodTillSecond * 1'000) {
    reader.Fail(FuturesError(-5040,
                             "The goodTillDate timestamp must be greater than the current time "
                             "plus 600 seconds and smaller than 253402300799000."));
  }
  return date_ms / 1'000;
}

// Requires the order's type. Clients send one time in force with all their orders, so an order
// without a limit price ignores a value that cannot apply to it.
void ReadTimeInForce(ParameterReader& reader, std::int64_t received_ns, PlaceRequest& request) {
  const bool is_market = request.type == sbe::OrderType::MARKET;
  const bool is_conditional = !is_market && request.type != sbe::OrderType::LIMIT;
  const std::string_view text = request.type == sbe::OrderType::LIMIT
                                    ? reader.Mandatory("timeInForce")
                                    : reader.Optional("timeInForce").value_or("GTC");
  OrderAttributes& attributes = request.attributes;
  request.time_in_force = is_market ? sbe::TimeInForce::IOC : sbe::TimeInForce::GTC;
  if (const auto plain = ParseTimeInForce(text); plain && HasLimit(request)) {
    request.time_in_force = *plain;
  } else if (text == "GTX" && request.type == sbe::OrderType::LIMIT) {
    request.type = sbe::OrderType::LIMIT_MAKER;
  } else if (text == "GTX" && HasLimit(request)) {
    attributes.post_only = 1;
  } else if (text == "GTD" &&
             (HasLimit(request) || (is_conditional && reader.Has("goodTillDate")))) {
    attributes.expires_s = ReadGoodTillDate(reader, received_ns);
  } else if (text == "GTE_GTC" && is_conditional) {
    // A stop that may open a position has none to end with, and is GTC.
    const bool reduces = OnlyReduces(request) || reader.Boolean("closePosition").value_or(false);
    attributes.ends_with_position = reduces && reader.rules() >= kRulesOfContractOrders ? 1 : 0;
  } else if (HasLimit(request)) {
    reader.Fail(ErrorKind::kInvalidTimeInForce);
  }
  if (attributes.expires_s == 0 && reader.Integer("goodTillDate").value_or(0) != 0) {
    reader.Forbid("goodTillDate");
  }
}

void ForbidIfTrue(ParameterReader& reader, std::string_view name) {
  if (reader.Boolean(name).value_or(false)) {
    reader.Fail(ErrorKind::kNotRequired, name);
  }
}

// A limit price, or the book level that gives it.
struct Limit {
  std::int64_t price = 0;
  std::uint8_t peg = 0;
};

Limit ReadLimit(ParameterReader& reader, const SymbolInfo& symbol, bool has_limit) {
  const auto peg = ParsePriceMatch(reader.Optional("priceMatch").value_or("NONE"));
  if (!peg) {
    reader.Fail(FuturesError(-5037, "Invalid price match."));
  } else if (*peg != 0 && !has_limit) {
    reader.Fail(
        FuturesError(-5038, "Price match only supports order type: LIMIT, STOP AND TAKE_PROFIT."));
  } else if (*peg == 0 && has_limit) {
    return {.price = ReadAmount(reader, "price", symbol.price_scale, kPriceFilter)};
  }
  reader.Forbid("price");
  return {.peg = peg.value_or(0)};
}

// Requires the order's type.
void ReadPriceAndLifetime(ParameterReader& reader, const ApiCall& call, PlaceRequest& request) {
  const bool has_limit = HasLimit(request);
  ReadTimeInForce(reader, call.received_ns, request);
  const Limit limit = ReadLimit(reader, *request.symbol, has_limit);
  request.price = limit.price;
  request.attributes.peg = limit.peg;
}

// A trailing stop starts to trail at its activation price, as a take-profit order would trigger.
void ReadTrail(ParameterReader& reader, PlaceRequest& request) {
  if (!reader.Has("callbackRate")) {
    reader.Fail(ErrorKind::kMandatoryParameter, "callbackRate");
  }
  const std::int64_t rate =
      reader.Decimal("callbackRate", kCallbackRateScale, kPriceFilter).value_or(0);
  if (rate < kMinTrailingDelta || rate > kMaxCallbackRate) {
    reader.Fail(FuturesError(-2007, "Invalid callBack rate."));
    return;
  }
  request.attributes.trailing_delta = static_cast<std::uint32_t>(rate);
  const std::string_view name = reader.Has("activatePrice") ? "activatePrice" : "activationPrice";
  if (reader.Has(name)) {
    request.attributes.stop_price =
        ReadAmount(reader, name, request.symbol->price_scale, kPriceFilter);
  }
}

bool ReadIsOnMark(ParameterReader& reader) {
  const std::string_view watched = reader.Optional("workingType").value_or("CONTRACT_PRICE");
  if (watched != "CONTRACT_PRICE" && watched != "MARK_PRICE") {
    reader.Fail(ErrorKind::kInvalidParameter, "workingType");
  }
  return watched == "MARK_PRICE";
}

void ReadTrigger(ParameterReader& reader, bool is_trailing, PlaceRequest& request) {
  if (is_trailing) {
    ReadTrail(reader, request);
  } else {
    request.attributes.stop_price =
        ReadAmount(reader, "triggerPrice", request.symbol->price_scale, kPriceFilter);
  }
  request.attributes.on_mark = ReadIsOnMark(reader) ? 1 : 0;
  request.attributes.price_protect = reader.Boolean("priceProtect").value_or(false) ? 1 : 0;
}

// Under older rules the engine would drop these attributes.
void CheckRules(ParameterReader& reader, const OrderAttributes& attributes) {
  if (attributes.NeedsContract() || attributes.peg != 0 || attributes.trailing_delta != 0) {
    RequireNewRules(reader);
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

PlaceRequest ReadFuturesOrder(ParameterReader& reader, const ApiCall& call) {
  PlaceRequest request = ReadCommon(reader, call.identity.request_id, "newClientOrderId");
  const std::string_view type = reader.Mandatory("type");
  if (ParseAlgoType(type)) {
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
  request.quantity = ReadAmount(reader, "quantity", request.symbol->quantity_scale, kLotSize);
  ReadPriceAndLifetime(reader, call, request);
  ForbidIfTrue(reader, "closePosition");
  // Clients send these two with every order. Without a trigger they mean nothing.
  reader.Ignore("workingType");
  static_cast<void>(reader.Boolean("priceProtect"));
  CheckRules(reader, request.attributes);
  return request;
}

// No order can reopen the position, so all closing orders together lose at most this part of its
// value. A resting order would drift away from the mark.
bool ConfineToClosing(PlaceRequest& request, const ContractMark& mark) {
  constexpr std::int64_t kMaxLossOneIn = 1'000;
  if (!OnlyReduces(request) || request.time_in_force == sbe::TimeInForce::GTC ||
      request.attributes.peg != 0 || mark.mark == 0 || mark.is_stale) {
    return false;
  }
  const SymbolInfo& contract = *request.symbol;
  const std::int64_t step_ticks = std::max<std::int64_t>(contract.filters.tick_multiple, 1);
  const Int128 step = Int128{step_ticks} * PowerOfTen(kContractScale - contract.price_scale);
  const Int128 allowance = mark.mark / kMaxLossOneIn;
  const bool is_buy = request.side == sbe::Side::BUY;
  const Int128 steps =
      is_buy ? (mark.mark + allowance) / step : (mark.mark - allowance + step - 1) / step;
  const auto worst_ticks = static_cast<std::int64_t>(steps * step_ticks);
  if (request.type == sbe::OrderType::MARKET ||
      (is_buy ? request.price > worst_ticks : request.price < worst_ticks)) {
    request.price = worst_ticks;
  }
  request.type = sbe::OrderType::LIMIT;
  return true;
}

PlaceRequest ReadAlgoOrder(ParameterReader& reader, const ApiCall& call) {
  PlaceRequest request = ReadCommon(reader, call.identity.request_id, "clientAlgoId");
  if (reader.Mandatory("algoType") != "CONDITIONAL") {
    reader.Fail(ErrorKind::kInvalidParameter, "algoType");
  }
  request.type = ReadEnum(reader, "type", &ParseAlgoType, ErrorKind::kInvalidOrderType);
  if (reader.failed()) {
    return request;
  }
  const bool is_trailing = reader.Mandatory("type") == kTrailingType;
  ReadPriceAndLifetime(reader, call, request);
  ReadTrigger(reader, is_trailing, request);
  CheckRules(reader, request.attributes);
  if (!reader.Boolean("closePosition").value_or(false)) {
    request.quantity = ReadAmount(reader, "quantity", request.symbol->quantity_scale, kLotSize);
    return request;
  }
  const auto side = static_cast<sbe::HoldingSide::Value>(request.attributes.holding_side);
  const bool opens =
      side == (request.side == sbe::Side::BUY ? sbe::HoldingSide::LONG : sbe::HoldingSide::SHORT);
  if (is_trailing) {
    reader.Fail(FuturesError(
        -4136, "Target strategy invalid for orderType TRAILING_STOP_MARKET,closePosition true"));
  } else if (HasLimit(request) || opens) {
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
  if (!request.order.order_id.IsNone()) {
    request.order.client_order_id.clear();  // on futures, orderId prevails
  }
  request.side = ReadEnum(reader, "side", &ParseSide, ErrorKind::kInvalidSide);
  request.must_reduce = reader.Boolean("reduceOnly").value_or(false);
  if (reader.failed()) {
    return request;
  }
  request.quantity = ReadAmount(reader, "quantity", request.symbol->quantity_scale, kLotSize);
  const Limit limit = ReadLimit(reader, *request.symbol, true);
  request.price = limit.price;
  request.peg = limit.peg;
  if (limit.peg != 0) {
    RequireNewRules(reader);
  }
  return request;
}

}  // namespace lockstep
