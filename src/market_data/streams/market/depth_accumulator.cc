#include "market_data/streams/market/depth_accumulator.h"

#include <algorithm>

namespace lockstep {

void DepthAccumulator::Restart(std::uint64_t update_id) {
  touched_.clear();
  deduplicate_at_ = kMinDeduplicateSize;
  last_update_id_ = update_id;
}

void DepthAccumulator::Add(std::span<const DepthFold::Change> changes) {
  for (const DepthFold::Change& change : changes) {
    touched_.push_back(DepthFold::Touched::At(change.side, change.price_ticks));
  }
  if (touched_.size() >= deduplicate_at_) {
    DepthFold::SortAndDeduplicate(touched_);
    deduplicate_at_ = std::max(kMinDeduplicateSize, 2 * touched_.size());
  }
}

std::uint64_t DepthAccumulator::Take(const DepthFold& depth, std::uint64_t update_id,
                                     std::vector<DepthFold::Change>& changes) {
  depth.ReadLevels(touched_, changes);
  const std::uint64_t first_update_id = last_update_id_ + 1;
  Restart(update_id);
  return first_update_id;
}

}  // namespace lockstep
