// Reads typed values out of Parameters and remembers the first error.
//
// Shape: after an error, every further read returns an empty value and changes nothing. So a
// request is read from top to bottom without a branch for each parameter, and the first read that
// fails decides which error is reported. The caller checks error() once, before it acts.
#pragma once

#include <cstdint>
#include <optional>
#include <string_view>
#include <vector>

#include "gateway/api/api_error.h"
#include "gateway/api/endpoint.h"
#include "gateway/api/parameters.h"
#include "protocol/reference_data.h"

namespace lockstep {

// Which symbols a request may name. A perpetual contract is named without the ending of its symbol.
enum class SymbolsOf : std::uint8_t { kAll, kSpot, kFutures };

[[nodiscard]] constexpr SymbolsOf SymbolsFor(const Endpoint& endpoint) {
  return IsOfFutures(endpoint) ? SymbolsOf::kFutures : SymbolsOf::kSpot;
}

class ParameterReader {
 public:
  ParameterReader(Parameters& parameters, const ReferenceData& reference,
                  SymbolsOf symbols = SymbolsOf::kAll)
      : parameters_(parameters), reference_(reference), symbols_(symbols) {}

  [[nodiscard]] bool failed() const { return error_.has_value(); }
  [[nodiscard]] const std::optional<ApiError>& error() const { return error_; }
  void Fail(ErrorKind kind, std::string_view first = {}, std::string_view second = {});
  void Fail(ApiError error);

  [[nodiscard]] bool Has(std::string_view name) const { return parameters_.Has(name); }

  // kMandatoryParameter if it is missing or empty.
  std::string_view Mandatory(std::string_view name);
  // kEmptyParameter if it is sent empty.
  std::optional<std::string_view> Optional(std::string_view name);

  // Digits only. kIllegalCharacters; kInvalidParameter above int64.
  std::optional<std::int64_t> Integer(std::string_view name);
  // Like Integer. The default if it is not sent; at most `most`; 0 is kInvalidParameter.
  std::uint32_t Limit(std::string_view name, std::uint32_t if_not_sent, std::uint32_t most);
  // Milliseconds, or microseconds if the number is that large. Returned in ns.
  std::optional<std::int64_t> TimeNs(std::string_view name);
  std::optional<bool> Boolean(std::string_view name);
  // In units of 10^-scale. Too many decimals for `scale`: `too_fine` with `filter`. More than eight
  // decimals: kTooPrecise.
  std::optional<std::int64_t> Decimal(std::string_view name, int scale, std::string_view filter);
  // 1 to 36 characters of the engine's set; kIllegalCharacters otherwise.
  std::optional<std::string_view> ClientOrderId(std::string_view name);

  // The rules number of the log.
  [[nodiscard]] std::uint32_t rules() const { return reference_.rules(); }

  // Null only after an error: kMandatoryParameter, kIllegalCharacters, kInvalidSymbol.
  const SymbolInfo* Symbol(std::string_view name = "symbol");
  const SymbolInfo* OptionalSymbol();
  // A list ["A","B"] in `symbols`. kInvalidJsonParameter, kInvalidSymbol, kDuplicateSymbols. Empty
  // if it is not sent.
  std::vector<const SymbolInfo*> Symbols();

  // kNotRequired if the parameter was sent.
  void Refuse(std::string_view name);
  // The parameter is allowed and has no effect.
  void Ignore(std::string_view name);
  // The same for all parameters that have not been read: other code reads them.
  void IgnoreOthers();
  // kUnreadParameters if any parameter was sent that has not been read.
  void CheckAllRead();

 private:
  Parameter* Take(std::string_view name);
  const SymbolInfo* SymbolNamed(std::string_view name);

  Parameters& parameters_;
  const ReferenceData& reference_;
  SymbolsOf symbols_;
  std::optional<ApiError> error_;
};

}  // namespace lockstep
