// Takes validated orders through their life: placement, matching, resting, change and end. §§5 and
// 6 of docs/reference/matching.md describe the rules. No method here can fail.
//
// Its helpers StopOrders, ContingentOrders, Auctions and MassCancels call back into the Matcher.
#pragma once

#include <cstdint>
#include <string_view>

#include "engine/book/slots.h"
#include "engine/book/symbol.h"
#include "engine/events/event_writer.h"
#include "engine/events/reporter.h"
#include "engine/matching/auctions.h"
#include "engine/matching/contingent_orders.h"
#include "engine/matching/mass_cancels.h"
#include "engine/matching/perpetual_hooks.h"
#include "engine/matching/stop_orders.h"
#include "engine/matching/taker.h"
#include "engine/state/current_command.h"
#include "engine/state/engine_state.h"
#include "engine/state/new_order.h"
#include "protocol/contracts.h"

namespace lockstep {

class Matcher {
 public:
  // The arguments must outlive the Matcher.
  Matcher(EngineState& state, CurrentCommand& current, EventWriter& events);
  Matcher(const Matcher&) = delete;
  Matcher& operator=(const Matcher&) = delete;

  // Must be set before any order on a perpetual contract arrives.
  void set_perpetuals(PerpetualHooks* perpetuals) { perpetuals_ = perpetuals; }
  [[nodiscard]] PerpetualHooks& perpetuals() const { return *perpetuals_; }
  [[nodiscard]] StopOrders& stops() { return stops_; }
  [[nodiscard]] const StopOrders& stops() const { return stops_; }
  [[nodiscard]] ContingentOrders& lists() { return lists_; }
  [[nodiscard]] Auctions& auctions() { return auctions_; }
  [[nodiscard]] MassCancels& mass_cancels() { return mass_cancels_; }

  // ---- new orders (matcher.cc); these set the current command's outcome ----

  // Locks the funds of a plain spot order, reports NEW, matches the order, and rests or ends it.
  void Place(Symbol& symbol, OrderParties& parties, const OrderRequest& request);
  // Like Place, for a spot order with attributes. A stop waits for its trigger.
  void PlaceExtended(OrderParties& parties, const OrderRequest& request);
  // Reports NEW for an extended order that is outside the book and holds its lock, and lets it
  // trade. The caller passes the result to StopOrders.
  Taker Activate(Symbol& symbol, OrderSlot slot);
  // Like Activate, for an attached taker.
  Taker Submit(Symbol& symbol, OrderSlot slot);

  // ---- changes and cancels (order_changes.cc) ----

  // Moves a resting order to the back of a price level without matching it.
  void Requeue(Symbol& symbol, OrderSlot slot, const Replacement& replacement);
  // Takes a resting order out of the book and matches it with its new values. The caller passes the
  // result to StopOrders.
  Taker Resubmit(Symbol& symbol, OrderSlot slot, const Replacement& replacement);
  // Reduces an order and its OCO partner, keeping priority. An empty `client_id` keeps the id.
  void Amend(OrderSlot slot, std::int64_t reduction, std::string_view client_id);
  // Cancels an open order and the rest of its list, and sets the current command's outcome.
  void Cancel(OrderSlot slot, EndReason reason, std::string_view request_client_id = {});
  // Ends one booked order and unlocks `locked`. Leaves the rest of its list alone.
  void End(OrderSlot slot, std::int64_t locked, const OrderReport& report);

  // ---- for the helpers ----

  void Fill(Taker& taker, OrderSlot maker_slot, std::int64_t lots, std::int64_t price);
  void EndTaker(const Taker& taker, OrderStatus status);
  // `old_lots`: the leaves that the book showed before.
  void ReportAmended(OrderSlot slot, std::int64_t old_lots, std::int64_t reduction,
                     std::string_view client_id);

 private:
  struct PreventedMatch {
    std::uint64_t id = 0;
    std::int64_t maker_lots = 0;    // the lots that the maker loses
    std::uint32_t trade_group = 0;  // 0: both orders belong to one account
    Settlement transfer{};          // 0 lots: no assets change hands
  };

  [[gnu::noinline, gnu::flatten]] void Match(Taker& taker);
  // After the loop: ends the taker, rests it, or expires its remainder.
  void FinishTaker(const Taker& taker);
  void Rest(Symbol& symbol, OrderSlot slot);  // requires an attached taker
  void ExpireTaker(const Taker& taker, EndReason reason);
  void UnlockTaker(const Taker& taker, std::int64_t old_lots, std::int64_t new_lots);
  // Erases an attached taker that has ended. This may end or release the rest of its list.
  void Forget(OrderSlot slot);
  [[gnu::noinline, gnu::flatten]] void ForgetExtended(OrderSlot slot);
  [[gnu::noinline, gnu::flatten]] void CancelExtended(OrderSlot slot, const OrderReport& report);
  [[gnu::cold, gnu::noinline]] void ExpireBankruptMaker(OrderSlot slot);
  [[gnu::cold, gnu::noinline]] void Replenish(Symbol& symbol, OrderSlot slot);

  // ---- self_trade_prevention.cc ----

  // Returns true if the taker has ended.
  [[gnu::noinline]] bool PreventSelfTrade(Taker& taker, OrderSlot maker_slot);
  void PreventMaker(const Taker& taker, OrderSlot maker_slot, const PreventedMatch& match);

  EngineState& state_;
  CurrentCommand& current_;
  Reporter reporter_;
  PerpetualHooks* perpetuals_ = nullptr;
  StopOrders stops_;
  ContingentOrders lists_;
  Auctions auctions_;
  MassCancels mass_cancels_;
};

}  // namespace lockstep
