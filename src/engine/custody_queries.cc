#include "engine/custody_queries.h"

#include <algorithm>
#include <cstdint>

#include "engine/commands/house_commands.h"
#include "engine/engine_parts.h"
#include "engine/events/custody_events.h"
#include "engine/events/event_writer.h"
#include "engine/state/custody_tables.h"
#include "protocol/custody.h"
#include "protocol/query_kind.h"
#include "protocol/rules.h"

namespace lockstep {
namespace {

std::uint32_t WriteAddressesOf(EventWriter& events, const CustodyTables& custody,
                               std::uint64_t account) {
  std::uint32_t rows = 0;
  for (const auto& pool : custody.pools.rows()) {
    if (const auto* const number =
            custody.address_numbers.Find({account, pool.key[1], pool.key[2]})) {
      WriteAddressReport(
          events, account,
          custody.deposit_addresses.Find({*number, pool.key[1], pool.key[2]})->address);
      ++rows;
    }
  }
  for (std::uint32_t place = 0; place < kMaxListedAddresses; ++place) {
    if (const ListedAddress* const listed = custody.allowlists.Find({account, place})) {
      WriteAddressReport(events, account, listed->address, listed->listed_ns);
      ++rows;
    }
  }
  return rows;
}

std::uint32_t WriteWithdrawing(EngineParts& parts, std::uint64_t account) {
  const auto& assets = parts.state.assets;
  std::uint32_t rows = 0;
  for (std::uint32_t slot = assets.NextById(0); slot != 0; slot = assets.NextById(slot)) {
    if (const std::int64_t sum = parts.state.custody->WithdrawingOf(account, assets[slot].id)) {
      WriteCustodyBalance(parts.events, account, assets[slot].id, {.withdrawing = sum});
      ++rows;
    }
  }
  return rows;
}

QuerySummary WriteUncredited(EngineParts& parts, bool only_shortfalls, std::uint64_t skip,
                             std::uint32_t max_rows) {
  const CustodyTables& custody = *parts.state.custody;
  EventWriter& events = parts.events;
  QuerySummary summary;
  const auto write_part = [&](auto rows, const auto& write) {
    std::uint64_t at = std::min<std::uint64_t>(skip, rows.size());
    skip -= at;
    for (; at < rows.size() && summary.rows < max_rows; ++at, ++summary.rows) {
      write(rows[at].key, rows[at].value);
    }
    summary.more = summary.more || at < rows.size();
  };
  if (!only_shortfalls) {
    write_part(custody.uncredited.rows(), [&](const TableKey& key, const CustodyBalance& totals) {
      WriteCustodyBalance(events, 0, static_cast<std::uint32_t>(key[0]), totals);
    });
  }
  write_part(custody.shortfalls.rows(), [&](const TableKey& key, std::int64_t owed) {
    const AccountTable& accounts = parts.state.accounts;
    WriteCustodyBalance(events, key[0], static_cast<std::uint32_t>(key[1]), {.shortfall = owed},
                        accounts[accounts.Find(key[0])].IsActive()    ? DebtorStatus::kActive
                        : parts.state.rules() >= kRulesOfRestrictions ? DebtorStatus::kRestricted
                                                                      : DebtorStatus::kFrozen);
  });
  if (!only_shortfalls) {
    write_part(custody.held_deposits.rows(), [&](const TableKey& /*key*/, const Payment& deposit) {
      WritePaymentReport(events, deposit, true);
    });
  }
  return summary;
}

}  // namespace

QuerySummary QueryCustody(EngineParts& parts, QueryKind kind, std::uint64_t account,
                          std::uint64_t skip, std::uint32_t max_rows) {
  if (kind == QueryKind::kHouseFunds) {
    return HouseCommands(parts.state, parts.current, parts.events, parts.perpetuals).QueryFunds();
  }
  if (parts.state.custody == nullptr) {
    return {};
  }
  const CustodyTables& custody = *parts.state.custody;
  if (kind == QueryKind::kAddresses) {
    return {.rows = WriteAddressesOf(parts.events, custody, account)};
  }
  if (kind == QueryKind::kWithdrawing) {
    return {.rows = WriteWithdrawing(parts, account)};
  }
  if (kind == QueryKind::kUncredited || kind == QueryKind::kShortfalls) {
    return WriteUncredited(parts, kind == QueryKind::kShortfalls, skip, max_rows);
  }
  QuerySummary summary;
  if (kind == QueryKind::kCustodyTerms) {
    for (const auto& row : custody.terms.rows()) {
      WriteCustodyTerms(parts.events, custody, row.value);
      ++summary.rows;
    }
    for (const auto& [key, funds] : custody.asset_rules.rows()) {
      WriteNetworkRules(parts.events, custody.RulesOf(funds.asset, funds.network));
      ++summary.rows;
    }
    return summary;
  }
  const auto open = custody.withdrawals.rows();
  for (; skip < open.size() && summary.rows < max_rows; ++skip, ++summary.rows) {
    WritePaymentReport(parts.events, open[skip].value, true);
  }
  summary.more = skip < open.size();
  return summary;
}

}  // namespace lockstep
