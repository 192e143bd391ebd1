#include "gateway/binance/common/order_fields.h"

#include <cstdint>
#include <string>
#include <string_view>
#include <utility>

#include "base/limits.h"
#include "base/strong_id.h"
#include "gateway/api/api_error.h"
#include "gateway/api/engine_queries.h"
#include "gateway/api/parameter_reader.h"
#include "gateway/binance/common/enum_names.h"
#include "gateway/binance/common/generated_order_id.h"
#include "gateway/binance/common/order_request.h"
#include "protocol/rules.h"

namespace lockstep {

std::string ReadOrGenerateId(ParameterReader& reader, std::string_view name, const RequestId& id,
                             std::uint64_t salt, std::string spare) {
  const auto sent = reader.ClientOrderId(name);
  if (!sent) {
    return GenerateClientOrderId(id, salt);
  }
  spare = *sent;
  return spare;
}

OrderIds ReadOrderIds(ParameterReader& reader, std::string_view id_name,
                      std::string_view client_id_name, OrderIds spare) {
  OrderIds order = std::move(spare);
  order.order_id = OrderId();
  order.client_order_id.clear();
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

std::int64_t ReadAmount(ParameterReader& reader, std::string_view name, int scale,
                        std::string_view filter) {
  if (!reader.Has(name)) {
    reader.Fail(ErrorKind::kMandatoryParameter, name);
    return 0;
  }
  const auto value = reader.Decimal(name, scale, filter);
  if (value == 0) {
    reader.Fail(filter == kPriceFilter ? ErrorKind::kInvalidPrice : ErrorKind::kInvalidQuantity);
  } else if (filter == kLotSize && value > limits::kMaxAmount) {
    // The engine's reason for this quantity is also its reason for a quantity of 0.
    reader.Fail(ErrorKind::kFilterFailure, filter);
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

ResponseType ReadResponseType(ParameterReader& reader, ResponseType default_value) {
  const auto text = reader.Optional("newOrderRespType");
  if (!text) {
    return default_value;
  }
  if (*text == "ACK") {
    return ResponseType::kAck;
  }
  if (*text == "RESULT") {
    return ResponseType::kResult;
  }
  if (*text != "FULL") {
    reader.Fail(ErrorKind::kInvalidParameter, "newOrderRespType");
  }
  return ResponseType::kFull;
}

}  // namespace lockstep
