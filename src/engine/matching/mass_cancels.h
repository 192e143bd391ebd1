// Cancels many orders of one account. Since rules 9, a CancelAll visits a limited number of orders
// and marks the rest, which commands/cancel_sweeps.h cancels in later entries.
#pragma once

#include <cstdint>

#include "engine/book/slots.h"
#include "engine/events/reporter.h"
#include "engine/state/current_command.h"
#include "engine/state/engine_state.h"
#include "engine/state/order_table.h"
#include "engine/state/order_visits.h"
#include "engine/state/pending_work.h"
#include "protocol/contracts.h"

namespace lockstep {

class Matcher;

// Calls `visitor(slot)` for a pair's orders from `cursor` on, and takes one from `budget` for each.
// The visitor may cancel the order and with it its list. Returns where the budget has run out.
template <class Visitor>
PairCursor VisitToCancel(const OrderTable& orders, PairCursor cursor, std::uint64_t& budget,
                         const Visitor& visitor) {
  for (; !cursor.IsAtEnd() && budget != 0; --budget) {
    const OrderSlot slot = cursor.Take(orders);
    // The orders of a list have neighbouring ids.
    const std::uint32_t list = orders.attributes.ListOf(slot);
    PairCursor after_list = cursor;
    for (OrderSlot& next : after_list.next) {
      while (list != 0 && next != kNoOrder && orders.attributes.ListOf(next) == list) {
        next = orders[next].newer;
      }
    }
    visitor(slot);
    cursor = orders[slot].account == kNoAccount ? after_list : cursor;
  }
  return cursor;
}

class MassCancels {
 public:
  struct Result {
    std::uint64_t count = 0;  // of the orders cancelled now
    bool is_done = true;      // false: the account has a sweep, which cancels the rest
  };

  MassCancels(Matcher& matcher, EngineState& state, const Reporter& reporter)
      : matcher_(matcher), state_(state), reporter_(reporter) {}

  Result CancelAll(AccountSlot account, const CancelFilter& filter, EndReason reason);
  // Ends the account's orders that wait for funds. The account need not have a row.
  void CancelWaiting(std::uint64_t account_id, const CancelFilter& filter);
  // Cancels a marked order in response to no command.
  [[gnu::cold, gnu::noinline]] void CancelEarly(OrderSlot slot);

  // ---- for operators' actions ----

  // How many orders one entry may visit.
  [[nodiscard]] std::uint64_t Budget() const {
    return state_.Has(FairLimit::kCancels) ? state_.engine_limits().cancels_in_entry : UINT64_MAX;
  }
  // Like CancelAll, for several accounts that share one budget.
  Result CancelWithin(std::uint64_t& budget, AccountSlot account, const CancelFilter& filter,
                      EndReason reason);
  // Returns false if the budget has run out first.
  bool CancelMarkedOrders(SymbolSlot symbol, std::uint64_t& budget);
  // The orders that a disabled account may not keep in this symbol.
  [[nodiscard]] CancelFilter ForbiddenOrders(AccountSlot account, SymbolSlot symbol) const {
    const bool keeps_stops =
        state_.accounts[account].is_restricted && state_.symbols[symbol].is_contract;
    return {
        .symbol = symbol,
        .group = static_cast<std::uint8_t>(keeps_stops ? OrderGroup::kInBook : OrderGroup::kAll)};
  }
  // Since rules 9, cancels disabled accounts' orders in a market that reopens, because an account's
  // freeze skips migrating markets. Cost: a pass over all accounts for each 1,024 disabled ones.
  void CancelFrozenOrders(SymbolSlot symbol);

 private:
  // Returns false if the budget has run out first.
  bool CancelInPair(std::uint32_t pair, const CancelFilter& filter, EndReason reason,
                    std::uint64_t& budget);
  void Mark(std::uint32_t pair, const CancelFilter& filter);

  Matcher& matcher_;
  EngineState& state_;
  Reporter reporter_;
};

}  // namespace lockstep
