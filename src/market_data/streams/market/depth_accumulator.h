// Remembers which levels have changed since a stream's last message, and from which update id on.
//
// Only prices are stored. The quantities are read from the book when the changes are taken, because
// the message has the book's present update id.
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
  // Forgets all changes up to `update_id`.
  void Restart(std::uint64_t update_id);

  void Add(std::span<const DepthFold::Change> changes);
  [[nodiscard]] bool empty() const { return touched_.empty(); }
  [[nodiscard]] std::uint64_t last_update_id() const { return last_update_id_; }

  // Replaces `changes` with the present state of each changed level in `depth`, bids first, best
  // price first. Then continues from `update_id`, the book's present id. Returns the first update
  // id that the changes cover: the one after the last Restart or Take.
  std::uint64_t Take(const DepthFold& depth, std::uint64_t update_id,
                     std::vector<DepthFold::Change>& changes);

 private:
  std::vector<DepthFold::Touched> touched_;
  std::size_t unite_at_ = kFewest;  // at this size, repeated levels are removed
  std::uint64_t last_update_id_ = 0;

  static constexpr std::size_t kFewest = 1'024;
};

}  // namespace lockstep
