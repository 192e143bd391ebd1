// Order lists (OCO, OTO and OTOCO): what happens to a list when one of its orders trades or ends.
// §14 of docs/reference/matching.md describes the rules, and state/order_locks.h the lists' locks.
//
// `list` is always a slot in the ListTable.
#pragma once

#include <cstdint>
#include <string_view>

#include "engine/book/slots.h"
#include "engine/book/symbol.h"
#include "engine/events/event_writer.h"
#include "engine/events/reporter.h"
#include "engine/matching/taker.h"
#include "engine/state/current_command.h"
#include "engine/state/engine_state.h"
#include "engine/state/list_table.h"
#include "engine/state/new_order.h"

namespace lockstep {

class Matcher;

class ContingentOrders {
 public:
  ContingentOrders(Matcher& matcher, EngineState& state, CurrentCommand& current,
                   const Reporter& reporter);

  // Creates and starts a validated list. Sets the current command's outcome.
  void Place(OrderParties& parties, const OrderListRequest& request);
  // Ends the list's remaining orders with this report, and removes the list.
  void End(std::uint32_t list, const OrderReport& report);

  // ---- for the other classes of this folder ----

  // Runs when an order triggers or is about to trade. If the order is half of an OCO pair, it takes
  // over the lock and its partner expires.
  void ResolveOco(OrderSlot slot);
  // These two run before and after the reports of a spot fill that involves an extended order.
  [[gnu::cold, gnu::noinline]] void AfterSettlement(const Taker& taker, OrderSlot maker,
                                                    const Settlement& s);
  [[gnu::cold, gnu::noinline]] void AfterFill(OrderSlot maker);
  // Erases an order that has ended in matching. A filled working order releases its legs; in every
  // other case the list ends.
  [[gnu::noinline]] void EraseAndResolve(OrderSlot slot);

  // An OCO maker has lost lots to self-trade prevention, so its partner loses as many.
  void PreventPartner(OrderSlot maker, std::int64_t lots);
  void ReportPreventedPartner(const Taker& taker, OrderSlot maker, std::int64_t lots);
  // Reduces all legs of the order's list. `client_id` applies to the order alone.
  void AmendLegs(OrderSlot slot, std::int64_t reduction, std::string_view client_id);

  // Locks what the more expensive order of an OCO pair needs.
  void LockForPair(std::uint32_t list);
  // If the order is a working order, locks what its legs will need beyond its proceeds.
  [[gnu::noinline]] void LockLegReserve(OrderSlot slot);
  // Returns the list's lock to its owner.
  void Unlock(std::uint32_t list);

 private:
  std::uint32_t Create(OrderParties& parties, const OrderListRequest& request);
  // The largest lock that one of the open legs needs.
  [[nodiscard]] Int128 LegsNeed(const OrderList& list) const;
  // The most that the list locks while its working order is open.
  [[nodiscard]] Int128 PendingLegsNeed(const OrderList& list) const;
  // Changes the list's lock to `amount`, in the ledger too.
  void SetLock(std::uint32_t list, std::int64_t amount, bool is_shared);
  void TakeOverLock(OrderSlot slot);
  void ExpirePartner(OrderSlot slot);
  // Locks what a working order has received, for the legs that will spend it.
  void ReserveForLegs(OrderSlot slot, std::int64_t received);
  void ReleaseLegs(std::uint32_t list);
  // Sizes the legs to what the working order has bought. Returns false if too little to sell.
  bool SizeLegs(const Symbol& symbol, const OrderList& list);

  Matcher& matcher_;
  EngineState& state_;
  CurrentCommand& current_;
  Reporter reporter_;
};

}  // namespace lockstep
