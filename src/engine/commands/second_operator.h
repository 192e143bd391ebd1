// The rule of two operators: docs/reference/matching.md, "A second operator".
#pragma once

#include <cstddef>
#include <cstdint>
#include <span>

#include "engine/state/current_command.h"
#include "engine/state/engine_state.h"

namespace lockstep {

// Decides whether an operator's command may move `amount`. Call it after all other checks, because
// it changes the state: it counts the amount, records a proposal, or uses one up.
// Returns NONE, NEEDS_OTHER_APPROVER or EXCHANGE_FULL.
[[nodiscard]] RejectReason AdmitOperatorAction(EngineState& state,
                                               std::span<const std::byte> command,
                                               std::uint32_t asset_id, std::int64_t amount);

}  // namespace lockstep
