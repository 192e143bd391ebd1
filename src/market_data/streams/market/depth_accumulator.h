// Tracks which levels have changed since a stream's last message, and from which update id.
//
// It stores only prices. Take reads the quantities from the book, because the message carries the
// book's current update id.
// Memory: O(changed levels).
// Threads: one.
#pragma once

#include <cstddef>
#include <cstdint>
#include <span>
#include <vector>

#include "market_data/depth_fold.h"

namespace lockstep {

class DepthAccumulator {
 public:
  // Discards all changes up to `update_id`.
  void Restart(std::uint64_t update_id);

  void Add(std::span<const DepthFold::Change> changes);
  [[nodiscard]] bool empty() const { return touched_.empty(); }
  [[nodiscard]] std::uint64_t last_update_id() const { return last_update_id_; }

  // Fills `changes` with the current state of each changed level in `depth`, bids first, best price
  // first, then restarts at `update_id`, the book's current id. Returns the first update id that
  // the changes cover: the one after the last Restart or Take.
  std::uint64_t Take(const DepthFold& depth, std::uint64_t update_id,
                     std::vector<DepthFold::Change>& changes);

 private:
  std::vector<DepthFold::Touched> touched_;
  std::size_t deduplicate_at_ = kMinDeduplicateSize;  // duplicates are removed at this size
  std::uint64_t last_update_id_ = 0;

  static constexpr std::size_t kMinDeduplicateSize = 1'024;
};

}  // namespace lockstep
