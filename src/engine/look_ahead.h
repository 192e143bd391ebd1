// Reads the next commands of a log entry, and prefetches the memory that they will need, because the
// tables are larger than any cache. Changes no state.
#pragma once

#include <cstddef>
#include <cstdint>
#include <span>

#include "engine/book/slots.h"
#include "engine/dedup/deduplicator.h"
#include "engine/perpetual/perpetual_markets.h"
#include "engine/state/engine_state.h"
#include "protocol/entry.h"

namespace lockstep {

class LookAhead {
 public:
  // A command that is about to be applied.
  struct Upcoming {
    std::span<const std::byte> command;
    Deduplicator::Hashes hashes;
    std::uint32_t order_place;  // where the id index has the order that the command names
    OrderSlot order;            // a guess at that order's slot
  };

  static constexpr std::size_t kDepth = 32;

  LookAhead(const EngineState& state, const Deduplicator& requests,
            const PerpetualMarkets& perpetuals)
      : state_(state), requests_(requests), perpetuals_(perpetuals) {}

  // Returns the next kDepth commands, or fewer at the end of the entry. They are valid until the
  // next call.
  std::span<const Upcoming> Next(EntryReader& entry);

 private:
  // The parties of a new order.
  struct Owner {
    std::uint64_t id;
    AccountSlot account;  // a guess
    SymbolSlot symbol;
  };

  template <bool kHasSeries>
  std::span<const Upcoming> Prepare(EntryReader& entry);
  // Prefetches what the new orders among these commands need of their accounts.
  [[gnu::noinline]] void PrefetchOwners(std::span<const Upcoming> next);

  const EngineState& state_;
  const Deduplicator& requests_;
  const PerpetualMarkets& perpetuals_;
  Upcoming upcoming_[kDepth] = {};
  Owner owners_[kDepth] = {};
};

}  // namespace lockstep
