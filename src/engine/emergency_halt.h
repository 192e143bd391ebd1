// Stops timed work that crashes the engine: "The halting entry" in docs/reference/matching.md.
#pragma once

#include <cstdint>

#include "engine/engine_parts.h"
#include "engine/state/engine_state.h"

namespace lockstep {

// Halts every market that is not closed, and suspends all timed work. Changes no order or balance.
[[gnu::cold]] void HaltAndSuspend(EngineParts& parts);

// Whether a market with this TradingStatus accepts orders, and so needs its timed work.
[[nodiscard]] bool NeedsTimedWork(std::uint8_t status);
// Resumes the timed work that the open markets need. Cost: the number of symbols, while suspended.
void ResumeTimedWork(EngineState& state);

}  // namespace lockstep
