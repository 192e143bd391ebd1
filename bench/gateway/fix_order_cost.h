// The CPU time that the standard FIX dialect spends on an order, without the session and the engine.
#pragma once

#include <cstdint>
#include <string>

#include "base/status.h"

namespace lockstep {

// The NewOrderSingle that is measured.
[[nodiscard]] std::string SampleFixOrder();

// Frames, parses and validates the order, translates it into a command, and writes a report from
// the engine's event. Returns the mean in nanoseconds.
[[nodiscard]] Result<double> MeasureFixOrderCost(std::uint64_t orders);

}  // namespace lockstep
