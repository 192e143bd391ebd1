// Notifies other parts of changes in the market while the router updates its books. The JSON
// streams use this; the router does not know them.
//
// Threads: the router's.
#pragma once

#include <cstddef>
#include <cstdint>
#include <span>

#include "base/strong_id.h"
#include "market_data/depth_fold.h"
#include "market_data/feed_messages.h"
#include "market_data/symbol_book.h"

namespace lockstep {

// Observes one symbol.
class SymbolObserver {
 public:
  virtual ~SymbolObserver() = default;

  // A Trade event with its message header; the book contains it already. Also called for entries
  // that turn out to be replayed.
  virtual void OnTrade(std::span<const std::byte> message) = 0;

  // An AuctionReport event with its message header.
  virtual void OnAuction(std::span<const std::byte> /*message*/) {}

  // Of a perpetual contract: a MarkPrice, the ExecutionReport of a forced order, or a HoldingUpdate
  // with kEventForced.
  virtual void OnContractEvent(std::span<const std::byte> /*message*/) {}

  // Whether OnEntry should be called. Asked once for each entry that moved the symbol.
  [[nodiscard]] virtual bool WantsEntries() const = 0;

  // An entry that moved the symbol is complete. `changes`: the present state of the levels that it
  // changed, bids first, best price first; valid only during the call.
  virtual void OnEntry(const FeedStamp& stamp, std::span<const DepthFold::Change> changes) = 0;

  // Called instead of OnEntry for a replayed entry: it must not be published.
  virtual void OnDiscard() = 0;

  // The entry has frozen the symbol for a migration. Called after OnEntry or OnDiscard.
  virtual void OnFreeze() {}
};

class MarketObserver {
 public:
  virtual ~MarketObserver() = default;

  // A duty cycle of the router begins. Requests made before now may be answered once the events
  // that are now on the ring have been processed.
  virtual void BeginTurn() = 0;

  // AssetDefinition, SymbolDefinition or ContractDefinition with its message header, also from images.
  virtual void OnDefinition(std::span<const std::byte> message) = 0;

  // A new symbol, after its OnDefinition. `book` and the returned observer live as long as the
  // router.
  virtual SymbolObserver& OnSymbol(SymbolId symbol, const SymbolBook& book) = 0;

  // Called after OnEntry or OnDiscard of all symbols of an entry.
  virtual void OnEntryEnd(bool replaying) = 0;

  // Called between entries, when all events that were on the ring at BeginTurn have been processed.
  // Returns how much was done; 0: the router may sleep.
  virtual std::size_t Work() = 0;

  // Whether anybody receives the result of an entry when it ends. If not, the router may read the
  // ring later.
  [[nodiscard]] virtual bool IsHeard() const = 0;

  // Asked before the router sleeps. It sleeps at most LongestSleepNs.
  [[nodiscard]] virtual bool RequestsWaiting() const = 0;
  [[nodiscard]] virtual std::int64_t LongestSleepNs() const = 0;
};

}  // namespace lockstep
