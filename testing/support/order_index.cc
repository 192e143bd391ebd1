#include "testing/support/order_index.h"

#include <utility>

namespace lockstep {

std::uint32_t OrderIndex::Find(std::uint64_t order_id) const {
  const std::size_t mask = buckets_.size() - 1;
  for (std::size_t at = HomeBucket(order_id);; at = (at + 1) & mask) {
    const Bucket& bucket = buckets_[at];
    if (bucket.order_id == order_id || bucket.order_id == 0) {
      return bucket.slot;
    }
  }
}

void OrderIndex::Insert(std::uint64_t order_id, std::uint32_t slot) {
  if (2 * (size_ + 1) > buckets_.size()) {
    Grow();
  }
  const std::size_t mask = buckets_.size() - 1;
  std::size_t at = HomeBucket(order_id);
  while (buckets_[at].order_id != 0) {
    at = (at + 1) & mask;
  }
  buckets_[at] = {.order_id = order_id, .slot = slot};
  ++size_;
}

std::uint32_t OrderIndex::Erase(std::uint64_t order_id) {
  const std::size_t mask = buckets_.size() - 1;
  std::size_t hole = HomeBucket(order_id);
  while (buckets_[hole].order_id != order_id) {
    if (buckets_[hole].order_id == 0) {
      return kNone;
    }
    hole = (hole + 1) & mask;
  }
  const std::uint32_t slot = buckets_[hole].slot;
  for (std::size_t at = (hole + 1) & mask; buckets_[at].order_id != 0; at = (at + 1) & mask) {
    // An entry may move into the hole unless its home bucket is in (hole, at].
    const std::size_t home = HomeBucket(buckets_[at].order_id);
    if (((at - home) & mask) >= ((at - hole) & mask)) {
      buckets_[hole] = buckets_[at];
      hole = at;
    }
  }
  buckets_[hole] = {};
  --size_;
  return slot;
}

void OrderIndex::Clear() {
  buckets_.assign(kInitialBuckets, {});
  size_ = 0;
}

void OrderIndex::Grow() {
  std::vector<Bucket> old(buckets_.size() * 2);
  std::swap(old, buckets_);
  const std::size_t mask = buckets_.size() - 1;
  for (const Bucket& bucket : old) {
    if (bucket.order_id != 0) {
      std::size_t at = HomeBucket(bucket.order_id);
      while (buckets_[at].order_id != 0) {
        at = (at + 1) & mask;
      }
      buckets_[at] = bucket;
    }
  }
}

}  // namespace lockstep
