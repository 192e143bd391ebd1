// Reads the next commands of a log entry, and prefetches the memory that they will need, because the
// tables are larger than any cache. Changes no state.
#pragma once

#include <cstddef>
#include <cstdint>
#include <span>

#include "engine/book/slots.h"
#include "engine/dedup/deduplicator.h"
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

  LookAhead(const EngineState& state, const Deduplicator& requests)
      : state_(state), requests_(requests) {}

  // Returns up to kDepth commands, or none at the end of the entry. They are valid until the next
  // call.
  std::span<const Upcoming> Next(EntryReader& entry);

 private:
  static constexpr std::size_t kDepth = 32;

  template <bool kHasSeries>
  std::span<const Upcoming> Prepare(EntryReader& entry);

  const EngineState& state_;
  const Deduplicator& requests_;
  Upcoming upcoming_[kDepth] = {};
};

}  // namespace lockstep
