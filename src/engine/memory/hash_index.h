// Maps a key to the slot of a pool: open addressing with linear probing. Erase moves later entries
// back, so the table never fills with tombstones.
//
// Shape: 8-byte entries {hash, slot}; at least twice as many positions as entries. Slot 0 means
// empty. The low bits of the hash are the home position. Entries are in blocks of 64. If a position
// is taken, the entry goes to the same position of the next block: when two dense blocks (hash.h)
// collide, each entry needs one more step, not 64. The key itself is in the pool, so Find takes a
// predicate.
// Cost: nearly always one cache line.
//
// Growth: when the table is half full, a table of twice the size is placed behind it in the arena.
// Each insertion then moves a few positions, so that no single command pays for all of them. Memory
// is used only when it is needed, so a new engine does not wait while the system clears pages. In a
// prefaulted arena the table has its final size from the start.
#pragma once

#include <algorithm>
#include <bit>
#include <cstddef>
#include <cstdint>

#include "base/assert.h"
#include "engine/memory/arena.h"
#include "engine/memory/hash.h"

namespace lockstep {

class HashIndex {
 public:
  static std::size_t ArenaBytes(std::size_t max_slots) {
    return Arena::BytesFor<Entry>(2 * std::size_t{MaxCapacity(max_slots)});
  }

  HashIndex(Arena& arena, std::size_t max_slots)
      : area_(arena.Array<Entry>(2 * std::size_t{MaxCapacity(max_slots)})),
        max_capacity_(MaxCapacity(max_slots)),
        first_capacity_(arena.is_prefaulted() ? max_capacity_
                                              : std::min(kFirstCapacity, max_capacity_)) {
    Reset();
  }

  // Makes the index empty. Requires that the arena has been cleared.
  void Reset() {
    table_ = TableOf(first_capacity_);
    old_ = {};
    size_ = 0;
    grown_at_ = GrownAt();
  }

  // Returns the slot that has this hash and satisfies `is_key(slot)`, or 0.
  template <class IsKey>
  [[nodiscard]] std::uint32_t Find(std::uint32_t hash, IsKey&& is_key) const {
    return FindOrVacancy(hash, is_key).slot;
  }

  struct Found {
    std::uint32_t slot;     // 0: not found
    std::uint32_t vacancy;  // if not found: a position for InsertAt, valid until the index changes
  };
  template <class IsKey>
  [[nodiscard]] Found FindOrVacancy(std::uint32_t hash, IsKey&& is_key) const {
    Found found = FindIn(table_, hash, is_key);
    if (found.slot == 0 && old_.entries != nullptr) [[unlikely]] {
      found.slot = FindIn(old_, hash, is_key).slot;
    }
    return found;
  }
  // The fast path for an absent key: if its home position is empty, that position is the vacancy,
  // and no key needs to be compared.
  [[nodiscard]] bool IsHomeFree(std::uint32_t hash) const {
    return table_.entries[hash & table_.mask].slot == 0 && old_.entries == nullptr;
  }
  [[nodiscard]] std::uint32_t HomeOf(std::uint32_t hash) const { return hash & table_.mask; }

  void InsertAt(std::uint32_t vacancy, std::uint32_t hash, std::uint32_t slot) {
    table_.entries[vacancy] = {hash, slot};
    if (++size_ > grown_at_) [[unlikely]] {
      Grow();
    }
  }

  // Requires that the key is absent and that the index has fewer than max_slots entries.
  void Insert(std::uint32_t hash, std::uint32_t slot) {
    InsertAt(VacancyIn(table_, hash), hash, slot);
  }

  // Requires that (hash, slot) is in the index.
  void Erase(std::uint32_t hash, std::uint32_t slot) {
    --size_;
    if (!EraseFrom(table_, hash, slot)) {
      const bool erased = old_.entries != nullptr && EraseFrom(old_, hash, slot);
      LOCKSTEP_ASSERT(erased);
    }
  }

  // The slot at the hash's home position: probably, but not certainly, the right one. Only for
  // prefetching.
  [[nodiscard]] std::uint32_t Candidate(std::uint32_t hash) const {
    return table_.entries[hash & table_.mask].slot;
  }
  // While the index grows, an entry may still be in the old table; that phase is short.
  void Prefetch(std::uint32_t hash) const {
    __builtin_prefetch(&table_.entries[hash & table_.mask], 1);
  }

