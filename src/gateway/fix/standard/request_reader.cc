#include "gateway/fix/standard/request_reader.h"

#include <cstddef>
#include <cstdint>
#include <initializer_list>
#include <string>
#include <string_view>

#include "base/limits.h"
#include "base/time_units.h"
#include "client/routing/partition_map.h"
#include "client/routing/partition_view.h"
#include "gateway/fix/codec/extra_tags.h"
#include "gateway/fix/codec/field_values.h"
#include "gateway/fix/codec/instrument_tags.h"
#include "gateway/fix/codec/tags.h"
#include "gateway/fix/standard/order_values.h"
#include "gateway/fix/standard/request_note.h"
#include "protocol/decimal.h"

namespace lockstep::fix::standard {
namespace {

// The partition map has no FIX ports, so a refusal names the hosts of the binary protocol.
std::string_view HostOf(const PartitionNode& node) {
  std::string_view address = node.sbe;
  if (const std::size_t slash = address.rfind('/'); slash != std::string_view::npos) {
    address.remove_prefix(slash + 1);
  }
  return address.substr(0, address.rfind(':'));
}

}  // namespace

void RequestReader::Refuse(RefusalCode code, std::initializer_list<std::string_view> text) {
  if (!IsRefused()) {
    code_ = code;
    AppendText(text);
  }
}

void RequestReader::AppendText(std::initializer_list<std::string_view> parts) {
  for (const std::string_view part : parts) {
    text_size_ += part.copy(text_.data() + text_size_, text_.size() - text_size_);
  }
}

// ---- symbols ----

bool RequestReader::ReadSymbol() {
  const std::string_view name = request_.Text(tag::kSymbol);
  if (context_.partition == nullptr || IsServedHere(name)) {
    symbol_ = context_.reference.FindSymbol(name);
  }
  if (symbol_ == nullptr) {
    Refuse(RefusalCode::kUnknownSymbol, {"UNKNOWN_SYMBOL"});
    may_be_elsewhere_ = may_be_elsewhere_ || name.empty();
    return false;
  }
  CheckExtraTags();
  return true;
}

void RequestReader::CheckExtraTags() {
  if (request_.Has(tag::kAccount) || HasExtraTags(request_)) [[unlikely]] {
    CheckEachExtraTag();
  }
}

void RequestReader::CheckEachExtraTag() {
  if (request_.Has(tag::kAccount) &&
      request_.Int(tag::kAccount) != static_cast<std::int64_t>(context_.account.value())) {
    Refuse(RefusalCode::kUnknownAccount,
           {"UNKNOWN_ACCOUNT: Account (1) must be ", std::to_string(context_.account.value())});
  }
  if (const std::string why = WhyUnsupported(request_); !why.empty()) {
    RefuseAsUnsupported(why);
  }
  if (const std::string why = WhyOtherInstrument(request_, symbol_); !why.empty()) {
    Refuse(RefusalCode::kOther, {"WRONG_INSTRUMENT: ", why});
  }
}

bool RequestReader::IsServedHere(std::string_view name) {
  const PartitionView::Found found = context_.partition->Find(name);
  if (found.place == PartitionView::Place::kNoMap) {
    // Cancels and status requests concern only orders that are here, so they need no map.
    if (request_.type() != MsgType::kNewOrderSingle &&
        request_.type() != MsgType::kOrderCancelReplaceRequest) {
      return true;
    }
    Refuse(RefusalCode::kOther, {"NO_PARTITION_MAP: nothing was done, try again"});
  } else if (found.place == PartitionView::Place::kElsewhere && !IsRefused()) {
    Refuse(RefusalCode::kUnknownSymbol,
           {"WRONG_CLUSTER: the symbol trades on cluster ", found.cluster->name, " at"});
    for (const PartitionNode& node : found.cluster->nodes) {
      AppendText({" ", HostOf(node)});
    }
  }
  may_be_elsewhere_ = found.place == PartitionView::Place::kNoMap ||
                      found.place == PartitionView::Place::kElsewhere;
  return found.place == PartitionView::Place::kHere;
}

std::uint32_t RequestReader::ReadScope(Tag scope_tag) {
  const char wanted = request_.Char(scope_tag);
  if (wanted == scope::kOneSymbol) {
    return ReadSymbol() ? symbol_->id.value() : 0;
  }
  if (wanted != scope::kAllSymbols) {
    RefuseAsUnsupported("the request type must be 1 (one symbol) or 7 (all)");
  } else if (request_.Has(tag::kSymbol) && request_.Text(tag::kSymbol) != kNoSymbol) {
    RefuseAsUnsupported("request type 7 (all) takes no Symbol (55)");
  }
  CheckExtraTags();
  return 0;
}

// ---- ids ----

std::string_view RequestReader::ReadClientId(Tag id_tag) {
  const std::string_view id = request_.Text(id_tag);
  if (id.size() > limits::kMaxClientOrderIdBytes) {
    Refuse(RefusalCode::kOther,
           {"INVALID_CLIENT_ORDER_ID: tag ", std::to_string(id_tag), " has more than ",
            std::to_string(limits::kMaxClientOrderIdBytes), " characters"});
    return {};
  }
  return id;
}

NamedOrder RequestReader::ReadNamedOrder(Tag client_id_tag) {
  const std::string_view client_id = ReadClientId(client_id_tag);
  const std::string_view id = request_.Text(tag::kOrderId);
  if (id.empty() || id == kNoId) {
    return {.client_id = client_id};
  }
  const std::size_t dash = id.find('-');
  const std::int64_t number =
      dash == std::string_view::npos ? 0 : ParseInt(id.substr(dash + 1)).value_or(0);
  if (number <= 0 || ParseInt(id.substr(0, dash)) != std::int64_t{symbol_->id.value()}) {
    Refuse(RefusalCode::kUnknownOrder, {"UNKNOWN_ORDER: OrderID (37) is not one of this symbol"});
    return {.client_id = client_id};
  }
  // FIX requires a client id even for an order that was placed elsewhere without one.
  return {.order_id = static_cast<std::uint64_t>(number),
          .client_id = client_id == kNoId ? std::string_view() : client_id};
}

// ---- enumerations ----

sbe::Side::Value RequestReader::ReadSide() {
  switch (request_.Char(tag::kSide)) {
    case side::kBuy:
      return sbe::Side::BUY;
    case side::kSell:
      return sbe::Side::SELL;
    default:
      if (request_.Has(tag::kSide)) {
        Refuse(RefusalCode::kUnsupported, {"INVALID_SIDE: Side (54) must be 1 or 2"});
      }
      return sbe::Side::NONE;
  }
}

sbe::OrderType::Value RequestReader::ReadOrderType() {
  switch (request_.Char(tag::kOrdType)) {
    case ord_type::kMarket:
      return sbe::OrderType::MARKET;
    case ord_type::kLimit:
      return sbe::OrderType::LIMIT;
    case ord_type::kStop:
      return sbe::OrderType::STOP_LOSS;
    case ord_type::kStopLimit:
      return sbe::OrderType::STOP_LOSS_LIMIT;
    case ord_type::kIfTouched:
      return request_.Has(tag::kPrice) ? sbe::OrderType::TAKE_PROFIT_LIMIT
                                       : sbe::OrderType::TAKE_PROFIT;
    default:
      Refuse(RefusalCode::kUnsupported, {"INVALID_ORDER_TYPE: OrdType (40) must be 1 to 4, or J"});
      return sbe::OrderType::NONE;
  }
}

sbe::TimeInForce::Value RequestReader::ReadTimeInForce() {
  if (!request_.Has(tag::kTimeInForce)) {
    return request_.Char(tag::kOrdType) == ord_type::kMarket ? sbe::TimeInForce::IOC
                                                             : sbe::TimeInForce::GTC;
  }
  switch (request_.Char(tag::kTimeInForce)) {
    case tif::kGoodTillCancel:
    case tif::kGoodTillDate:
      return sbe::TimeInForce::GTC;
    case tif::kImmediateOrCancel:
      return sbe::TimeInForce::IOC;
    case tif::kFillOrKill:
      return sbe::TimeInForce::FOK;
    default:
      Refuse(RefusalCode::kUnsupported,
             {"INVALID_TIME_IN_FORCE: TimeInForce (59) must be 1, 3, 4 or 6"});
      return sbe::TimeInForce::NONE;
  }
}

std::int64_t RequestReader::ReadExpirySecond() {
  const bool is_good_till_date = request_.Char(tag::kTimeInForce) == tif::kGoodTillDate;
  if (!is_good_till_date && !request_.Has(tag::kExpireTime)) [[likely]] {
    return 0;
  }
  const std::int64_t second = request_.TimeNs(tag::kExpireTime).value_or(0) / kNsPerSecond;
  if (!symbol_->perpetual) {
    Refuse(RefusalCode::kUnsupported, {"INVALID_ORDER_TYPE: only a contract has ExpireTime (126)"});
    return 0;
  }
  if (!is_good_till_date || second == 0) {
    Refuse(RefusalCode::kUnsupported,
           {"INVALID_TIME_IN_FORCE: GTD requires 59=6 and ExpireTime (126)"});
    return 0;
  }
  return second;
}

bool RequestReader::ReadPostOnly() {
  bool is_post_only = false;
  for (const char instruction : request_.Text(tag::kExecInst)) {
    if (instruction == kPostOnly) {
      is_post_only = true;
    } else if (!kNeutralInstructions.contains(instruction)) {
      Refuse(RefusalCode::kUnsupported,
             {"UNSUPPORTED: ExecInst (18) ", {&instruction, 1}, " would have no effect"});
    }
  }
  return is_post_only;
}

bool RequestReader::ReadReduceOnly() {
  if (!request_.Has(tag::kPositionEffect)) {
    return false;
  }
  const char effect = request_.Char(tag::kPositionEffect);
  if (!symbol_->perpetual) {
    RefuseAsUnsupported("PositionEffect (77) requires a perpetual contract");
  } else if (effect != kOpenPosition && effect != kClosePosition) {
    RefuseAsUnsupported("PositionEffect (77) must be O or C");
  }
  return effect == kClosePosition;
}

sbe::SelfTradePrevention::Value RequestReader::ReadSelfTradePrevention() {
  using Mode = sbe::SelfTradePrevention;
  if (!request_.Has(tag::kSelfTradePreventionMode)) {
    return symbol_->perpetual ? Mode::EXPIRE_MAKER : Mode::NONE;  // the defaults of the REST APIs
  }
  // The tag lists the schema's modes in the same order, from 1.
  const int mode = request_.Char(tag::kSelfTradePreventionMode) - '1';
  if (mode < Mode::NONE || mode > Mode::TRANSFER) {
    Refuse(RefusalCode::kUnsupported, {"INVALID_SELF_TRADE_PREVENTION"});
    return Mode::NONE;
  }
  return static_cast<Mode::Value>(mode);
}

// ---- amounts ----

struct RequestReader::AmountReasons {
  RefusalCode code;
  std::string_view too_precise;
  std::string_view invalid;
};

std::int64_t RequestReader::ReadTicks(Tag price_tag) {
  return ReadAmount(price_tag, symbol_->price_scale,
                    {RefusalCode::kOther, "PRICE_NOT_ON_TICK", "INVALID_PRICE"});
}

std::int64_t RequestReader::ReadLots(Tag quantity_tag) {
  return ReadAmount(quantity_tag, symbol_->quantity_scale,
                    {RefusalCode::kIncorrectQuantity, "QUANTITY_NOT_ON_LOT", "INVALID_QUANTITY"});
}

std::int64_t RequestReader::ReadQuoteQuantity() {
  return ReadAmount(tag::kCashOrderQty, symbol_->quote.scale,
                    {RefusalCode::kIncorrectQuantity, "INVALID_QUANTITY", "INVALID_QUANTITY"});
}

// Zero is refused because the engine would read it as "not set".
std::int64_t RequestReader::ReadAmount(Tag amount_tag, int scale, const AmountReasons& reasons) {
  const std::string_view text = request_.Text(amount_tag);
  if (text.empty()) {
    return 0;
  }
  std::int64_t units = 0;
  const DecimalError error = ParseDecimal(text, scale, units);
  if (units > 0) [[likely]] {
    return units;
  }
  const std::string number = std::to_string(amount_tag);
  if (error == DecimalError::kTooPrecise) {
    Refuse(reasons.code, {reasons.too_precise, ": tag ", number, " has too many decimals"});
  } else {
    Refuse(reasons.code, {reasons.invalid, ": tag ", number, " is out of range"});
  }
  return 0;
}

}  // namespace lockstep::fix::standard
