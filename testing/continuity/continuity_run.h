// One run: opens the exchange, injects faults while people use it, repairs it and checks it.
#pragma once

#include <cstdint>

#include "testing/continuity/run_report.h"

namespace lockstep::continuity {

// Seeds that differ by a multiple of this number have the same kind of faults.
inline constexpr std::uint64_t kPlanCount = 16;

// A traced run prints every response and every fault to stderr.
[[nodiscard]] RunReport RunSeed(std::uint64_t seed, bool is_traced = false);

}  // namespace lockstep::continuity
