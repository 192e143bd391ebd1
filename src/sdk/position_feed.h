// The position events of one account in one cluster. Every node sends all of them; the user
// receives each one at most once. They have no sequence numbers, so they are deduplicated by log
// position.
//
// Threads: call all functions with the lock of the cluster's session held.
#pragma once

#include <cstddef>
#include <cstdint>
#include <deque>
#include <span>
#include <tuple>
#include <vector>

#include "lockstep/sdk.h"
#include "protocol/reference_data.h"

namespace lockstep {

class PositionFeed {
 public:
  // Ignores all messages except HoldingUpdate and MarginCall.
  void HandleMessage(std::span<const std::byte> message);
  // Returns the buffered events, up to the first one whose symbol is unknown.
  [[nodiscard]] std::vector<sdk::PositionEvent> TakeEvents(const ReferenceData& reference);
  // Whether events are buffered. If some remain after TakeEvents, the reference data should be
  // reloaded.
  [[nodiscard]] bool NeedsReference() const { return !waiting_.empty(); }

 private:
  // Log position, command index and event index.
  using EventId = std::tuple<std::int64_t, std::uint16_t, std::uint32_t>;

  EventId last_{};
  std::deque<std::vector<std::byte>> waiting_;
};

}  // namespace lockstep