 private:
  struct Entry {
    std::uint32_t hash;
    std::uint32_t slot;
  };
  struct Table {
    Entry* entries = nullptr;
    std::uint32_t mask = 0;
  };
  static constexpr std::uint32_t kFirstCapacity = 1U << 17U;  // 1 MB: half a huge page
  // A table is replaced when it is half full, and its successor after the same number of insertions
  // again. Moving two positions per insertion would be just enough.
  static constexpr std::uint32_t kMovedAtATime = 16;

  static std::uint32_t MaxCapacity(std::size_t max_slots) {
    return static_cast<std::uint32_t>(
        std::max(std::bit_ceil(2 * max_slots), std::size_t{kDenseBlock}));
  }
  // Each table size has its own part of the area, so a new table starts zeroed.
  [[nodiscard]] Table TableOf(std::uint32_t capacity) const {
    return {.entries = area_ + capacity, .mask = capacity - 1};
  }

  template <class IsKey>
  static Found FindIn(const Table& table, std::uint32_t hash, IsKey&& is_key) {
    for (std::uint32_t at = hash & table.mask;; at = Next(table, at)) {
      const Entry entry = table.entries[at];
      if (entry.slot == 0 || (entry.hash == hash && is_key(entry.slot))) {
        return {entry.slot, at};
      }
    }
  }

  static std::uint32_t VacancyIn(const Table& table, std::uint32_t hash) {
    std::uint32_t at = hash & table.mask;
    while (table.entries[at].slot != 0) {
      at = Next(table, at);
    }
    return at;
  }

  static bool EraseFrom(const Table& table, std::uint32_t hash, std::uint32_t slot) {
    for (std::uint32_t at = hash & table.mask; table.entries[at].slot != 0; at = Next(table, at)) {
      if (table.entries[at].slot == slot) {
        CloseGap(table, at);
        return true;
      }
    }
    return false;
  }

  // Empties a position, and shifts back the entries that it had displaced.
  static void CloseGap(const Table& table, std::uint32_t hole) {
    Entry* const entries = table.entries;
    for (std::uint32_t at = Next(table, hole); entries[at].slot != 0; at = Next(table, at)) {
      const std::uint32_t distance_from_home = Distance(table, entries[at].hash & table.mask, at);
      const std::uint32_t distance_from_hole = Distance(table, hole, at);
      if (distance_from_home >= distance_from_hole) {
        entries[hole] = entries[at];
        hole = at;
      }
    }
    entries[hole] = {0, 0};
  }

  // How many entries the table may have before it grows.
  [[nodiscard]] std::uint32_t GrownAt() const {
    return table_.mask + 1 < max_capacity_ ? table_.mask / 2 : UINT32_MAX;
  }
  // Starts or continues moving the entries to a larger table.
  [[gnu::noinline]] void Grow() {
    if (old_.entries != nullptr) {
      MoveSome();
    } else {
      old_ = table_;
      moved_ = 0;
      table_ = TableOf(2 * (table_.mask + 1));
      grown_at_ = 0;
    }
  }
  // All positions before moved_ are empty and stay empty: only an entry from a later position is
  // moved into a gap.
  void MoveSome() {
    for (std::uint32_t i = 0; i < kMovedAtATime; ++i) {
      const Entry entry = old_.entries[moved_];
      if (entry.slot != 0) {
        CloseGap(old_, moved_);
        table_.entries[VacancyIn(table_, entry.hash)] = entry;
      } else if (moved_++ == old_.mask) {
        old_ = {};
        grown_at_ = GrownAt();
        return;
      }
    }
  }

  // The order in which positions are searched, as a circle: the same position of each block, then
  // the next position of each block.
  static std::uint32_t Next(const Table& table, std::uint32_t at) {
    const std::uint32_t next = at + kDenseBlock;
    return next <= table.mask ? next : (next + 1) % kDenseBlock;
  }
  // The number of steps from one position to another on that circle.
  static std::uint32_t Distance(const Table& table, std::uint32_t from, std::uint32_t to) {
    return (Order(table, to) - Order(table, from)) & table.mask;
  }
  static std::uint32_t Order(const Table& table, std::uint32_t at) {
    return at % kDenseBlock * ((table.mask + 1) / kDenseBlock) + at / kDenseBlock;
  }

  Entry* area_;
  std::uint32_t max_capacity_;
  std::uint32_t first_capacity_;
  Table table_;
  Table old_;                // the table from which entries are moved; null: there is none
  std::uint32_t moved_ = 0;  // the positions of old_ before this one are empty
  std::uint32_t size_ = 0;
  std::uint32_t grown_at_ = 0;  // an insertion that makes size_ larger calls Grow
};

}  // namespace lockstep
