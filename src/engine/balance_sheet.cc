#include "engine/balance_sheet.h"

#include <cstdint>
#include <string>

#include "engine/engine_parts.h"
#include "engine/events/postings.h"
#include "engine/perpetual/risk/funding.h"
#include "engine/perpetual/risk/margin.h"
#include "engine/timeline/timeline_facts.h"
#include "lockstep_sbe/LedgerBook.h"
#include "lockstep_sbe/LedgerReason.h"
#include "lockstep_sbe/SymbolRole.h"

namespace lockstep {
namespace {

using Line = BalanceSheet::Line;

// `owner`: an account's or a fund's number in risk/.
std::int64_t UnrealisedOf(const FuturesState& risk, std::uint32_t owner) {
  std::int64_t sum = 0;
  for (std::uint32_t at = risk.Account(owner).first_contract_account; at != 0;
       at = risk.ContractAccountAt(at).next) {
    const FuturesContract& contract = risk.Contract(risk.ContractAccountAt(at).contract);
    for (const Position& position : risk.ContractAccountAt(at).positions) {
      sum += UnrealisedPnl(contract, position) - FundingDue(contract, position);
    }
  }
  return sum;
}

void VisitFutures(const EngineState& state, const PerpetualState& perpetual, const auto& visit) {
  const FuturesState& risk = perpetual.risk;
  const std::uint32_t asset = state.assets[perpetual.asset()].id;
  const auto visit_wallet = [&](AccountSlot account, std::uint32_t owner,
                                sbe::LedgerBook::Value book) {
    visit({state.accounts[account].id, risk.Account(owner).wallet + IsolatedMargins(risk, owner),
           UnrealisedOf(risk, owner), asset, book});
  };
  for (const AccountSlot account : state.accounts.slots()) {
    visit_wallet(account, account, sbe::LedgerBook::FUTURES);
  }
  for (const SymbolSlot slot : state.symbols.slots()) {
    if (perpetual.IsContract(slot)) {
      visit_wallet(perpetual.Contract(slot).fund, FuturesState::FundOf(slot),
                   sbe::LedgerBook::INSURANCE);
    }
  }
  visit({0, ToAmount(risk.sums().fees), 0, asset, sbe::LedgerBook::FUTURES_FEES});
  visit({0, ToAmount(risk.sums().pots - risk.sums().costs), 0, asset, sbe::LedgerBook::SETTLEMENT});
}

// Also visits empty lines.
void VisitLines(const EngineParts& parts, const auto& visit) {
  const EngineState& state = parts.state;
  for (const AccountSlot account : state.accounts.slots()) {
    for (const std::uint32_t asset : state.assets.slots()) {
      const Balance& balance = state.ledger.Of(account, asset);
      visit({state.accounts[account].id, balance.free + balance.locked, 0, state.assets[asset].id,
             sbe::LedgerBook::SPOT});
    }
  }
  for (const std::uint32_t asset : state.assets.slots()) {
    const std::uint32_t id = state.assets[asset].id;
    visit({0, -state.ledger.Totals(asset).net_deposits, 0, id, sbe::LedgerBook::CUSTODY});
    visit({0, state.ledger.Totals(asset).fees, 0, id, sbe::LedgerBook::SPOT_FEES});
    visit({0, state.transfers.InTransit(id), 0, id, sbe::LedgerBook::IN_TRANSIT});
    if (state.custody != nullptr) {
      visit({0, state.custody->HeldIn(id), 0, id, sbe::LedgerBook::WITHDRAWALS});
    }
  }
  if (parts.perpetuals.is_open()) {
    VisitFutures(state, parts.perpetuals.state(), visit);
  }
}

BalanceSheet::Peer PeerOf(const Transfers& transfers, const Transfers::Pair& pair) {
  BalanceSheet::Peer peer{
      std::string(pair.Name()), pair.last_sent, pair.last_received, pair.settled, {}, {}};
  for (std::uint32_t at = pair.open.oldest; at != 0; at = transfers[at].newer) {
    const Transfer& transfer = transfers[at];
    peer.open.push_back({transfer.number, transfer.account, transfer.amount, transfer.asset});
  }
  for (std::uint32_t at = pair.refused.oldest; at != 0; at = transfers[at].newer) {
    peer.refused.push_back(transfers[at].number);
  }
  return peer;
}

}  // namespace

BalanceSheet BalanceSheetOf(const EngineParts& parts) {
  const EngineState& state = parts.state;
  BalanceSheet sheet;
  sheet.log_position = state.clock.log_position;
  sheet.time_ns = state.clock.now_ns;
  VisitLines(parts, [&](const Line& line) {
    if (line.amount != 0 || line.unrealised != 0) {
      sheet.lines.push_back(line);
    }
  });
  for (std::uint32_t pair = 1; pair <= state.transfers.pair_count(); ++pair) {
    sheet.peers.push_back(PeerOf(state.transfers, state.transfers.PairAt(pair)));
  }
  if (state.custody != nullptr) {
    for (const auto& row : state.custody->withdrawals.rows()) {
      sheet.withdrawals.push_back(row.value);
    }
    for (const auto& [key, totals] : state.custody->uncredited.rows()) {
      sheet.uncredited.push_back({static_cast<std::uint32_t>(key[0]), totals});
    }
  }
  for (std::uint32_t slot = 1; slot <= state.migrations.count(); ++slot) {
    const SymbolMigration& migration = state.migrations[slot];
    sheet.migrations.push_back(
        {migration.symbol, migration.number, std::string(migration.Cluster()),
         static_cast<sbe::SymbolRole::Value>(migration.role), migration.parts});
  }
  sheet.rules = state.rules();
  std::uint64_t place = 0;
  for (TimelineFact fact; NextTimelineFact(state, place, fact);) {
    sheet.facts.push_back(fact);
  }
  return sheet;
}

void PostOpeningBalances(EngineParts& parts) {
  const EngineState& state = parts.state;
  parts.events.BeginCommand(UINT16_MAX, EventWriter::kNoCommand);
  VisitLines(parts, [&](const Line& line) {
    if (line.amount != 0 && line.book != sbe::LedgerBook::CUSTODY) {
      WritePosting(state, parts.events,
                   {.reason = sbe::LedgerReason::OPENING,
                    .account = state.accounts.Find(line.account),
                    .book = line.book,
                    .counter_book = sbe::LedgerBook::CUSTODY,
                    .asset = state.assets.Find(line.asset),
                    .amount = line.amount,
                    .balance = line.account == 0 ? 0 : line.amount});
    }
  });
}

}  // namespace lockstep
