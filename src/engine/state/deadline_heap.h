// Deadlines of accounts or orders, each under a slot number that the user of the heap chooses.
//
// Shape: a binary heap ordered by time, then by id, then by symbol id, with an index by slot.
// Cost: O(log n) for a change, and O(1) for the next deadline.
#pragma once

#include <cstddef>
#include <cstdint>
#include <tuple>

#include "engine/memory/arena.h"

namespace lockstep {

class DeadlineHeap {
 public:
  struct Deadline {
    std::int64_t ends_ns;     // 0: no deadline
    std::uint64_t id;         // of the account or the order
    std::uint32_t symbol_id;  // 0: all symbols
    std::uint32_t slot;

    bool operator<(const Deadline& other) const {
      return std::tie(ends_ns, id, symbol_id) < std::tie(other.ends_ns, other.id, other.symbol_id);
    }
  };

  // Slots run from 1 to `slots`.
  static std::size_t ArenaBytes(std::size_t slots);
  DeadlineHeap(Arena& arena, std::size_t slots);
  // Empties the heap. Requires that the arena has been cleared.
  void Reset();

  // Replaces the slot's deadline. An `ends_ns` of 0 removes it.
  void Set(const Deadline& deadline);
  void Remove(std::uint32_t slot) { Set({.ends_ns = 0, .id = 0, .symbol_id = 0, .slot = slot}); }

  // The earliest deadline. Requires count() > 0.
  [[nodiscard]] const Deadline& First() const { return heap_[1]; }
  // Returns INT64_MAX if there is no deadline.
  [[nodiscard]] std::int64_t NextDeadlineNs() const { return next_ns_; }
  [[nodiscard]] std::uint32_t count() const { return count_; }

  [[nodiscard]] std::uint64_t digest() const { return digest_; }
  [[nodiscard]] std::uint64_t FullDigest() const;

  // Returns 0 if the slot has no deadline.
  [[nodiscard]] std::int64_t EndsNs(std::uint32_t slot) const {
    return places_[slot] == 0 ? 0 : heap_[places_[slot]].ends_ns;
  }
  // Returns 0 if the slot has no deadline.
  [[nodiscard]] std::uint32_t SymbolIdOf(std::uint32_t slot) const {
    return places_[slot] == 0 ? 0 : heap_[places_[slot]].symbol_id;
  }

 private:
  static std::uint64_t DigestOf(const Deadline& deadline);
  // Sift a deadline up or down from a vacant heap position.
  void Rise(std::uint32_t place, const Deadline& deadline);
  void Sink(std::uint32_t place, const Deadline& deadline);
  void Put(std::uint32_t place, const Deadline& deadline);

  Deadline* heap_;         // indexed from 1
  std::uint32_t* places_;  // each slot's heap position; 0: none
  std::uint32_t count_ = 0;
  std::int64_t next_ns_ = INT64_MAX;
  std::uint64_t digest_ = 0;
};

}  // namespace lockstep
