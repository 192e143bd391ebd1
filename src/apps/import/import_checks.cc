#include "apps/import/import_checks.h"

#include <fmt/format.h>

#include "base/limits.h"
#include "gateway/api/parameter_reader.h"
#include "gateway/api/parameters.h"
#include "gateway/ledger/address_patterns.h"
#include "protocol/decimal.h"

namespace lockstep {

std::optional<std::int64_t> UnitsOf(ImportFile& file, const ImportFile::Row& row,
                                    std::string_view column, const AssetInfo& asset) {
  const auto decimal = file.Decimal(row, column, asset.scale);
  if (!decimal) {
    return std::nullopt;
  }
  std::int64_t units = 0;
  const DecimalError error = ParseDecimal(*decimal, asset.scale, units);
  if (decimal->starts_with('-')) {
    file.AddError(row, column, "is below 0");
  } else if (error == DecimalError::kTooPrecise) {
    file.AddError(row, column,
                  fmt::format("has more than {}'s {} decimals", asset.name, asset.scale));
  } else if (error != DecimalError::kNone || units > limits::kMaxAmount) {
    file.AddError(row, column,
                  fmt::format("is above {}'s ceiling of {}", asset.name,
                              AmountText(limits::kMaxAmount, asset.scale)));
  } else {
    return units;
  }
  return std::nullopt;
}

std::string ProblemOfAddress(const NetworkRules::OfAddresses& rules,
                             const PaymentAddress& address) {
  static const ReferenceData no_reference;
  Parameters none;
  ParameterReader reader(none, no_reference);
  CheckPatterns(reader, rules, address);
  return reader.failed() ? reader.error()->message : "";
}

std::string AssetNameOf(const std::string& field, const ExchangeFacts& facts) {
  const std::string name = UpperCaseName(field);
  const auto renamed = facts.former_names.find(name);
  return renamed == facts.former_names.end() ? name : renamed->second;
}

void CheckImportRoom(ImportFile& file, std::size_t needed, std::int64_t room,
                     const std::string& what, const std::string& setting) {
  if (static_cast<std::int64_t>(needed) > room) {
    file.AddError(0, fmt::format("the import adds {} {}, but there is room for {}: raise {}",
                                 needed, what, room, setting));
  }
}

bool CheckIsFirst(ImportFile& file, std::uint64_t line, const std::string& key,
                  const std::string& what, std::unordered_map<std::string, std::uint64_t>& lines) {
  const auto [first, is_first] = lines.try_emplace(key, line);
  if (!is_first) {
    file.AddError(line, fmt::format("{} is also on line {}", what, first->second));
  }
  return is_first;
}

std::string AmountText(decltype(PlannedCustomers::Total::units) units, int scale) {
  std::string text = fmt::format("{:0{}}", units, scale + 1);
  text.insert(text.size() - static_cast<std::size_t>(scale), ".");
  text.erase(text.find_last_not_of('0') + 1);
  return text.ends_with('.') ? text.substr(0, text.size() - 1) : text;
}

}  // namespace lockstep
