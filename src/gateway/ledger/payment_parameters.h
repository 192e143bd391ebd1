// The parameters that customers' and operators' payment requests share.
//
// Each function records errors in the reader.
#pragma once

#include <cstddef>
#include <string>
#include <string_view>

#include "gateway/api/parameter_reader.h"
#include "protocol/custody.h"
#include "protocol/text/json_writer.h"

namespace lockstep {

// Reads an optional address, tag or id. Returns an empty text if it is absent.
[[nodiscard]] inline std::string_view ReadPaymentText(ParameterReader& reader,
                                                      std::string_view name,
                                                      std::size_t max_bytes) {
  // Responses have an empty addressTag, and clients send it back.
  const std::string_view text =
      (name == "addressTag" ? reader.OptionalOrEmpty(name) : reader.Optional(name)).value_or("");
  if (!IsPaymentText(text, max_bytes)) {
    reader.Fail(ErrorKind::kIllegalCharacters, name,
                "up to " + std::to_string(max_bytes) +
                    " visible ASCII characters, without quotes, commas, semicolons, backslashes "
                    "and angle brackets");
    return {};
  }
  return text;
}

[[nodiscard]] inline std::string_view MandatoryPaymentText(ParameterReader& reader,
                                                           std::string_view name,
                                                           std::size_t max_bytes) {
  static_cast<void>(reader.Mandatory(name));
  return ReadPaymentText(reader, name, max_bytes);
}

[[nodiscard]] inline NetworkName ReadNetwork(ParameterReader& reader) {
  return MandatoryPaymentText(reader, "network", kMaxNetworkBytes);
}

// Reads `address` and the optional `addressTag`.
[[nodiscard]] inline PaymentAddress ReadPaymentAddress(ParameterReader& reader,
                                                       const NetworkName& network) {
  return {.network = network,
          .address = MandatoryPaymentText(reader, "address", kMaxPaymentAddressBytes),
          .tag = ReadPaymentText(reader, "addressTag", kMaxAddressTagBytes)};
}

inline void WriteAddressMembers(JsonWriter& json, const PaymentAddress& address) {
  json.Field("network", address.network.view());
  json.Field("address", address.address.view());
  json.Field("addressTag", address.tag.view());
}

}  // namespace lockstep
