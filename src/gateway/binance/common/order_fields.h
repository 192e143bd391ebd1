// Reads the parameters that single orders and the orders of a list have in common.
//
// Errors are reported in the reader.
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

// The id that the client has chosen, or one that is made from the request id and `salt`.
[[nodiscard]] std::string ReadOrMakeId(ParameterReader& reader, std::string_view name,
                                       const RequestId& id, std::uint64_t salt);
// A price or quantity that must be given.
[[nodiscard]] std::int64_t ReadAmount(ParameterReader& reader, std::string_view name, int scale,
                                      std::string_view filter);
[[nodiscard]] sbe::SelfTradePrevention::Value ReadSelfTradePrevention(ParameterReader& reader);
[[nodiscard]] ResponseType ReadResponseType(ParameterReader& reader, ResponseType if_not_sent);
// Requires that the log's rules know them. 0: the parameter was not sent.
[[nodiscard]] std::uint32_t ReadTrailingDelta(ParameterReader& reader, std::string_view name);

// The part of an iceberg that the book may show. Requires that type and time in force are set. 0: the
// parameter was not sent.
[[nodiscard]] std::int64_t ReadDisplayQuantity(ParameterReader& reader, std::string_view name,
                                               const PlaceRequest& request);

// The names of the parameters that make an order a pegged one.
struct PegNames {
  std::string price_type;
  std::string offset_type;
  std::string offset_value;
};
// The level of the book from which the order takes its price, as Peg::Byte. Requires that type and time in
// force are set. 0: the parameters were not sent.
[[nodiscard]] std::uint8_t ReadPeg(ParameterReader& reader, const PegNames& names,
                                   const PlaceRequest& request);
// The limit price, which a pegged order may leave out.
[[nodiscard]] std::int64_t ReadLimit(ParameterReader& reader, std::string_view name, int scale,
                                     const PegNames& names);

template <class Value>
Value ReadWord(ParameterReader& reader, std::string_view name,
               std::optional<Value> (*parse)(std::string_view), ErrorKind error) {
  const std::string_view word = reader.Mandatory(name);
  const auto value = parse(word);
  if (!value) {
    reader.Fail(error);
    return {};
  }
  return *value;
}

}  // namespace lockstep
