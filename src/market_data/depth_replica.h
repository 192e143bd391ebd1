// A subscriber's copy of a symbol's book by price, built from the DepthUpdate messages of one
// subscription.
//
// Usage: Apply each DepthUpdate in the order received, and read the book while IsWhole(). Input is
// validated, never asserted: after a gap or a malformed message, the replica waits for the next
// snapshot. Resubscribe to get one.
// Threads: one.
#pragma once

#include <cstddef>
#include <cstdint>
#include <span>

#include "market_data/depth_fold.h"

namespace lockstep {

class DepthReplica {
 public:
  enum class Outcome : std::uint8_t {
    kApplied,
    kGap,        // firstUpdateId is not the next one: a message was missed
    kMalformed,  // an incomplete DepthUpdate, or impossible values
  };

  // `message` includes its message header, but not the framing header.
  Outcome Apply(std::span<const std::byte> message);

  // Whether a full snapshot has arrived and no multi-part update is in progress.
  [[nodiscard]] bool IsWhole() const { return state_ == State::kWhole; }
  [[nodiscard]] const DepthFold& depth() const { return depth_; }
  [[nodiscard]] std::uint64_t last_update_id() const { return last_update_id_; }

 private:
  enum class State : std::uint8_t { kNoSnapshot, kInSnapshot, kInUpdate, kWhole };

  DepthFold depth_;
  std::uint64_t last_update_id_ = 0;
  State state_ = State::kNoSnapshot;
};

}  // namespace lockstep
