#include "engine/perpetual/risk/price_heaps.h"

#include <algorithm>

#include "base/assert.h"

namespace lockstep {

// Each heap may have one block that is not full.
std::size_t PriceHeaps::ArenaBytes(std::size_t max_items, std::size_t max_heaps) {
  const std::size_t blocks = BlocksOf(max_items) + max_heaps;
  return Arena::BytesFor<Entry>(blocks * kBlock) + Arena::BytesFor<std::uint32_t>(max_items) +
         Arena::BytesFor<std::uint32_t>(max_heaps) +
         Arena::BytesFor<std::uint32_t>(max_heaps * BlocksOf(max_items)) +
         Arena::BytesFor<std::uint32_t>(blocks);
}

PriceHeaps::PriceHeaps(Arena& arena, std::size_t max_items, std::size_t max_heaps)
    : entries_(arena.Array<Entry>((BlocksOf(max_items) + max_heaps) * kBlock)),
      indexes_(arena.Array<std::uint32_t>(max_items)),
      sizes_(arena.Array<std::uint32_t>(max_heaps)),
      blocks_(arena.Array<std::uint32_t>(max_heaps * BlocksOf(max_items))),
      free_(arena.Array<std::uint32_t>(BlocksOf(max_items) + max_heaps)),
      stride_(BlocksOf(max_items)),
      max_blocks_(BlocksOf(max_items) + max_heaps) {}

void PriceHeaps::Reset() {
  free_count_ = 0;
  fresh_ = 0;
}

void PriceHeaps::Set(std::uint32_t heap, std::uint32_t item, std::int64_t key, std::uint64_t tie) {
  const Entry entry{.key = key, .tie = tie, .item = item, .reserved = 0};
  if (indexes_[item] != 0) {
    const std::uint32_t index = indexes_[item] - 1;
    const Entry& old = At(heap, index);
    if (old.key != key || old.tie != tie) {
      Sift(heap, index, entry);
    }
    return;
  }
  const std::uint32_t index = sizes_[heap]++;
  if (index % kBlock == 0) {
    LOCKSTEP_ASSERT(free_count_ != 0 || fresh_ < max_blocks_);
    blocks_[heap * stride_ + (index >> kBlockBits)] =
        free_count_ != 0 ? free_[--free_count_] : fresh_++;
  }
  Sift(heap, index, entry);
}

void PriceHeaps::Remove(std::uint32_t heap, std::uint32_t item) {
  if (indexes_[item] == 0) {
    return;
  }
  const std::uint32_t index = indexes_[item] - 1;
  indexes_[item] = 0;
  const std::uint32_t last = --sizes_[heap];
  if (index != last) {
    const Entry moved = At(heap, last);
    Sift(heap, index, moved);
  }
  if (last % kBlock == 0) {
    free_[free_count_++] = blocks_[heap * stride_ + (last >> kBlockBits)];
  }
}

void PriceHeaps::Sift(std::uint32_t heap, std::uint32_t index, const Entry& entry) {
  while (index > 0 && IsBefore(entry, At(heap, (index - 1) / 2))) {
    Put(heap, index, At(heap, (index - 1) / 2));
    index = (index - 1) / 2;
  }
  const std::uint32_t size = sizes_[heap];
  for (std::uint32_t child = 2 * index + 1; child < size; child = 2 * index + 1) {
    if (child + 1 < size && IsBefore(At(heap, child + 1), At(heap, child))) {
      ++child;
    }
    if (!IsBefore(At(heap, child), entry)) {
      break;
    }
    Put(heap, index, At(heap, child));
    index = child;
  }
  Put(heap, index, entry);
}

void PriceHeaps::Walk::Add(std::uint32_t index) {
  if (index < heaps_.Size(heap_)) {
    candidates_[count_++] = index;
    std::push_heap(candidates_.begin(), candidates_.begin() + count_,
                   [this](std::uint32_t a, std::uint32_t b) {
                     return IsBefore(heaps_.At(heap_, b), heaps_.At(heap_, a));
                   });
  }
}

const PriceHeaps::Entry* PriceHeaps::Walk::Next() {
  if (visited_ == 0) {
    Add(0);
  }
  if (count_ == 0 || visited_ == kMaxItems) {
    return nullptr;
  }
  ++visited_;
  std::pop_heap(candidates_.begin(), candidates_.begin() + count_,
                [this](std::uint32_t a, std::uint32_t b) {
                  return IsBefore(heaps_.At(heap_, b), heaps_.At(heap_, a));
                });
  const std::uint32_t index = candidates_[--count_];
  Add(2 * index + 1);
  Add(2 * index + 2);
  return &heaps_.At(heap_, index);
}

}  // namespace lockstep
