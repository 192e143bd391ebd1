// Triggers stop orders, trailing stops included, and activates them: §13 of
// docs/reference/matching.md.
//
// A triggered order joins its symbol's `triggered` queue, as does a leg that its list has released.
// One log entry activates only a limited number of queued orders; the next entry continues.
#pragma once

#include <algorithm>
#include <cstdint>

#include "engine/book/slots.h"
#include "engine/book/symbol.h"
#include "engine/book/trigger_index.h"
#include "engine/events/reporter.h"
#include "engine/matching/taker.h"
#include "engine/state/engine_state.h"

namespace lockstep {

class Matcher;

// The last price or the mark price. The mark may lie between two ticks.
struct WatchedPrice {
  bool is_mark;
  std::int64_t floor_ticks;    // for the orders that a rising price triggers
  std::int64_t ceiling_ticks;  // for the orders that a falling price triggers

  // The price that the trailing stops of one side follow.
  [[nodiscard]] std::int64_t FollowedBy(std::uint8_t side) const {
    return std::max<std::int64_t>(1, side == kBuy ? floor_ticks : ceiling_ticks);
  }
};

class StopOrders {
 public:
  StopOrders(Matcher& matcher, EngineState& state, const Reporter& reporter);

  // Sets how many queued orders may still be activated in this entry.
  void set_budget(std::uint32_t activations) {
    budget_ = activations;
    reports_ = 0;
  }

  // After a command's taker has finished: triggers the stops that its trades have crossed, and
  // activates the queued orders.
  void AfterTaker(const Taker& taker) {
    if (state_.orders.attributes.totals().extended != 0 && taker.last_fill_price_ticks != 0)
        [[unlikely]] {
      TriggerAndRun(taker);
    }
  }
  // Only queues the stops that the taker's trades have crossed.
  void TriggerByTrades(const Taker& taker);
  // Only queues the stops that a trade at this price triggers.
  void TriggerAt(Symbol& symbol, std::int64_t price_ticks);
  // Only queues the stops that the mark price triggers.
  void TriggerByMark(Symbol& symbol, const WatchedPrice& mark) { TrailAndTrigger(symbol, mark); }

  // Activates queued orders, as far as the budget and the symbol's status allow.
  void RunTriggered(Symbol& symbol);
  void RunAllTriggered();
  // Whether any queued order could be activated now.
  [[nodiscard]] bool HasTriggered() const;

  // Gives an order without a limit the protection price for `trigger`.
  void SetProtectionPrice(const Symbol& symbol, OrderSlot slot, std::int64_t trigger);

 private:
  [[gnu::noinline]] void TriggerAndRun(const Taker& taker);
  // Queues the stops of one tree that this price triggers. None of them may be trailing stops.
  void TriggerIn(Symbol& symbol, const TriggerTree& tree, std::int64_t price_ticks);
  // Moves the trailing stops that watch this price, and queues all stops that it triggers.
  void TrailAndTrigger(Symbol& symbol, const WatchedPrice& price);
  // Activates the first queued order of a spot symbol.
  void Activate(Symbol& symbol, OrderSlot slot);
  // Makes a released stop wait for its trigger.
  void Arm(Symbol& symbol, OrderSlot slot);
  void SetPegPrice(const Symbol& symbol, OrderSlot slot);
  // Changes the price of an order outside the book, and its lock.
  void SetPrice(const Symbol& symbol, OrderSlot slot, std::int64_t price_ticks);

  Matcher& matcher_;
  EngineState& state_;
  Reporter reporter_;
  std::uint32_t budget_ = 0;
  std::uint64_t reports_ = 0;  // that the activations of this entry have caused
};

}  // namespace lockstep
