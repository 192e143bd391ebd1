#include "gateway/fix/binance/rest_parameters.h"

#include <cstddef>
#include <string_view>

#include "gateway/api/api_error.h"
#include "gateway/binance/common/enum_names.h"
#include "gateway/fix/binance/binance_values.h"

namespace lockstep::fix::binance {
namespace {

constexpr int kOnlyNew = 1;  // CancelRestrictions

// PegOffsetValue has FIX's type FLOAT, but counts price levels.
std::string_view WithoutZeroFraction(std::string_view number) {
  const std::size_t last = number.find_last_not_of('0');
  const bool has_zeros = last != std::string_view::npos && last != 0 && number[last] == '.';
  return has_zeros ? number.substr(0, last) : number;
}

}  // namespace

RestParameters::RestParameters(const Fields& fields, const ReferenceData& reference)
    : fields_(fields), reader_(parameters_, reference, SymbolScope::kSpot) {
  AddField("symbol", tag::kSymbol);
  AddField("newClientOrderId", tag::kClOrdId);
}

void RestParameters::Add(std::string_view name, std::string_view value) {
  if (!value.empty()) {
    parameters_.Add(name, value);
  }
}

void RestParameters::AddOrder() {
  if (fields_.Flag(tag::kSor)) {
    reader_.Fail(ErrorKind::kUnsupportedOperation);
  }
  Add("side", NameIn(kSides, fields_.Char(tag::kSide)));
  Add("type", OrderTypeName());
  AddTimeInForce();
  AddField("quantity", tag::kOrderQty);
  AddField("price", tag::kPrice);
  AddField("quoteOrderQty", tag::kCashOrderQty);
  AddField("icebergQty", tag::kMaxFloor);
  AddField("stopPrice", tag::kTriggerPrice);
  AddField("trailingDelta", tag::kTriggerTrailingDeltaBips);
  AddField("strategyId", tag::kStrategyId);
  AddField("strategyType", tag::kTargetStrategy);
  Add("selfTradePreventionMode",
      NameIn(kPreventionModes, fields_.Char(tag::kSelfTradePreventionMode)));
  AddPeg();
}

void RestParameters::AddCancelRestrictions() {
  if (const auto restriction = fields_.Int(tag::kCancelRestrictions)) {
    Add("cancelRestrictions", *restriction == kOnlyNew ? "ONLY_NEW" : "ONLY_PARTIALLY_FILLED");
  }
}

std::string_view RestParameters::OrderTypeName() {
  const char type = fields_.Char(tag::kOrdType);
  const bool has_trigger = fields_.Has(tag::kTriggerType) || fields_.Has(tag::kTriggerAction) ||
                           fields_.Has(tag::kTriggerPriceType) ||
                           fields_.Has(tag::kTriggerPriceDirection);
  const bool is_stop =
      type == kStopOrder || type == kStopLimitOrder || (type == kPeggedOrder && has_trigger);
  const bool is_maker = fields_.Has(tag::kExecInst);
  if ((is_maker && (is_stop || type == kMarketOrder)) || (has_trigger && !is_stop)) {
    reader_.Fail(ErrorKind::kUnsupportedOrder);
  }
  if (is_stop) {
    return StopTypeName(type != kStopOrder);
  }
  return type == kMarketOrder ? "MARKET" : is_maker ? "LIMIT_MAKER" : "LIMIT";
}

// An order that trails from the start needs no direction. Binance calls it a take-profit order.
std::string_view RestParameters::StopTypeName(bool has_limit) {
  Require(tag::kTriggerType, "TriggerType (1100)");
  Require(tag::kTriggerAction, "TriggerAction (1101)");
  Require(tag::kTriggerPriceType, "TriggerPriceType (1107)");
  if (fields_.Has(tag::kTriggerPrice)) {
    Require(tag::kTriggerPriceDirection, "TriggerPriceDirection (1109)");
  }
  const bool buys = fields_.Char(tag::kSide) == ValueIn(kSides, "BUY");
  if (fields_.Char(tag::kTriggerPriceDirection) == (buys ? kPriceRises : kPriceFalls)) {
    return has_limit ? "STOP_LOSS_LIMIT" : "STOP_LOSS";
  }
  return has_limit ? "TAKE_PROFIT_LIMIT" : "TAKE_PROFIT";
}

// REST forbids the parameter if the order type implies it. A FIX client may send the implied value.
void RestParameters::AddTimeInForce() {
  const std::string_view sent = NameIn(kTimesInForce, fields_.Char(tag::kTimeInForce));
  const char type = fields_.Char(tag::kOrdType);
  const std::string_view usual = type == kMarketOrder ? "IOC" : "GTC";
  const bool is_implied = type == kMarketOrder || type == kStopOrder || fields_.Has(tag::kExecInst);
  const std::string_view name = sent.empty() ? usual : sent;
  if (!is_implied || name != usual) {
    Add("timeInForce", name);
  }
}

void RestParameters::AddPeg() {
  if (fields_.Char(tag::kOrdType) == kPeggedOrder || fields_.Has(tag::kPegPriceType) ||
      fields_.Has(tag::kPegMoveType)) {
    Require(tag::kPegPriceType, "PegPriceType (1094)");
    Require(tag::kPegMoveType, "PegMoveType (835)");
    Add("pegPriceType", NameIn(kPegTypes, fields_.Char(tag::kPegPriceType)));
  }
  if (fields_.Has(tag::kPegOffsetType)) {
    Add("pegOffsetType", kPegOffsetType);
  }
  Add("pegOffsetValue", WithoutZeroFraction(fields_.Text(tag::kPegOffsetValue)));
}

void RestParameters::Require(Tag field, std::string_view name) {
  if (!fields_.Has(field)) {
    reader_.Fail(ErrorKind::kMandatoryParameter, name);
  }
}

}  // namespace lockstep::fix::binance
