#include "gateway/binance/common/order_fields.h"

#include "gateway/binance/common/enum_names.h"
#include "gateway/binance/common/generated_order_id.h"
#include "protocol/order_attributes.h"
#include "protocol/rules.h"

namespace lockstep {

std::string ReadOrMakeId(ParameterReader& reader, std::string_view name, const RequestId& id,
                         std::uint64_t salt) {
  const auto sent = reader.ClientOrderId(name);
  return sent ? std::string(*sent) : MakeClientOrderId(id, salt);
}

std::int64_t ReadAmount(ParameterReader& reader, std::string_view name, int scale,
                        std::string_view filter) {
  if (!reader.Has(name)) {
    reader.Fail(ErrorKind::kMandatoryParameter, name);
    return 0;
  }
  const auto value = reader.Decimal(name, scale, filter);
  if (value == 0) {
    reader.Fail(filter == kPriceFilter ? ErrorKind::kInvalidPrice : ErrorKind::kInvalidQuantity);
  }
  return value.value_or(0);
}

sbe::SelfTradePrevention::Value ReadSelfTradePrevention(ParameterReader& reader) {
  const auto mode = reader.Optional("selfTradePreventionMode");
  if (!mode) {
    return sbe::SelfTradePrevention::NONE;
  }
  const auto value = ParseSelfTradePrevention(*mode);
  if (!value ||
      (*value == sbe::SelfTradePrevention::TRANSFER && reader.rules() < kRulesOfAccountProfiles)) {
    reader.Fail(ErrorKind::kInvalidParameter, "selfTradePreventionMode");
  }
  return value.value_or(sbe::SelfTradePrevention::NONE);
}

ResponseType ReadResponseType(ParameterReader& reader, ResponseType if_not_sent) {
  const auto word = reader.Optional("newOrderRespType");
  if (!word) {
    return if_not_sent;
  }
  if (*word == "ACK") {
    return ResponseType::kAck;
  }
  if (*word == "RESULT") {
    return ResponseType::kResult;
  }
  if (*word != "FULL") {
    reader.Fail(ErrorKind::kInvalidParameter, "newOrderRespType");
  }
  return ResponseType::kFull;
}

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

std::int64_t ReadDisplayQuantity(ParameterReader& reader, std::string_view name,
                                 const PlaceRequest& request) {
  if (!reader.Has(name)) {
    return 0;
  }
  if (reader.rules() < kRulesOfIcebergs) {
    reader.Fail(ErrorKind::kNewOrderRejected, "Iceberg orders are not supported for this symbol.");
    return 0;
  }
  if (request.type == sbe::OrderType::MARKET || request.type == sbe::OrderType::STOP_LOSS ||
      request.type == sbe::OrderType::TAKE_PROFIT) {
    reader.Refuse(name);
    return 0;
  }
  if (request.time_in_force != sbe::TimeInForce::GTC) {
    reader.Fail(ErrorKind::kNewOrderRejected, "Unsupported order combination");
    return 0;
  }
  return ReadAmount(reader, name, request.symbol->quantity_scale, kLotSize);
}

std::int64_t ReadLimit(ParameterReader& reader, std::string_view name, int scale,
                       const PegNames& names) {
  return !reader.Has(name) && reader.Has(names.price_type)
             ? 0
             : ReadAmount(reader, name, scale, kPriceFilter);
}

std::uint8_t ReadPeg(ParameterReader& reader, const PegNames& names, const PlaceRequest& request) {
  using Type = sbe::OrderType;
  const auto word = reader.Optional(names.price_type);
  if (!word) {
    reader.Refuse(names.offset_type);
    reader.Refuse(names.offset_value);
    return 0;
  }
  const auto refuse = [&](std::string_view why) {
    reader.Fail(ErrorKind::kNewOrderRejected, why);
    return std::uint8_t{0};
  };
  if (reader.rules() < kRulesOfPegs) {
    return refuse("Pegged orders are not supported for this symbol.");
  }
  if (request.type == Type::MARKET || request.type == Type::STOP_LOSS ||
      request.type == Type::TAKE_PROFIT) {
    return refuse("This order type may not use pegged price.");
  }
  Peg peg{.is_opposite = *word == "MARKET_PEG", .offset = 0};
  if (!peg.is_opposite && *word != "PRIMARY_PEG") {
    reader.Fail(ErrorKind::kInvalidPegPriceType);
    return 0;
  }
  const bool fits = request.type == Type::LIMIT_MAKER
                        ? !peg.is_opposite
                        : request.type != Type::LIMIT || peg.is_opposite ||
                              request.time_in_force == sbe::TimeInForce::GTC;
  if (!fits) {
    return refuse("This price peg cannot be used with this order type.");
  }
  const auto type = reader.Optional(names.offset_type);
  const auto offset = reader.Integer(names.offset_value);
  if (type && *type != "PRICE_LEVEL") {
    reader.Fail(ErrorKind::kInvalidPegOffsetType);
  } else if (type.has_value() != offset.has_value()) {
    reader.Fail(ErrorKind::kMandatoryParameter, type ? names.offset_value : names.offset_type);
  } else if (offset && (*offset < 1 || *offset > Peg::kMaxOffset)) {
    reader.Fail(ErrorKind::kInvalidParameter, names.offset_value);
  } else if (offset) {
    peg.offset = static_cast<std::uint8_t>(*offset);
  }
  return peg.Byte();
}

}  // namespace lockstep
