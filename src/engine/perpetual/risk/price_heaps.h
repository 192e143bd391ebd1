// Many heaps, for each of which the item with the lowest key is known at once; at one key, the item
// with the lowest `tie` comes first.
//
// Shape: binary heaps in blocks of a common pool, so that a heap needs memory only for its items. A
// second array has the place of each item. An item is in one heap at most. The layout of a heap
// depends on its history, the order in which items come out does not.
// Cost: O(log n) to add, move or remove an item; nearly always a few steps, since most items are at
// the bottom.
#pragma once

#include <array>
#include <cstddef>
#include <cstdint>

#include "engine/memory/arena.h"

namespace lockstep {

class PriceHeaps {
 public:
  struct Entry {
    std::int64_t key;
    std::uint64_t tie;
    std::uint32_t item;
    std::uint32_t reserved;
  };

  // Items are numbered from 0 to max_items - 1, heaps from 0 to max_heaps - 1.
  static std::size_t ArenaBytes(std::size_t max_items, std::size_t max_heaps);
  PriceHeaps(Arena& arena, std::size_t max_items, std::size_t max_heaps);

  // Adds the item, or gives it another key.
  void Set(std::uint32_t heap, std::uint32_t item, std::int64_t key, std::uint64_t tie);
  // Does nothing if the item is in no heap.
  void Remove(std::uint32_t heap, std::uint32_t item);

  // The first one; null: the heap is empty. Valid until the heap changes.
  [[nodiscard]] const Entry* Top(std::uint32_t heap) const {
    return sizes_[heap] == 0 ? nullptr : &At(heap, 0);
  }
  // Null: the item is in no heap.
  [[nodiscard]] const Entry* Find(std::uint32_t heap, std::uint32_t item) const {
    return places_[item] == 0 ? nullptr : &At(heap, places_[item] - 1);
  }
  [[nodiscard]] std::uint32_t Size(std::uint32_t heap) const { return sizes_[heap]; }

  // Visits the first items of a heap in order. The heap must not change meanwhile.
  // Cost: O(log n) for the n-th item.
  class Walk {
   public:
    static constexpr std::uint32_t kMaxItems = 1024;

    Walk(const PriceHeaps& heaps, std::uint32_t heap) : heaps_(heaps), heap_(heap) {}
    // Null: there are no more, or kMaxItems have been visited.
    const Entry* Next();

   private:
    void Add(std::uint32_t index);

    const PriceHeaps& heaps_;
    std::uint32_t heap_;
    std::uint32_t visited_ = 0;
    std::uint32_t count_ = 0;
    // The items that may be next, as a heap: those whose parents have been visited.
    std::array<std::uint32_t, kMaxItems + 2> candidates_;
  };

  // Makes all heaps empty. Requires that the arena has been cleared.
  void Reset();

 private:
  static constexpr std::uint32_t kBlockBits = 8;
  static constexpr std::uint32_t kBlock = 1U << kBlockBits;

  static std::size_t BlocksOf(std::size_t max_items) { return max_items / kBlock + 1; }
  [[nodiscard]] Entry& At(std::uint32_t heap, std::uint32_t index) const {
    const std::uint32_t block = blocks_[heap * stride_ + (index >> kBlockBits)];
    return entries_[std::size_t{block} * kBlock + index % kBlock];
  }
  static bool IsBefore(const Entry& a, const Entry& b) {
    return a.key != b.key ? a.key < b.key : a.tie < b.tie;
  }
  void Put(std::uint32_t heap, std::uint32_t index, const Entry& entry) {
    At(heap, index) = entry;
    places_[entry.item] = index + 1;
  }
  // Finds the place of an entry, beginning at a free one.
  void Sift(std::uint32_t heap, std::uint32_t index, const Entry& entry);

  Entry* entries_;
  std::uint32_t* places_;  // by item: its index in the heap, plus 1; 0: in none
  std::uint32_t* sizes_;   // by heap
  std::uint32_t* blocks_;  // by heap, and by block of it
  std::uint32_t* free_;    // blocks, as a stack
  std::size_t stride_;     // the most blocks of one heap
  std::size_t max_blocks_;
  std::size_t free_count_ = 0;
  std::uint32_t fresh_ = 0;  // the blocks from this one on have never been used
};

}  // namespace lockstep
