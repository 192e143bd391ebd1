#include "engine/account_queries.h"

#include <cstdint>

#include "engine/perpetual/risk/margin.h"

namespace lockstep {
namespace {

// A page ends with the account that reaches one of these.
constexpr std::uint32_t kListedRowsPerPage = 500;
constexpr std::uint32_t kLookupsPerPage = 16'384;

// Returns the number of rows.
std::uint32_t WriteListedAccount(EngineParts& parts, AccountSlot slot, bool only_disabled) {
  const EngineState& state = parts.state;
  const auto& account = state.accounts[slot];
  std::uint32_t rows = 0;
  const auto begin = [&] {
    if (rows == 0) {
      parts.events.WriteAccountDefinition(account.id, account.status);
      ++rows;
    }
  };
  // An insurance fund's account is always disabled, without being frozen. Nor is a restricted one frozen.
  if (!account.IsActive() && !(only_disabled && account.is_restricted) &&
      !(parts.perpetuals.is_open() && parts.perpetuals.state().IsFundAccount(slot))) {
    begin();
  }
  if (only_disabled) {
    return rows;
  }
  for (const std::uint32_t asset : state.assets.slots()) {
    Balance balance = state.ledger.Of(slot, asset);
    if (parts.perpetuals.is_open() && parts.perpetuals.state().asset() == asset) {
      const FuturesState& risk = parts.perpetuals.state().risk;
      balance.locked += risk.Account(slot).wallet + IsolatedMargins(risk, slot);
    }
    if ((balance.free | balance.locked) != 0) {
      begin();
      parts.events.WriteBalanceRow(0, state.assets[asset].id, balance);
      ++rows;
    }
  }
  return rows;
}

}  // namespace

QuerySummary QueryAccountList(EngineParts& parts, std::uint64_t skip, bool only_disabled) {
  const std::uint32_t lookups = only_disabled ? 1 : 1 + parts.state.assets.count();
  QuerySummary summary;
  std::uint32_t written = 0;
  for (std::uint64_t at = skip; at < parts.state.accounts.count(); ++at, ++summary.rows) {
    if (written >= kListedRowsPerPage || summary.rows * lookups >= kLookupsPerPage) {
      summary.more = true;
      break;
    }
    written += WriteListedAccount(parts, static_cast<AccountSlot>(at + 1), only_disabled);
  }
  return summary;
}

}  // namespace lockstep
