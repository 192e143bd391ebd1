#include "apps/inspect/custody_comparison.h"

#include <algorithm>
#include <array>
#include <cstddef>
#include <cstdint>
#include <expected>
#include <optional>
#include <span>
#include <string>
#include <string_view>
#include <vector>

#include "apps/inspect/inspect_output.h"
#include "base/ascii.h"
#include "base/strings.h"
#include "protocol/decimal.h"
#include "tables/line_reader.h"
#include "tables/table_reader.h"

namespace lockstep {
namespace {

using CustodyBalances = std::vector<std::optional<std::int64_t>>;

Status ReadCustodyBalance(const TableReader& table, int scale, std::int64_t& balance) {
  // TableReader stops at 17 digits, which is below a billion at scale 8. At scale 0 it also
  // rejects the eight zero decimals that the API writes.
  constexpr std::int64_t kEighteenDigits = 100'000'000'000'000'000;
  if (ParseDecimal(table.Field(1), scale, balance) == DecimalError::kNone &&
      (balance >= kEighteenDigits || table.Field(1) == DecimalText(balance, scale)) &&
      balance >= 0) {
    return Status::Ok();
  }
  return table.ReadNumber(1, scale, balance);
}

// Returns the balances in the order of `assets`.
Result<CustodyBalances> ReadCustodyFile(std::span<const ConsolidatedAsset> assets,
                                        const std::string& path) {
  LOCKSTEP_ASSIGN_OR_RETURN(const auto lines, LineReader::Open(path));
  std::vector<std::string> names;
  std::vector<std::size_t> asset_of_name;
  for (std::size_t index = 0; index < assets.size(); ++index) {
    for (std::string name : assets[index].names) {
      std::ranges::transform(name, name.begin(), [](char c) { return LowerCase(c); });
      names.push_back(name);
      asset_of_name.push_back(index);
    }
  }
  const std::vector<std::string_view> words(names.begin(), names.end());
  const std::array columns = {TableColumn{.name = "asset", .words = words},
                              TableColumn{.name = "amount"}};
  TableReader table(*lines, "the custody's figures", columns);
  CustodyBalances balances(assets.size());
  for (bool is_first = true;; is_first = false) {
    LOCKSTEP_ASSIGN_OR_RETURN(const auto more, table.Next());
    if (!more && is_first) {
      return Error(StatusCode::kInvalidArgument, path + ": the file has no rows of asset,amount");
    }
    if (!more) {
      return balances;
    }
    std::size_t word = 0;
    LOCKSTEP_RETURN_IF_ERROR(table.ReadWord(0, word));
    const std::size_t index = asset_of_name[word];
    if (balances[index]) {
      return std::unexpected(lines->LineError(assets[index].owed.asset +
                                              " is listed twice; give one total for each asset"));
    }
    LOCKSTEP_RETURN_IF_ERROR(
        ReadCustodyBalance(table, assets[index].owed.scale, balances[index].emplace()));
  }
}

}  // namespace

Status CompareWithCustody(std::span<const ConsolidatedAsset> assets, const std::string& path) {
  const auto balances = ReadCustodyFile(assets, path);
  if (!balances) {
    return {StatusCode::kInvalidArgument, balances.error().message()};
  }
  InspectTable table = {
      {"asset", "liabilities", "net-deposits", "claimed", "custody", "difference", "result"}};
  std::vector<std::string> lacking;
  for (std::size_t i = 0; i < assets.size(); ++i) {
    const ConsolidatedAsset& asset = assets[i];
    const std::optional<std::int64_t> held = (*balances)[i];
    const std::int64_t difference = asset.CustodyDifference(held.value_or(0));
    const auto text = [&](std::int64_t amount) { return DecimalText(amount, asset.owed.scale); };
    const char* const result = difference < 0 ? "SHORT" : difference > 0 ? "surplus" : "agrees";
    table.push_back({asset.owed.asset, text(asset.liabilities), text(asset.net_deposits),
                     text(asset.claimed), held ? text(*held) : "unlisted", text(difference),
                     result});
    if (difference < 0) {
      lacking.push_back(asset.owed.asset);
    }
  }
  PrintInspectTable(table);
  return lacking.empty() ? Status::Ok()
                         : Status(StatusCode::kCorruption,
                                  "audit: the custody holds too little " + JoinWithCommas(lacking));
}

}  // namespace lockstep
