#include "engine/matching/mass_cancels.h"

#include <algorithm>
#include <array>
#include <cstddef>
#include <cstdint>
#include <span>

#include "engine/book/records.h"
#include "engine/book/slots.h"
#include "engine/matching/matcher.h"
#include "engine/matching/waiting_orders.h"
#include "engine/memory/keyed_table.h"
#include "engine/state/current_command.h"
#include "engine/state/engine_state.h"
#include "engine/state/pair_table.h"
#include "engine/state/pending_work.h"
#include "protocol/rules.h"

namespace lockstep {

MassCancels::Result MassCancels::CancelAll(AccountSlot account, const CancelFilter& filter,
                                           EndReason reason) {
  std::uint64_t budget = Budget();
  return CancelWithin(budget, account, filter, reason);
}

void MassCancels::CancelWaiting(std::uint64_t account_id, const CancelFilter& filter) {
  WaitingOrders(state_).OnMassCancel(account_id, static_cast<SymbolSlot>(filter.symbol),
                                     filter.side, reporter_.events().command_index());
}

MassCancels::Result MassCancels::CancelWithin(std::uint64_t& budget, AccountSlot account,
                                              const CancelFilter& filter, EndReason reason) {
  const PairTable& pairs = state_.orders.pairs;
  const std::uint32_t before = pairs.Totals(account).orders;
  const auto only = static_cast<SymbolSlot>(filter.symbol);
  std::uint32_t unseen = before;
  bool is_done = true;
  for (const SymbolSlot symbol : only != 0 ? std::span(&only, 1) : state_.symbols.by_id()) {
    if (unseen == 0) {
      break;
    }
    const std::uint32_t pair = pairs.Find(account, symbol);
    unseen -= pairs[pair].open_count;
    if (pair != 0 && (only != 0 || AcceptsCancels(state_, state_.symbols[symbol])) &&
        !CancelInPair(pair, filter, reason, budget)) {
      Mark(pair, filter);
      is_done = false;
    }
  }
  if (!is_done) {
    const TableKey key = {state_.accounts[account].id};
    const CancelSweep* const known = state_.pending->sweeps.Find(key);
    CancelSweep sweep = known != nullptr ? *known : CancelSweep{};
    sweep.needs_pass = 1;
    sweep.reason = static_cast<std::uint8_t>(reason);
    state_.pending->sweeps.Put(key, sweep);
  }
  return {.count = before - pairs.Totals(account).orders, .is_done = is_done};
}

bool MassCancels::CancelInPair(std::uint32_t pair, const CancelFilter& filter, EndReason reason,
                               std::uint64_t& budget) {
  const OrderTable& orders = state_.orders;
  const auto cancel = [&](OrderSlot slot) {
    if (filter.group == CancelFilter::kOrphans ? IsOrphan(state_, slot)
                                               : filter.Has(orders[slot])) {
      matcher_.Cancel(slot, reason);
    }
  };
  return VisitToCancel(orders, PairCursor::AtStart(orders.pairs[pair], filter.side), budget, cancel)
      .IsAtEnd();
}

void MassCancels::Mark(std::uint32_t pair, const CancelFilter& filter) {
  PendingWork& pending = state_.OpenPendingWork();
  const CancelMarks* const known = pending.marks.Find({pair});
  CancelMarks marks = known != nullptr ? *known : CancelMarks{};
  for (const std::uint8_t side : {kBuy, kSell}) {
    const OrderSlot newest = state_.orders.pairs[pair].newest[side & 1U];
    if (newest != kNoOrder && filter.group == CancelFilter::kOrphans) {
      marks.last_orphan_id = std::max(marks.last_orphan_id, state_.orders[newest].id);
      continue;
    }
    for (const bool has_trigger : {false, true}) {
      if (newest != kNoOrder && filter.Has(side, has_trigger)) {
        marks.last_ids[CancelMarks::KindOf(side, has_trigger)] = state_.orders[newest].id;
      }
    }
  }
  pending.marks.Put({pair}, marks);
}

void MassCancels::CancelEarly(OrderSlot slot) {
  const std::uint64_t account = state_.accounts[state_.orders[slot].account].id;
  const auto reason = static_cast<EndReason>(state_.pending->sweeps.Find({account})->reason);
  reporter_.Unsolicited([&] { matcher_.Cancel(slot, reason); });
}

bool MassCancels::CancelMarkedOrders(SymbolSlot symbol, std::uint64_t& budget) {
  const OrderTable& orders = state_.orders;
  const auto cancel = [&](OrderSlot slot) {
    if (state_.IsMarked(slot)) {
      CancelEarly(slot);
    } else {
      ++budget;  // or an account with many other orders could keep this from ever succeeding
    }
  };
  const auto finish = [&](const auto& sweep) {
    const std::uint32_t pair = orders.pairs.Find(state_.accounts.Find(sweep.key[0]), symbol);
    return state_.pending->marks.Find({pair}) == nullptr ||
           VisitToCancel(orders, PairCursor::AtStart(orders.pairs[pair]), budget, cancel).IsAtEnd();
  };
  return !state_.HasPendingWork() || std::ranges::all_of(state_.pending->sweeps.rows(), finish);
}

void MassCancels::CancelFrozenOrders(SymbolSlot symbol) {
  if (state_.rules() < kRulesOfFrozenCustomers) {
    return;
  }
  const OrderTable& orders = state_.orders;
  const auto id_of = [&](AccountSlot account) { return state_.accounts[account].id; };
  // The engine does not allocate, so each pass collects only the lowest ids that remain.
  std::array<AccountSlot, 1'024> batch{};
  std::uint64_t last_id = 0;
  std::uint64_t budget = Budget();
  for (std::size_t count = batch.size(); count == batch.size();) {
    count = 0;
    for (const AccountSlot account : state_.accounts.slots()) {
      if (state_.accounts[account].IsActive() || id_of(account) <= last_id ||
          orders.pairs[orders.pairs.Find(account, symbol)].open_count == 0) {
        continue;
      }
      if (count == batch.size()) {
        if (id_of(account) > id_of(batch.front())) {
          continue;
        }
        std::ranges::pop_heap(batch, {}, id_of);
        --count;
      }
      batch[count++] = account;
      std::ranges::push_heap(std::span(batch).first(count), {}, id_of);
    }
    std::ranges::sort_heap(std::span(batch).first(count), {}, id_of);
    for (const AccountSlot account : std::span(batch).first(count)) {
      CancelWithin(budget, account, ForbiddenOrders(account, symbol), EndReason::CANCEL_ALL);
      last_id = id_of(account);
    }
  }
}

}  // namespace lockstep
