// Maps order ids to slot numbers: open addressing with linear probing.
//
// Shape: an array of (id, slot) buckets whose size is a power of two, at most half full. Id 0,
// which no order has, marks an empty bucket. Erase shifts later entries back, so there are no
// tombstones.
// Cost: O(1), one or two cache lines. A full index doubles and rehashes all entries.
// Threads: one.
#pragma once

#include <cstddef>
#include <cstdint>
#include <vector>

namespace lockstep {

class OrderIndex {
 public:
  static constexpr std::uint32_t kNone = 0xffff'ffffU;

  OrderIndex() : buckets_(kInitialBuckets) {}

  // Returns kNone if there is no such order.
  [[nodiscard]] std::uint32_t Find(std::uint64_t order_id) const;

  // Requires order_id > 0 and that the id is not in the index.
  void Insert(std::uint64_t order_id, std::uint32_t slot);

  // Returns the order's slot, or kNone if there was no such order.
  std::uint32_t Erase(std::uint64_t order_id);

  [[nodiscard]] std::size_t size() const { return size_; }
  void Clear();

 private:
  static constexpr std::size_t kInitialBuckets = 1024;

  struct Bucket {
    std::uint64_t order_id = 0;
    std::uint32_t slot = kNone;
  };

  // Ids are consecutive. The multiplication spreads them, so that old ids do not form long runs.
  [[nodiscard]] std::size_t HomeBucket(std::uint64_t order_id) const {
    return static_cast<std::size_t>((order_id * 0x9E37'79B9'7F4A'7C15U) >> 32) &
           (buckets_.size() - 1);
  }
  void Grow();

  std::vector<Bucket> buckets_;
  std::size_t size_ = 0;
};

}  // namespace lockstep
