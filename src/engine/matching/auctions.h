// Call auctions: §16 of docs/reference/matching.md.
//
// During the call phase, orders rest even if they cross. At its end the book uncrosses at a single
// price. Only the entries' timestamps decide when, so all replicas agree, also after a failover.
#pragma once

#include <cstdint>

#include "engine/book/slots.h"
#include "engine/book/symbol.h"
#include "engine/events/reporter.h"
#include "engine/state/engine_state.h"

namespace lockstep {

class Matcher;

class Auctions {
 public:
  Auctions(Matcher& matcher, EngineState& state, const Reporter& reporter);

  // Starts the call phase. Requires that the symbol's status is AUCTION.
  void BeginAuction(Symbol& symbol);
  // Interrupts continuous trading, because an order would trade outside the price range.
  [[gnu::cold, gnu::noinline]] void Interrupt(Symbol& symbol);
  // Ends the call phase now and uncrosses the book. Requires that the status is no longer AUCTION.
  void EndAuction(Symbol& symbol);

  // Since rules 9, an auction with too many trades for one entry makes them in the following
  // entries, while its symbol is CANCEL_ONLY. Requires pending work.
  void ContinueUncrossing();
  // Drops the postponed trades when the symbol's status changes. The next auction end makes them.
  void AbandonUncrossing(const Symbol& symbol);
  // Runs at the first entry of each second. `previous_second` is that of the previous entry.
  void OnSecond(std::uint32_t previous_second);

 private:
  // Publishes the indicative price, extends the call phase, or ends it.
  void Advance(Symbol& symbol);
  [[nodiscard]] Clearing FindClearing(const Symbol& symbol) const;
  void Uncross(Symbol& symbol, const Clearing& clearing);
  // Leaves the trades to later entries, and returns true, if too many orders and slices take part.
  bool Postpone(Symbol& symbol, const Clearing& clearing);
  void UncrossPart(Symbol& symbol, PendingUncross pending);
  // Returns whether no further trade is possible at the price.
  bool TradeAtPrice(Symbol& symbol, std::int64_t price_ticks, std::uint64_t max_trades);
  void TradePair(Symbol& symbol, OrderSlot taker_slot, OrderSlot maker, std::int64_t price_ticks);

  Matcher& matcher_;
  EngineState& state_;
  Reporter reporter_;
};

}  // namespace lockstep
