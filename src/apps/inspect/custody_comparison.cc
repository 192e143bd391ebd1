#include "apps/inspect/custody_comparison.h"

#include <algorithm>
#include <array>
#include <cstddef>
#include <expected>
#include <optional>
#include <span>
#include <string>
#include <string_view>
#include <vector>

#include "apps/inspect/inspect_output.h"
#include "base/ascii.h"
#include "base/strings.h"
#include "base/tables/line_reader.h"
#include "base/tables/table_reader.h"
#include "protocol/decimal.h"

namespace lockstep {
namespace {

using CustodyBalances = std::vector<std::optional<ExactAmount>>;

Status ReadCustodyBalance(const LineReader& lines, const TableReader& table, int scale,
                          ExactAmount& balance) {
  std::string figure;
  LOCKSTEP_RETURN_IF_ERROR(table.ReadFigure(1, scale, figure));
  return ParseExactAmount(figure, scale, balance) == DecimalError::kNone
             ? Status::Ok()
             : lines.LineError("the amount has too many digits");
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
        ReadCustodyBalance(*lines, table, assets[index].owed.scale, balances[index].emplace()));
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
  InspectTable uncredited = {{"asset", "held-deposits", "dust"}};
  std::vector<std::string> lacking;
  for (std::size_t i = 0; i < assets.size(); ++i) {
    const ConsolidatedAsset& asset = assets[i];
    const std::optional<ExactAmount> balance = (*balances)[i];
    const ExactAmount difference = asset.CustodyDifference(balance.value_or(ExactAmount()));
    const auto text = [&](ExactAmount amount) { return ExactAmountText(amount, asset.owed.scale); };
    const char* const result = difference.units < 0          ? "SHORT"
                               : difference != ExactAmount() ? "surplus"
                                                             : "agrees";
    table.push_back({asset.owed.asset, text({asset.liabilities}), text({asset.net_deposits}),
                     text({asset.claimed}), balance ? text(*balance) : "unlisted", text(difference),
                     result});
    if (asset.held != 0 || asset.dust != ExactAmount()) {
      uncredited.push_back({asset.owed.asset, text({asset.held}), text(asset.dust)});
    }
    if (difference.units < 0) {
      lacking.push_back(asset.owed.asset);
    }
  }
  PrintInspectTable(table);
  if (uncredited.size() > 1) {
    PrintInspectTable(uncredited);
  }
  return lacking.empty() ? Status::Ok()
                         : Status(StatusCode::kCorruption,
                                  "audit: the custody holds too little " + JoinWithCommas(lacking));
}

}  // namespace lockstep
