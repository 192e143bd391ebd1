// The events of one account's holdings in one cluster. Several nodes send all of them; the user receives
// each one at most once. They have no numbers, so their place in the log tells them apart.
//
// Threads: call all functions with the lock of the cluster's session held.
#pragma once

#include <cstddef>
#include <cstdint>
#include <deque>
#include <span>
#include <tuple>
#include <vector>

#include "lockstep/contracts.h"
#include "protocol/reference_data.h"

namespace lockstep {

class PositionFeed {
 public:
  // Ignores all messages except HoldingUpdate and MarginCall.
  void TakeMessage(std::span<const std::byte> message);
  // The events that have arrived, up to the first one whose symbol is unknown.
  [[nodiscard]] std::vector<sdk::HoldingEvent> TakeEvents(const ReferenceData& reference);
  // Events wait for TakeEvents. If they still do after it, the reference data should be loaded.
  [[nodiscard]] bool WaitsForReference() const { return !waiting_.empty(); }

 private:
  // Position, command and event.
  using Place = std::tuple<std::int64_t, std::uint16_t, std::uint32_t>;

  Place last_{};
  std::deque<std::vector<std::byte>> waiting_;
};

}  // namespace lockstep
