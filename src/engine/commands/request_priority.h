// What becomes of a request when its customer's share of the request table is used up: "Shares" in
// docs/reference/matching.md.
#pragma once

#include <cstddef>
#include <cstdint>
#include <span>

#include "engine/perpetual/perpetual_markets.h"
#include "engine/state/current_command.h"
#include "engine/state/engine_state.h"

namespace lockstep {

enum class RequestPriority : std::uint8_t {
  kOrdinary,    // is rejected
  kRepeatable,  // runs without being remembered, because a repeat can move no money
  kClosing,     // uses the reserve for closing orders
  kOperator,    // uses the operators' reserve
};

// Requires a command of valid shape.
[[nodiscard]] RequestPriority PriorityOf(const EngineState& state,
                                         const PerpetualMarkets& perpetuals,
                                         const CommandContext& context,
                                         std::span<const std::byte> command);

}  // namespace lockstep
