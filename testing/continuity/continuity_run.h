// One run: opens the exchange, injects faults while people use it, repairs it and checks it.
#pragma once

#include <cstdint>

#include "testing/continuity/run_report.h"

namespace lockstep::continuity {

// A traced run prints every response and every fault to stderr.
[[nodiscard]] RunReport RunSeed(std::uint64_t seed, bool is_traced = false);

}  // namespace lockstep::continuity
