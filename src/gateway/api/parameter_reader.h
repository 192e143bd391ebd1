// Reads typed values from Parameters and records the first error.
//
// Shape: after an error, every read returns an empty value and changes nothing. So an endpoint
// reads its parameters top to bottom without branching, and the first failed read determines the
// error. The caller checks error() once, before it acts.
//
// With SymbolScope::kFutures, errors have the codes and texts of Binance's futures
// (MakeFuturesError). The methods below name spot's.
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

// Fee rates and multipliers are in parts per million, that is, decimals with this scale.
inline constexpr int kPpmScale = 6;

// The symbols that a request may name. Futures requests omit the perpetual contract's suffix.
enum class SymbolScope : std::uint8_t { kAll, kSpot, kFutures };

[[nodiscard]] constexpr SymbolScope SymbolScopeOf(const Endpoint& endpoint) {
  if (IsFutures(endpoint)) {
    return SymbolScope::kFutures;
  }
  // The SDK fetches the trades that it has missed from the spot route, even for a contract.
  return endpoint.id == EndpointId::kHistoricalTrades ? SymbolScope::kAll : SymbolScope::kSpot;
}

class ParameterReader {
 public:
  ParameterReader(Parameters& parameters, const ReferenceData& reference,
                  SymbolScope symbols = SymbolScope::kAll)
      : parameters_(parameters), reference_(reference), symbols_(symbols) {}

  [[nodiscard]] bool failed() const { return error_.has_value(); }
  [[nodiscard]] const std::optional<ApiError>& error() const { return error_; }
  void Fail(ErrorKind kind, std::string_view first = {}, std::string_view second = {});
  void Fail(ApiError error);

  [[nodiscard]] bool Has(std::string_view name) const { return parameters_.Has(name); }

  // Fails with kMandatoryParameter if the parameter is missing or empty.
  std::string_view Mandatory(std::string_view name);
  // Fails with kEmptyParameter if the parameter is present but empty.
  std::optional<std::string_view> Optional(std::string_view name);
  // Like Optional, but an empty value is allowed.
  std::optional<std::string_view> OptionalOrEmpty(std::string_view name);

  // Accepts digits only (kIllegalCharacters), up to the int64 maximum (kInvalidParameter).
  std::optional<std::int64_t> Integer(std::string_view name);
  // Like Integer, but mandatory. Returns 0 after an error.
  std::int64_t MandatoryInteger(std::string_view name);
  // Never fails: returns 0 for a value that is missing, or that Integer would reject.
  std::int64_t IntegerOrZero(std::string_view name);
  // Like Integer, but capped at `max`. A value of 0 is kInvalidParameter.
  std::uint32_t Limit(std::string_view name, std::uint32_t default_value, std::uint32_t max);
  // Reads milliseconds, or microseconds if the number is large enough, and returns nanoseconds.
  std::optional<std::int64_t> TimeNs(std::string_view name);
  std::optional<bool> Boolean(std::string_view name);
  // Returns units of 10^-scale. More decimals than `scale` fail the symbol filter `filter`, and
  // more than eight are kTooPrecise.
  std::optional<std::int64_t> Decimal(std::string_view name, int scale, std::string_view filter);
  // Accepts 1 to 36 characters that the engine allows; otherwise kIllegalCharacters.
  std::optional<std::string_view> ClientOrderId(std::string_view name);

  // The active rules number.
  [[nodiscard]] std::uint32_t rules() const { return reference_.rules(); }

  // Null only after an error: kMandatoryParameter, kIllegalCharacters, kInvalidSymbol.
  const SymbolInfo* Symbol(std::string_view name = "symbol");
  const SymbolInfo* OptionalSymbol();
  // Reads `symbols`, a list such as ["A","B"]; empty if it is missing. Errors:
  // kInvalidJsonParameter, kInvalidSymbol, kDuplicateSymbols.
  std::vector<const SymbolInfo*> Symbols();

  // Fails with kNotRequired if the parameter is present.
  void Forbid(std::string_view name);
  // Accepts the parameter without using it.
  void Ignore(std::string_view name);
  [[nodiscard]] const Parameters& parameters() const { return parameters_; }
  void IgnoreOthers();
  // Fails with kUnreadParameters if a parameter has not been read; for futures, with kNotRequired.
  void CheckAllRead();

 private:
  Parameter* Consume(std::string_view name);
  const SymbolInfo* FindSymbol(std::string_view name, std::string_view parameter = "symbol");
  [[nodiscard]] bool is_futures() const { return symbols_ == SymbolScope::kFutures; }

  Parameters& parameters_;
  const ReferenceData& reference_;
  SymbolScope symbols_;
  std::optional<ApiError> error_;
};

}  // namespace lockstep
