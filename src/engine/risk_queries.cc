#include "engine/risk_queries.h"

#include <algorithm>
#include <cstdint>
#include <cstdlib>
#include <optional>

#include "base/int128.h"
#include "engine/perpetual/risk/margin.h"
#include "lockstep_sbe/MarginRow.h"
#include "lockstep_sbe/OpenInterestRow.h"

namespace lockstep {
namespace {

constexpr std::uint32_t kLiquidationRatioPpm = 1'000'000;

struct RatedGroup {
  MarginGroup group;
  MarginGroupHealth health;
  std::uint32_t ratio_ppm;
};

std::optional<RatedGroup> WeakestGroup(const FuturesState& risk, std::uint32_t account) {
  std::optional<RatedGroup> weakest;
  const auto consider = [&](const MarginGroup& group) {
    const MarginGroupHealth health = HealthOf(risk, group);
    if (health.positions == 0) {
      return;
    }
    const auto ratio_ppm = static_cast<std::uint32_t>(
        health.IsHealthy() ? Int128{health.maintenance} * kLiquidationRatioPpm / health.equity
                           : kLiquidationRatioPpm);
    if (!weakest || ratio_ppm > weakest->ratio_ppm) {
      weakest = {group, health, ratio_ppm};
    }
  };
  consider({account, 0, PositionSide::kBoth});
  for (std::uint32_t at = risk.Account(account).first_contract_account; at != 0;
       at = risk.ContractAccountAt(at).next) {
    for (const std::uint32_t position : {2 * at, 2 * at + 1}) {
      if (risk.ContractAccountAt(at).is_isolated && risk.PositionAt(position).lots != 0) {
        consider(risk.MarginGroupOf(position));
      }
    }
  }
  return weakest;
}

void WriteMarginRow(EngineParts& parts, const RatedGroup& rated) {
  const FuturesState& risk = parts.perpetuals.state().risk;
  Int128 notional = 0;
  ForEachPosition(risk, rated.group, [&](std::uint32_t position) {
    const FuturesContract& contract = risk.Contract(risk.ContractAccountOf(position).contract);
    notional += std::abs(contract.spec.Value(risk.PositionAt(position).lots, contract.mark));
  });
  auto row = parts.events.Begin<sbe::MarginRow>(
      parts.state.accounts[static_cast<AccountSlot>(rated.group.account)].id,
      parts.state.symbols[static_cast<SymbolSlot>(rated.group.contract)].record.id, 0);
  parts.events.FillReply(row, 0, true);
  row.equity(rated.health.equity).maintenanceMargin(rated.health.maintenance);
  row.notional(static_cast<std::int64_t>(std::min<Int128>(notional, INT64_MAX)));
  row.ratioPpm(rated.ratio_ppm).reserved32(0);
  parts.events.Commit(row);
}

std::uint32_t WriteOpenInterestRows(EngineParts& parts) {
  std::uint32_t rows = 0;
  for (const SymbolSlot slot : parts.state.symbols.by_id()) {
    if (const Symbol& symbol = parts.state.symbols[slot]; symbol.is_contract) {
      const FuturesContract& contract = parts.perpetuals.state().risk.Contract(slot);
      auto row = parts.events.Begin<sbe::OpenInterestRow>(0, symbol.record.id, 0);
      parts.events.FillReply(row, 0, true);
      row.openInterest(contract.long_lots).mark(contract.mark);
      parts.events.Commit(row);
      ++rows;
    }
  }
  return rows;
}

}  // namespace

QuerySummary QueryRisk(EngineParts& parts, std::uint64_t page, std::uint64_t min_ratio_ppm) {
  const std::uint32_t accounts = parts.state.accounts.count();
  if (!parts.perpetuals.is_open() || page > accounts / kAccountsPerRiskPage) {
    return {};
  }
  const auto skipped = static_cast<std::uint32_t>(page * kAccountsPerRiskPage);
  const std::uint32_t last = std::min(accounts, skipped + kAccountsPerRiskPage);
  QuerySummary summary;
  summary.rows = page == 0 ? WriteOpenInterestRows(parts) : 0;
  summary.more = last < accounts;
  for (std::uint32_t account = skipped + 1; account <= last; ++account) {
    const auto weakest = WeakestGroup(parts.perpetuals.state().risk, account);
    if (weakest && weakest->ratio_ppm >= min_ratio_ppm) {
      WriteMarginRow(parts, *weakest);
      ++summary.rows;
    }
  }
  return summary;
}

}  // namespace lockstep
