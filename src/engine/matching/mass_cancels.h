// Cancels many orders of one account. Since rules 9, a CancelAll visits a limited number of orders
// and marks the rest, which commands/cancel_sweeps.h cancels in later entries.
#pragma once

#include <cstdint>

#include "engine/book/slots.h"
#include "engine/events/reporter.h"
#include "engine/state/current_command.h"
#include "engine/state/engine_state.h"
#include "engine/state/order_table.h"
#include "engine/state/pending_work.h"

namespace lockstep {

class Matcher;

// Calls `visitor(slot)` for a pair's orders from `slot` on, and takes one from `budget` for each.
// The visitor may cancel the order and with it its list. Returns the first order that the budget
// did not reach, or kNoOrder.
template <class Visitor>
OrderSlot VisitToCancel(const OrderTable& orders, OrderSlot slot, std::uint64_t& budget,
                        const Visitor& visitor) {
  for (; slot != kNoOrder && budget != 0; --budget) {
    // The orders of a list have neighbouring ids.
    const std::uint32_t list = orders.attributes.ListOf(slot);
    OrderSlot after_list = orders[slot].newer;
    while (list != 0 && after_list != 0 && orders.attributes.ListOf(after_list) == list) {
      after_list = orders[after_list].newer;
    }
    visitor(slot);
    slot = orders[slot].account == kNoAccount ? after_list : orders[slot].newer;
  }
  return slot;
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
  // Cancels a marked order in response to no command.
  [[gnu::cold, gnu::noinline]] void CancelEarly(OrderSlot slot);

  // ---- for an operator's action after which no order may remain; their work has no limit ----

  void CancelAtOnce(AccountSlot account, SymbolSlot symbol, EndReason reason);
  void CancelMarkedOrders(SymbolSlot symbol);
  // Since rules 9, cancels the orders of disabled accounts in a market that reopens, because a
  // freeze skips closed markets. Cost: a pass over all accounts for each 1,024 such accounts.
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
