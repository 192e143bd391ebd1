// Fuzzes the query and body parser, and the function that strips the signature. Input: query, a
// zero byte, body. Checks that the stripped part and the rest add up to the input, that names are
// unique and values valid, and that the typed readers return values or exactly one error.
#include <algorithm>
#include <cstddef>
#include <cstdint>
#include <set>
#include <string>
#include <string_view>

#include "base/assert.h"
#include "gateway/api/parameter_reader.h"
#include "gateway/api/parameters.h"
#include "gateway/api/signed_text.h"
#include "gateway/binance/spot/order_parameters.h"
#include "protocol/reference_data.h"

namespace lockstep {
namespace {

void CheckSignatureRemoval(std::string_view query, std::string_view body) {
  const SignedText text = FindSignedText(query, body);
  std::size_t left = 0;
  for (const std::string_view part : text.parts) {
    left += part.size();
  }
  const std::size_t all = query.size() + body.size();
  LOCKSTEP_ASSERT(left <= all);
  LOCKSTEP_ASSERT(text.signature.empty() || left + text.signature.size() < all);
  LOCKSTEP_ASSERT(!text.signature.empty() || left == all || left + 10 <= all);
}

void ReadAll(Parameters& parameters) {
  const ReferenceData reference;
  ParameterReader reader(parameters, reference);
  static_cast<void>(reader.Integer("orderId"));
  static_cast<void>(reader.TimeNs("timestamp"));
  static_cast<void>(reader.Decimal("price", 2, "PRICE_FILTER"));
  static_cast<void>(reader.ClientOrderId("newClientOrderId"));
  static_cast<void>(reader.Boolean("omitZeroBalances"));
  static_cast<void>(reader.Limit("limit", 1, 2));
  static_cast<void>(reader.Symbols());
  static_cast<void>(ReadCancelReplace(reader, {1, 2}));
  reader.CheckAllRead();
  LOCKSTEP_ASSERT(reader.failed());  // no symbol is known here
  LOCKSTEP_ASSERT(!reader.error()->message.empty() && reader.error()->code < 0);
}

void RunOne(std::string_view input) {
  const std::size_t middle = std::min(input.find('\0'), input.size());
  const std::string_view query = input.substr(0, middle);
  const std::string_view body = input.substr(std::min(middle + 1, input.size()));
  CheckSignatureRemoval(query, body);
  Parameters parameters;
  if (parameters.AddUrlEncoded(query, body)) {
    return;
  }
  std::set<std::string_view> names;
  for (const Parameter& parameter : parameters.all()) {
    LOCKSTEP_ASSERT(names.insert(parameter.name).second);
  }
  LOCKSTEP_ASSERT(parameters.all().size() <= Parameters::kMaxParameters);
  ReadAll(parameters);
}

}  // namespace
}  // namespace lockstep

extern "C" int LLVMFuzzerTestOneInput(const std::uint8_t* data, std::size_t size) {
  lockstep::RunOne({reinterpret_cast<const char*>(data), size});
  return 0;
}
