#include "engine/migration/handover.h"

#include "engine/state/order_locks.h"
#include "engine/state/order_visits.h"
#include "engine/state/timeline_tables.h"
#include "lockstep_sbe/BookAction.h"

namespace lockstep {
namespace {

void CountExportedLock(OrderTable& orders, const Symbol& symbol, OrderSlot slot, int sign) {
  orders.pairs.Exported(orders[slot].account_symbol)[orders[slot].side & 1U] +=
      sign * AttributedLock(orders, symbol, slot);
}

std::uint32_t DropParts(EngineState& state, EventWriter& events, Symbol& symbol,
                        std::uint32_t max_parts, const SymbolMigration* exported) {
  std::uint32_t removed = 0;
  for (OrderSlot slot = FirstOpenOrder(state.orders, symbol); slot != 0 && removed < max_parts;
       slot = FirstOpenOrder(state.orders, symbol)) {
    if (exported != nullptr) {
      CountExportedLock(state.orders, symbol, slot, -1);
      HandOverLock(state, events, symbol, slot, -1, *exported);
    }
    removed += DropOrder(state.orders, events, symbol, slot);
  }
  if (removed < max_parts && symbol.auction != AuctionTimes{}) {
    state.symbols.SetAuction(symbol, {});
    ++removed;
  }
  return removed;
}

}  // namespace

void WriteDefinitionImage(const Reporter& reporter, const Symbol& symbol) {
  reporter.events().SetImage(true);
  reporter.WriteDefinition(symbol);
  reporter.events().SetImage(false);
}

void HandOverLock(EngineState& state, EventWriter& events, const Symbol& symbol, OrderSlot slot,
                  int sign, const SymbolMigration& migration) {
  const Order& order = state.orders[slot];
  const std::uint32_t asset = symbol.LockedAsset(order.side);
  const std::int64_t locked = sign * AttributedLock(state.orders, symbol, slot);
  state.ledger.AddLocked(order.account, asset, locked);
  state.ledger.AddDeposit(asset, locked);
  if (locked != 0 && state.rules() >= kRulesOfTimelines) {
    OpenTimeline(state).crossings.Add({.peer = PeerKey(migration.Cluster()),
                                       .number = migration.number,
                                       .account = state.accounts[order.account].id,
                                       .asset = state.assets[asset].id,
                                       .symbol = symbol.record.id,
                                       .is_sent = sign < 0 ? 1U : 0U},
                                      sign * locked);
  }
  WritePosting(state, events,
               {.reason = sbe::LedgerReason::MIGRATION,
                .account = order.account,
                .counter_book = sbe::LedgerBook::CLUSTERS,
                .asset = asset,
                .amount = locked,
                .symbol_id = symbol.record.id,
                .reference = order.id});
}

void SumExportedLocks(OrderTable& orders, const Symbol& symbol) {
  ForEachOpenInterleaved(orders, symbol, [&](OrderSlot slot, std::uint64_t /*highest*/) {
    CountExportedLock(orders, symbol, slot, 1);
    return true;
  });
}

std::uint32_t DropOrder(OrderTable& orders, EventWriter& events, Symbol& symbol, OrderSlot slot) {
  const Order& order = orders[slot];
  const std::uint32_t parts = HasIcebergPart(orders, slot) ? 2 : 1;
  const std::int64_t old_lots = orders.Withdraw(symbol, slot);
  if (order.stage == Stage::kBook) {
    events.SetImage(true);
    events.WriteBookUpdate(symbol, sbe::BookAction::REMOVE, order.id, order.side, order.price_ticks,
                           0, order.price_ticks, old_lots);
    events.SetImage(false);
  }
  const std::uint32_t list = orders.attributes.ListOf(slot);
  if (list != 0 && orders.lists[list].LastLeg() == slot) {
    orders.lists.SetLock(list, 0, orders.lists[list].shares_lock);
  }
  orders.Erase(slot);
  if (list == 0 || orders.lists[list].FirstOpen() != 0) {
    return parts;
  }
  orders.lists.Remove(list);
  return parts + 1;
}

std::uint32_t DropExportedParts(EngineState& state, EventWriter& events, Symbol& symbol,
                                std::uint32_t max_parts, const SymbolMigration& migration) {
  return DropParts(state, events, symbol, max_parts, &migration);
}

void DropImportedParts(EngineState& state, EventWriter& events, Symbol& symbol) {
  DropParts(state, events, symbol, UINT32_MAX, nullptr);
}

}  // namespace lockstep
