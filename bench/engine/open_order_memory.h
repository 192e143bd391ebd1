// Measures the memory per open order: in the engine, in market data's book and in history's index.
#pragma once

#include <cstdint>

namespace lockstep {

// Returns bytes. Places a million resting orders on 10,000 price levels in this process.
[[nodiscard]] std::int64_t MeasureOpenOrderMemory();

}  // namespace lockstep
