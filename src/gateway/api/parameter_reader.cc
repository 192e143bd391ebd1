#include "gateway/api/parameter_reader.h"

#include <algorithm>
#include <charconv>
#include <cstddef>
#include <cstdint>
#include <optional>
#include <string>
#include <string_view>
#include <system_error>
#include <unordered_set>
#include <utility>
#include <vector>

#include "base/ascii.h"
#include "base/limits.h"
#include "base/time_units.h"
#include "gateway/api/api_error.h"
#include "gateway/api/parameters.h"
#include "protocol/contracts.h"
#include "protocol/decimal.h"
#include "protocol/reference_data.h"
#include "protocol/text/client_order_id.h"

namespace lockstep {
namespace {

// As milliseconds this is the year 5138, as microseconds the year 1973.
constexpr std::int64_t kMinMicroseconds = 100'000'000'000'000;
constexpr std::int64_t kMaxMicroseconds = INT64_MAX / kNsPerUs;

constexpr std::string_view kIntegerRange = "^[0-9]{1,20}$";
constexpr std::string_view kDecimalRange = "^([0-9]{1,20})(\\.[0-9]{1,20})?$";
constexpr std::string_view kSymbolRange = "^[A-Z0-9-_.]{1,20}$";
constexpr std::string_view kClientOrderIdRange = "^[\\.A-Z\\:/a-z0-9_-]{1,36}$";

bool IsInSymbolRange(std::string_view text) {
  return !text.empty() && text.size() <= 20 && std::ranges::all_of(text, [](char c) {
    return IsUpper(c) || IsDigit(c) || c == '-' || c == '_' || c == '.';
  });
}

// Futures have no error of their own for this, whatever the parameter.
ApiError OutOfRange(std::string_view name) { return MakeError(ErrorKind::kInvalidParameter, name); }

// The futures error for a decimal that is malformed or negative.
ErrorKind BadFuturesDecimal(std::string_view name, std::string_view text) {
  if (text.starts_with('-') && name == "price") {
    return ErrorKind::kInvalidPrice;
  }
  return text.starts_with('-') && name == "quantity" ? ErrorKind::kInvalidQuantity
                                                     : ErrorKind::kMandatoryParameter;
}

}  // namespace

void ParameterReader::Fail(ErrorKind kind, std::string_view first, std::string_view second) {
  if (!failed()) {
    error_ = is_futures() ? MakeFuturesError(kind, first, second) : MakeError(kind, first, second);
  }
}

void ParameterReader::Fail(ApiError error) {
  if (!failed()) {
    error_ = std::move(error);
  }
}

Parameter* ParameterReader::Consume(std::string_view name) {
  Parameter* const found = failed() ? nullptr : parameters_.Find(name);
  if (found != nullptr) {
    found->was_read = true;
  }
  return found;
}

std::string_view ParameterReader::Mandatory(std::string_view name) {
  const Parameter* const found = Consume(name);
  if (found == nullptr || found->value.empty()) {
    Fail(ErrorKind::kMandatoryParameter, name);
    return {};
  }
  return found->value;
}

std::optional<std::string_view> ParameterReader::Optional(std::string_view name) {
  const Parameter* const found = Consume(name);
  if (found == nullptr) {
    return std::nullopt;
  }
  if (found->value.empty()) {
    Fail(ErrorKind::kEmptyParameter, name);
    return std::nullopt;
  }
  return found->value;
}

std::optional<std::string_view> ParameterReader::OptionalOrEmpty(std::string_view name) {
  const Parameter* const found = Consume(name);
  return found == nullptr ? std::nullopt : std::optional<std::string_view>(found->value);
}

std::optional<std::int64_t> ParameterReader::Integer(std::string_view name) {
  const auto text = Optional(name);
  if (!text) {
    return std::nullopt;
  }
  std::int64_t value = 0;
  const auto [end, error] = std::from_chars(text->data(), text->data() + text->size(), value);
  if (text->starts_with('-') || error == std::errc::invalid_argument ||
      end != text->data() + text->size()) {
    Fail(ErrorKind::kIllegalCharacters, name, kIntegerRange);
    return std::nullopt;
  }
  if (error != std::errc()) {
    Fail(OutOfRange(name));
    return std::nullopt;
  }
  return value;
}

std::int64_t ParameterReader::MandatoryInteger(std::string_view name) {
  Mandatory(name);
  return Integer(name).value_or(0);
}

std::int64_t ParameterReader::IntegerOrZero(std::string_view name) {
  const Parameter* const found = Consume(name);
  if (found == nullptr) {
    return 0;
  }
  const std::string_view text = found->value;
  std::int64_t value = 0;
  const auto [end, error] = std::from_chars(text.data(), text.data() + text.size(), value);
  return error == std::errc() && end == text.data() + text.size() && value > 0 ? value : 0;
}

std::uint32_t ParameterReader::Limit(std::string_view name, std::uint32_t default_value,
                                     std::uint32_t max) {
  const auto value = Integer(name);
  if (!value) {
    return default_value;
  }
  if (*value == 0) {
    Fail(ErrorKind::kInvalidParameter, name);
    return default_value;
  }
  return static_cast<std::uint32_t>(std::min<std::int64_t>(*value, max));
}

std::optional<std::int64_t> ParameterReader::TimeNs(std::string_view name) {
  const auto value = Integer(name);
  if (!value) {
    return std::nullopt;
  }
  if (*value > kMaxMicroseconds) {
    Fail(OutOfRange(name));
    return std::nullopt;
  }
  return *value < kMinMicroseconds ? std::min(*value, INT64_MAX / kNsPerMs) * kNsPerMs
                                   : *value * kNsPerUs;
}

std::optional<bool> ParameterReader::Boolean(std::string_view name) {
  const auto text = Optional(name);
  if (!text) {
    return std::nullopt;
  }
  if (*text == "true" || *text == "TRUE" || *text == "True") {
    return true;
  }
  if (*text == "false" || *text == "FALSE" || *text == "False") {
    return false;
  }
  Fail(ErrorKind::kIllegalCharacters, name, "true|false");
  return std::nullopt;
}

std::optional<std::int64_t> ParameterReader::Decimal(std::string_view name, int scale,
                                                     std::string_view filter) {
  const auto text = Optional(name);
  if (!text) {
    return std::nullopt;
  }
  std::int64_t units = 0;
  DecimalError error = ParseDecimal(*text, scale, units);
  if (text->starts_with('-')) {
    error = DecimalError::kMalformed;
  }
  switch (error) {
    case DecimalError::kNone:
      return units;
    case DecimalError::kMalformed:
      Fail(is_futures() ? BadFuturesDecimal(name, *text) : ErrorKind::kIllegalCharacters, name,
           kDecimalRange);
      break;
    case DecimalError::kTooPrecise:
      if (is_futures() || ParseDecimal(*text, kTextDecimals, units) == DecimalError::kTooPrecise) {
        Fail(ErrorKind::kTooPrecise, name);
      } else {
        Fail(ErrorKind::kFilterFailure, filter);
      }
      break;
    case DecimalError::kOutOfRange:
      Fail(ErrorKind::kFilterFailure, filter);
      break;
  }
  return std::nullopt;
}

std::optional<std::string_view> ParameterReader::ClientOrderId(std::string_view name) {
  const auto text = Optional(name);
  if (text && is_futures() && text->size() > limits::kMaxClientOrderIdBytes) {
    Fail({.kind = ErrorKind::kIllegalCharacters,
          .code = -4015,
          .message = "Client order id length should not be more than 36 chars."});
    return std::nullopt;
  }
  if (text && !IsWellFormedClientId(*text)) {
    Fail(ErrorKind::kIllegalCharacters, name, kClientOrderIdRange);
    return std::nullopt;
  }
  return text;
}

const SymbolInfo* ParameterReader::FindSymbol(std::string_view name, std::string_view parameter) {
  if (!is_futures() && !IsInSymbolRange(name)) {
    Fail(ErrorKind::kIllegalCharacters, "symbol", kSymbolRange);
    return nullptr;
  }
  const SymbolInfo* const symbol =
      is_futures() ? reference_.FindSymbol(std::string(name).append(kPerpetualSuffix))
                   : reference_.FindSymbol(name);
  if (symbol == nullptr ||
      (symbols_ != SymbolScope::kAll && symbol->perpetual.has_value() != is_futures())) {
    Fail(ErrorKind::kInvalidSymbol, parameter);
    return nullptr;
  }
  return symbol;
}

const SymbolInfo* ParameterReader::Symbol(std::string_view parameter) {
  const std::string_view name = Mandatory(parameter);
  return failed() ? nullptr : FindSymbol(name, parameter);
}

const SymbolInfo* ParameterReader::OptionalSymbol() {
  const auto name = Optional("symbol");
  return name ? FindSymbol(*name) : nullptr;
}

std::vector<const SymbolInfo*> ParameterReader::Symbols() {
  std::vector<const SymbolInfo*> symbols;
  const auto sent = Optional("symbols");
  if (!sent) {
    return symbols;
  }
  // A list of quoted names needs no JSON parser.
  std::string_view text = *sent;
  const auto skip_spaces = [&text] {
    text.remove_prefix(std::min(text.find_first_not_of(' '), text.size()));
  };
  const auto take = [&](char c) {
    skip_spaces();
    const bool there = text.starts_with(c);
    text.remove_prefix(there ? 1 : 0);
    return there;
  };
  std::unordered_set<const SymbolInfo*> seen;
  bool well_formed = take('[');
  while (well_formed && !failed()) {
    well_formed = take('"');
    const std::size_t end = text.find('"');
    if (!well_formed || end == std::string_view::npos) {
      well_formed = false;
      break;
    }
    const SymbolInfo* const symbol = FindSymbol(text.substr(0, end));
    text.remove_prefix(end + 1);
    if (!seen.insert(symbol).second) {
      Fail(ErrorKind::kDuplicateSymbols);
    }
    symbols.push_back(symbol);
    if (!take(',')) {
      break;
    }
  }
  if (!failed()) {
    well_formed = well_formed && take(']');
    skip_spaces();
    if (!well_formed || !text.empty()) {
      Fail(ErrorKind::kInvalidJsonParameter, "symbols");
    }
  }
  return failed() ? std::vector<const SymbolInfo*>() : symbols;
}

void ParameterReader::Forbid(std::string_view name) {
  if (Has(name)) {
    Fail(ErrorKind::kNotRequired, name);
  }
}

void ParameterReader::Ignore(std::string_view name) { Consume(name); }

void ParameterReader::IgnoreOthers() {
  for (Parameter& parameter : parameters_.all()) {
    parameter.was_read = true;
  }
}

void ParameterReader::CheckAllRead() {
  const auto& all = parameters_.all();
  const auto unread = std::ranges::find(all, false, &Parameter::was_read);
  if (unread == all.end()) {
    return;
  }
  if (is_futures()) {
    Fail(ErrorKind::kNotRequired, unread->name);
  } else {
    const auto read = std::ranges::count(all, true, &Parameter::was_read);
    Fail(ErrorKind::kUnreadParameters, std::to_string(read), std::to_string(all.size()));
  }
}

}  // namespace lockstep
