// Lets a mass cancel end the orders that wait for funds: §11 of docs/reference/matching.md.
//
// The engine does not store such an order; a gateway or an edge sends it again. So the engine
// remembers recent mass cancels, and rejects the order if one came after it first lacked funds.
// Cost: O(1), and nothing unless an order has lately lacked funds.
#pragma once

#include <cstdint>

#include "base/time_units.h"
#include "engine/book/slots.h"
#include "engine/state/engine_state.h"

namespace lockstep {

class WaitingOrders {
 public:
  // An edge waits 3 s for funds, and retries for 3 s more during a failover.
  static constexpr std::int64_t kMemoryNs = 10 * kNsPerSecond;

  explicit WaitingOrders(EngineState& state) : state_(state) {}

  void OnShortfall();
  // kNoSymbol and side 0 mean all. `command_index` is that of the current command.
  void OnMassCancel(std::uint64_t account_id, SymbolSlot symbol, std::uint8_t side,
                    std::uint16_t command_index);
  [[nodiscard]] bool IsCancelledSince(std::uint64_t place, std::uint64_t account_id,
                                      SymbolSlot symbol, std::uint8_t side) const;

 private:
  // A time of 0 means never.
  [[nodiscard]] bool IsRecent(std::int64_t time_ns) const {
    return time_ns != 0 && time_ns + kMemoryNs > state_.clock.now_ns;
  }

  EngineState& state_;
};

}  // namespace lockstep
