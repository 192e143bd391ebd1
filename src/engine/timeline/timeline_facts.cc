#include "engine/timeline/timeline_facts.h"

#include <algorithm>
#include <cstdint>

#include "engine/book/records.h"
#include "engine/book/symbol.h"
#include "engine/events/event_writer.h"
#include "engine/state/crossing_journal.h"
#include "engine/state/custody_tables.h"
#include "engine/state/debt.h"
#include "engine/state/engine_state.h"
#include "engine/state/migration_table.h"
#include "engine/state/timeline_tables.h"
#include "engine/state/transfer_table.h"
#include "lockstep_sbe/PaymentState.h"
#include "lockstep_sbe/TimelineReport.h"
#include "lockstep_sbe/TimelineRow.h"
#include "protocol/custody.h"
#include "protocol/timeline/timeline.h"
#include "protocol/transfers.h"

namespace lockstep {
namespace {

using FactKind = sbe::TimelineRowKind;

// A place is a fact's kind, followed by the index of the next fact of that kind.
constexpr unsigned kFactIndexBits = 59;
constexpr unsigned kFactNumberBits = 39;

// Each of these functions fills in the first fact from `index` on, and moves `index` to it.

bool FindPairFact(const Transfers& transfers, std::uint64_t index, TimelineFact& fact) {
  if (index / 2 >= transfers.pair_count()) {
    return false;
  }
  const Transfers::Pair& pair = transfers.PairAt(static_cast<std::uint32_t>(index / 2) + 1);
  const bool is_sent = index % 2 == 0;
  fact = {.state = is_sent ? std::uint8_t{1} : std::uint8_t{0},
          .peer = PeerKey(pair.Name()),
          .number = is_sent ? pair.last_sent : pair.last_received,
          .detail = is_sent ? pair.SettledSent(transfers.all()) : pair.settled,
          .name = pair.Name()};
  return true;
}

// Lists the symbols without a migration, then all migrations.
bool FindSymbolFact(const EngineState& state, std::uint64_t& index, TimelineFact& fact) {
  for (; index < state.symbols.count(); ++index) {
    const Symbol& symbol = state.symbols.all()[index];
    if (!symbol.is_contract && state.migrations.Find(symbol.record.id) == 0) {
      fact = {.state = sbe::SymbolRole::OPEN,
              .symbol = symbol.record.id,
              .name = Unpadded(symbol.record.name)};
      return true;
    }
  }
  if (index - state.symbols.count() >= state.migrations.count()) {
    return false;
  }
  const SymbolMigration& migration =
      state.migrations[static_cast<std::uint32_t>(index - state.symbols.count()) + 1];
  fact = {.state = migration.role,
          .peer = migration.Cluster().empty() ? 0 : PeerKey(migration.Cluster()),
          .number = migration.number,
          .detail = migration.parts,
          .symbol = migration.symbol,
          .name = Unpadded(state.symbols[state.symbols.Find(migration.symbol)].record.name)};
  return true;
}

// The index is the pair's slot less 1, followed by the transfer's number less 1.
bool FindTransferFact(const Transfers& transfers, bool is_refused, std::uint64_t& index,
                      TimelineFact& fact) {
  std::uint64_t after = index % (std::uint64_t{1} << kFactNumberBits);
  for (auto pair = static_cast<std::uint32_t>(index >> kFactNumberBits) + 1;
       pair <= transfers.pair_count(); ++pair, after = 0) {
    if (const std::uint32_t slot = transfers.FirstAfter({pair, 0, is_refused}, after); slot != 0) {
      const Transfer& transfer = transfers[slot];
      index = (std::uint64_t{pair - 1} << kFactNumberBits) + transfer.number - 1;
      fact = {.peer = PeerKey(transfers.PairAt(pair).Name()),
              .number = transfer.number,
              .account = transfer.account,
              .amount = transfer.amount,
              .asset = transfer.asset};
      return true;
    }
  }
  return false;
}

bool FindLossFact(const TimelineTables& tables, FactKind::Value kind, std::uint64_t& index,
                  TimelineFact& fact) {
  const CrossingJournal& crossings = tables.crossings;
  if (kind == FactKind::CROSSING && index < crossings.end_serial()) {
    index = std::max(index, crossings.first_serial());
    const auto& [key, amount] = crossings.At(index);
    fact = {.state = static_cast<std::uint8_t>(key.is_sent),
            .peer = key.peer,
            .number = key.number,
            .account = key.account,
            .amount = amount,
            .asset = key.asset,
            .symbol = key.symbol};
  } else if (kind == FactKind::HORIZON && index < crossings.horizons().rows().size()) {
    const auto& [key, number] = crossings.horizons().rows()[index];
    fact = {.state = static_cast<std::uint8_t>(key[1]),
            .peer = key[0],
            .number = number,
            .symbol = static_cast<std::uint32_t>(key[2])};
  } else if (kind == FactKind::SHORTFALL && index < tables.shortfalls.rows().size()) {
    const auto& [key, amount] = tables.shortfalls.rows()[index];
    fact = {.account = key[0], .amount = amount, .asset = static_cast<std::uint32_t>(key[1])};
  } else if (kind == FactKind::PAYOUT && index < tables.payouts.rows().size()) {
    const auto& [key, amount] = tables.payouts.rows()[index];
    fact = {.number = key[0], .account = key[1], .amount = amount};
  } else {
    return false;
  }
  return true;
}

TimelineFact WithdrawalFact(const Payment& withdrawal) {
  return {.state = withdrawal.state,
          .number = withdrawal.id,
          .detail = withdrawal.counterparty,
          .account = withdrawal.account,
          .amount = withdrawal.amount,
          .asset = withdrawal.asset};
}

// The first round over the assets has their current names, and each later round a former name.
bool FindAssetFact(const EngineState& state, std::uint64_t& index, TimelineFact& fact) {
  const std::uint64_t count = state.assets.count();
  for (; index < count * (1 + kMaxFormerNames); ++index) {
    const auto slot = static_cast<std::uint32_t>(index % count + 1);
    const std::uint64_t round = index / count;
    Asset asset = state.assets[slot];
    if (round > state.assets.FormerNames(slot).size()) {
      continue;
    }
    if (round != 0) {
      std::ranges::copy(state.assets.FormerNames(slot)[round - 1], asset.name);
    }
    fact = {.state = round == 0 ? std::uint8_t{0} : std::uint8_t{1},
            .detail = asset.scale,
            .amount = round == 0 ? state.ledger.Totals(slot).net_deposits : 0,
            .asset = asset.id,
            .name = Unpadded(asset.name)};
    return true;
  }
  return false;
}

bool FindFact(const EngineState& state, FactKind::Value kind, std::uint64_t& index,
              TimelineFact& fact) {
  switch (kind) {
    case FactKind::PAIR:
      return FindPairFact(state.transfers, index, fact);
    case FactKind::ASSET:
      return FindAssetFact(state, index, fact);
    case FactKind::SYMBOL:
      return FindSymbolFact(state, index, fact);
    case FactKind::OPEN:
    case FactKind::REFUSED:
      return FindTransferFact(state.transfers, kind == FactKind::REFUSED, index, fact);
    case FactKind::WITHDRAWAL:
      if (state.custody != nullptr && index < state.custody->withdrawals.rows().size()) {
        fact = WithdrawalFact(state.custody->withdrawals.rows()[index].value);
        return true;
      }
      return false;
    default:
      return state.timeline != nullptr && FindLossFact(*state.timeline, kind, index, fact);
  }
}

void WriteTimelineRow(EventWriter& events, std::uint64_t place, const TimelineFact& fact) {
  auto event = events.Begin<sbe::TimelineRow, 0, 1 + kMaxClusterNameBytes>(0, 0, 0);
  events.FillReply(event, 0, true);
  event.place(place).peer(fact.peer).number(fact.number).detail(fact.detail);
  event.targetAccount(fact.account).amount(fact.amount).asset(fact.asset).symbol(fact.symbol);
  event.kind(fact.kind).state(fact.state).putName(fact.name.bytes.data(), fact.name.size());
  events.Commit(event);
}

}  // namespace

bool NextTimelineFact(const EngineState& state, std::uint64_t& place, TimelineFact& fact) {
  std::uint64_t index = place % (std::uint64_t{1} << kFactIndexBits);
  for (std::uint64_t kind = place >> kFactIndexBits; kind <= FactKind::WITHDRAWAL;
       ++kind, index = 0) {
    if (FindFact(state, static_cast<FactKind::Value>(kind), index, fact)) {
      fact.kind = static_cast<FactKind::Value>(kind);
      place = (kind << kFactIndexBits) + index + 1;
      return true;
    }
  }
  return false;
}

void WriteTimelineReport(EventWriter& events, const TimelineState& timeline, std::int64_t result) {
  auto event = events.Begin<sbe::TimelineReport>(events.context().account, 0, 0);
  events.FillReply(event, 0, true);
  event.timeline(timeline.id).lostAfter(timeline.lost_after).beganNs(timeline.began_ns);
  event.lastAction(timeline.last_action).result(result).closedMarkets(timeline.closed_markets);
  event.cause(static_cast<std::uint8_t>(timeline.cause));
  event.moneyWaits(timeline.money_waits).isHeld(timeline.is_held);
  event.awaitedWitnesses(timeline.awaited_witnesses);
  events.Commit(event);
}

QuerySummary QueryTimeline(const EngineState& state, EventWriter& events, std::uint64_t place,
                           std::uint32_t max_rows) {
  WriteTimelineReport(events, TimelineOf(state), 0);
  if (place == 0) {
    max_rows = std::clamp(2 * state.transfers.pair_count(), 1U, max_rows);
  }
  QuerySummary summary{.rows = 1};
  for (TimelineFact fact; NextTimelineFact(state, place, fact); ++summary.rows) {
    if (summary.rows > max_rows) {
      summary.more = true;
      break;
    }
    WriteTimelineRow(events, place, fact);
  }
  return summary;
}

QuerySummary QueryReceipt(const EngineState& state, EventWriter& events, std::uint64_t withdrawal,
                          std::string_view deposit) {
  TimelineFact fact{.number = withdrawal};
  if (const CustodyTables* const custody = state.custody.get(); custody == nullptr) {
    fact.state = sbe::PaymentState::NONE;
  } else if (withdrawal == 0) {
    fact.state = custody->StateOfDeposit(PaymentIdKey(0, deposit));
  } else if (const Payment* const open = custody->withdrawals.Find({withdrawal})) {
    fact = WithdrawalFact(*open);
  } else if (const Receipt* const outcome = custody->receipts.Find(OutcomeKey(withdrawal))) {
    fact.state = static_cast<std::uint8_t>(outcome->result);
  } else if (withdrawal <= custody->last_expired_withdrawal()) {
    fact.state = sbe::PaymentState::CONFIRMED;  // it must not be debited again
  }
  fact.kind = FactKind::RECEIPT;
  WriteTimelineRow(events, 0, fact);
  return {.rows = 1};
}

}  // namespace lockstep
