#include "admin/risk_report.h"

#include <algorithm>
#include <cstddef>
#include <cstdint>
#include <memory>
#include <utility>
#include <vector>

#include "protocol/contracts.h"

namespace lockstep {
namespace {

constexpr std::uint32_t kDefaultRiskRows = 20;
constexpr std::uint32_t kMaxRiskRows = 100;

struct RiskScan {
  ApiCall call;
  const ReferenceData& reference;
  EngineQueries& queries;
  std::size_t limit;
  RiskRows rows = {};  // the accounts are sorted, highest margin ratio first
};

void WriteRiskMembers(JsonWriter& json, const RiskRows& rows, const ReferenceData& reference) {
  json.ObjectsField("accounts", rows.accounts, [&](const RiskRows::Account& row) {
    const SymbolInfo* const isolated = reference.FindSymbol(row.isolated_contract);
    json.Field("accountId", row.account.value());
    if (isolated != nullptr) {
      json.Field("symbol", isolated->name);
    }
    json.Field("marginType", isolated != nullptr ? "isolated" : "cross");
    json.DecimalField("marginBalance", row.equity, kContractScale);
    json.DecimalField("maintMargin", row.maintenance_margin, kContractScale);
    json.DecimalField("marginRatio", row.ratio_ppm, kPpmScale);
    json.DecimalField("notional", row.notional, kContractScale);
  });
  json.ObjectsField("contracts", rows.contracts, [&](const RiskRows::Contract& row) {
    const SymbolInfo& symbol = reference.symbols().at(row.symbol);
    json.Field("symbol", symbol.name);
    json.DecimalField("openInterest", row.open_interest, symbol.quantity_scale);
    json.DecimalField("markPrice", row.mark, kContractScale);
  });
}

void AddRiskPage(RiskScan& scan, const RiskRows& page) {
  auto& [accounts, contracts] = scan.rows;
  contracts.insert(contracts.end(), page.contracts.begin(), page.contracts.end());
  accounts.insert(accounts.end(), page.accounts.begin(), page.accounts.end());
  std::ranges::sort(accounts, {}, [](const RiskRows::Account& row) {
    return std::pair(-row.ratio_ppm, row.account.value());
  });
  accounts.resize(std::min(accounts.size(), scan.limit));
}

void ScanRiskFrom(const std::shared_ptr<RiskScan>& scan, std::uint64_t page) {
  const auto on_page = [scan, page](const QueryResponse& response) {
    AddRiskPage(*scan, response.risk);
    if (response.more) {
      ScanRiskFrom(scan, page + 1);
    } else {
      scan->call.SendObject(
          [&](JsonWriter& json) { WriteRiskMembers(json, scan->rows, scan->reference); });
    }
  };
  const std::vector<RiskRows::Account>& known = scan->rows.accounts;
  const std::int64_t min_ratio_ppm = known.size() < scan->limit ? 0 : known.back().ratio_ppm + 1;
  if (!scan->queries.QueryRisk(page, min_ratio_ppm, scan->call.received_ns, on_page)) {
    scan->call.Reject(MakeError(ErrorKind::kBusy));
  }
}

}  // namespace

void ShowRisk(const ApiCall& call, ParameterReader& reader, const ReferenceData& reference,
              EngineQueries& queries) {
  const std::size_t limit = reader.Limit("limit", kDefaultRiskRows, kMaxRiskRows);
  if (ValidateParameters(call, reader)) {
    ScanRiskFrom(std::make_shared<RiskScan>(RiskScan{call, reference, queries, limit}), 0);
  }
}

}  // namespace lockstep
