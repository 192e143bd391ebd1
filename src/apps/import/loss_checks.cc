// The checks for what an export or a spreadsheet has lost: rows, decimals, digits or a file's end.
#include <fmt/format.h>

#include <algorithm>
#include <cstddef>
#include <cstdint>
#include <string>
#include <string_view>
#include <unordered_map>
#include <vector>

#include "apps/import/import_checks.h"
#include "base/ascii.h"

namespace lockstep {
namespace {

bool IsOnlyDigits(std::string_view text) {
  return !text.empty() && std::ranges::all_of(text, IsDigit);
}

// A spreadsheet keeps 15 digits of a number, and writes zeros for the rest. One long number with
// other digits there shows that the file was never in a spreadsheet.
void CheckLongNumbers(ImportFile& file, std::string_view column) {
  constexpr std::size_t kKeptDigits = 15;
  std::vector<const ImportFile::Row*> rounded;
  for (const ImportFile::Row& row : file.table().rows) {
    const std::string& text = file.Field(row, column);
    if (text.size() > kKeptDigits && IsOnlyDigits(text)) {
      if (text.find_first_not_of('0', kKeptDigits) != std::string::npos) {
        return;
      }
      rounded.push_back(&row);
    }
  }
  for (const ImportFile::Row* row : rounded) {
    file.AddError(*row, column, "looks rounded to the 15 digits that a spreadsheet keeps");
  }
}

// Whether the network would also take the row with a 0 in front of this field.
bool AllowsLeadingZero(const ImportFile& file, const ImportFile::Row& row, std::string_view column,
                       const ExchangeFacts& facts) {
  const auto field = [&](std::string_view name) {
    return (name == column ? "0" : "") + file.Field(row, name);
  };
  return std::ranges::any_of(facts.networks, [&](const auto& network) {
    return EqualsIgnoringCase(network.first, file.Field(row, "network")) &&
           ProblemOfAddress(network.second, {.address = {field("address")}, .tag = {field("tag")}})
               .empty();
  });
}

// One number that still has its zero shows that the column was never taken for numbers.
void CheckLeadingZeros(ImportFile& file, std::string_view column, const ExchangeFacts& facts) {
  const std::vector<ImportFile::Row>& rows = file.table().rows;
  const auto has_zero = [&](const ImportFile::Row& row) {
    const std::string& text = file.Field(row, column);
    return text.size() > 1 && text.starts_with('0') && IsOnlyDigits(text);
  };
  const auto is_doubtful = [&](const ImportFile::Row& row) {
    return IsOnlyDigits(file.Field(row, column)) && AllowsLeadingZero(file, row, column, facts);
  };
  if (std::ranges::any_of(rows, has_zero)) {
    return;
  }
  if (const auto row = std::ranges::find_if(rows, is_doubtful); row != rows.end()) {
    file.AddError(*row, column,
                  "may have lost leading zeros, as may the other numbers of this column. If no "
                  "spreadsheet has saved the file, add --trust-digits");
  }
}

// Half a name would send a code to a stranger, and half an address would lose deposits.
void CheckFinalBreak(ImportFile& file) {
  if (file.table().may_be_cut_off && !file.table().rows.empty()) {
    file.AddError(file.table().rows.back().line,
                  "the file may be cut off. If this row is whole and the last, add a line break");
  }
}

void CheckTotals(ImportFiles& files, const ExchangeFacts& facts, const PlannedListings& listings,
                 const PlannedCustomers& customers) {
  ImportFile& file = files.totals;
  // A balance with an error is in no total.
  const bool is_comparable = !file.is_unreadable() && files.balances.Errors().empty();
  std::unordered_map<std::string, std::uint64_t> lines;
  for (const ImportFile::Row& row : file.table().rows) {
    const std::string name = AssetNameOf(file.Field(row, "asset"), facts);
    const auto asset = listings.assets.find(name);
    if (asset == listings.assets.end()) {
      file.AddError(row, "asset", "is neither on the exchange nor in the file of assets");
      continue;
    }
    const auto expected = UnitsOf(file, row, "total", asset->second);
    const auto total = customers.totals.find(name);
    const auto units = total == customers.totals.end() ? 0 : total->second.units;
    if (CheckIsFirst(file, row.line, name, name, lines) && is_comparable && expected &&
        *expected != units) {
      file.AddError(
          row, "total",
          fmt::format(
              "differs from the balances, which add up to {} {}: have they lost rows or decimals?",
              AmountText(units, asset->second.scale), name));
    }
  }
  for (const auto& [name, total] : customers.totals) {
    if (is_comparable && !lines.contains(name)) {
      file.AddError(0, "the balances have " + name + ", but this file has no total for it");
    }
  }
}

}  // namespace

void CheckForLosses(ImportFiles& files, const ExchangeFacts& facts, const PlannedListings& listings,
                    const PlannedCustomers& customers, const ImportOptions& options) {
  if (!options.trusts_digits) {
    CheckLongNumbers(files.users, "user");
    for (const std::string_view column : {"address", "tag"}) {
      CheckLongNumbers(files.addresses, column);
      CheckLeadingZeros(files.addresses, column, facts);
    }
  }
  CheckFinalBreak(files.users);
  CheckFinalBreak(files.addresses);
  if (!options.totals.empty()) {
    CheckTotals(files, facts, listings, customers);
  }
  if (options.balances.empty() && facts.credited.empty() && !customers.new_addresses.empty()) {
    files.addresses.AddError(0,
                             "addresses move with or after the balances, because both systems "
                             "would credit a deposit before then");
  }
}

}  // namespace lockstep
