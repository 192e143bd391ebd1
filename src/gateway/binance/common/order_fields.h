// Reads the order parameters that spot and futures share. Errors are reported in the reader.
#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <string_view>

#include "gateway/api/parameter_reader.h"
#include "gateway/binance/common/order_request.h"

namespace lockstep {

inline constexpr std::string_view kPriceFilter = "PRICE_FILTER";
inline constexpr std::string_view kLotSize = "LOT_SIZE";
inline constexpr std::string_view kNotional = "NOTIONAL";

// Returns the client's id, or generates one from the request id and `salt`. Here and below, the
// result reuses the memory of `spare`.
[[nodiscard]] std::string ReadOrGenerateId(ParameterReader& reader, std::string_view name,
                                           const RequestId& id, std::uint64_t salt,
                                           std::string spare = {});
// Reads orderId, origClientOrderId or both; kOneOfParameters if neither is present.
[[nodiscard]] OrderIds ReadOrderIds(ParameterReader& reader, std::string_view id_name = "orderId",
                                    std::string_view client_id_name = "origClientOrderId",
                                    OrderIds spare = {});
// Reads a mandatory, non-zero price or quantity.
[[nodiscard]] std::int64_t ReadAmount(ParameterReader& reader, std::string_view name, int scale,
                                      std::string_view filter);
[[nodiscard]] sbe::SelfTradePrevention::Value ReadSelfTradePrevention(ParameterReader& reader);
[[nodiscard]] ResponseType ReadResponseType(ParameterReader& reader, ResponseType default_value);

// Reads a mandatory enum. Fails with `error` if `parse` does not know the value.
template <class Value>
Value ReadEnum(ParameterReader& reader, std::string_view name,
               std::optional<Value> (*parse)(std::string_view), ErrorKind error) {
  const std::string_view text = reader.Mandatory(name);
  const auto value = parse(text);
  if (!value) {
    reader.Fail(error);
    return {};
  }
  return *value;
}

}  // namespace lockstep
