// Callbacks for market changes, made while the router updates its books. The JSON streams use them,
// so that the router need not know the streams.
//
// Threads: the router thread.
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

  // A Trade event with its message header, already applied to the book. Also called for entries
  // that turn out to be replayed.
  virtual void OnTrade(std::span<const std::byte> message) = 0;

  // An AuctionReport event with its message header.
  virtual void OnAuction(std::span<const std::byte> /*message*/) {}

  // A perpetual contract's MarkPrice, the ExecutionReport of a forced order, or a HoldingUpdate
  // with kEventForced.
  virtual void OnContractEvent(std::span<const std::byte> /*message*/) {}

  // Whether to call OnEntry. The router checks once for each entry that changed the symbol.
  [[nodiscard]] virtual bool WantsEntries() const = 0;

  // An entry that changed the symbol is complete. `changes` holds the current state of the affected
  // levels, bids first, best price first, and is valid only during the call.
  virtual void OnEntry(const FeedStamp& stamp, std::span<const DepthFold::Change> changes) = 0;

  // Called instead of OnEntry for a replayed entry, which must not be published.
  virtual void OnDiscard() = 0;

  // The entry has frozen the symbol for a migration. Called after OnEntry or OnDiscard.
  virtual void OnFreeze() {}
};

class MarketObserver {
 public:
  virtual ~MarketObserver() = default;

  // The router starts a duty cycle. Requests made before now may be served once the events now on
  // the ring have been processed.
  virtual void BeginDutyCycle() = 0;

  // An AssetDefinition, SymbolDefinition or ContractDefinition with its message header. Also called
  // for images.
  virtual void OnDefinition(std::span<const std::byte> message) = 0;

  // A new symbol, after its OnDefinition. `book` and the result live as long as the router.
  virtual SymbolObserver& OnSymbol(SymbolId symbol, const SymbolBook& book) = 0;

  // Called after OnEntry or OnDiscard has run for all symbols of an entry.
  virtual void OnEntryEnd(bool replaying) = 0;

  // Called between entries, once all events that were on the ring at BeginDutyCycle have been
  // processed. Returns the work count; 0 lets the router sleep.
  virtual std::size_t Work() = 0;

  // Whether any subscriber is waiting for updates. If not, the router may poll the ring lazily.
  [[nodiscard]] virtual bool HasSubscribers() const = 0;

  // The router checks this before it sleeps, and sleeps for at most MaxSleepNs.
  [[nodiscard]] virtual bool RequestsWaiting() const = 0;
  [[nodiscard]] virtual std::int64_t MaxSleepNs() const = 0;
};

}  // namespace lockstep
