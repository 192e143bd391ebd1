// The rates and timeouts of a simulation run.
#pragma once

#include <cstdint>

#include "base/time_units.h"

namespace lockstep::simulation {

struct Pace {
  std::int64_t tick_ns = 50 * kNsPerMs;  // between two entries of an idle log
  std::int64_t heartbeat_ns = 20 * kNsPerMs;
  std::int64_t heartbeat_timeout_ns = 150 * kNsPerMs;
  std::int64_t max_fault_gap_ns = 1'000 * kNsPerMs;  // between two faults
  std::int64_t max_pause_ns = 80 * kNsPerMs;         // between two requests of a client
  std::int64_t max_sleep_ns = 50 * kNsPerMs;         // of a client's thread
  // The max step of a wall clock. Log time follows within a minute, after which clients' signatures
  // would be outside their window. Production nodes stop leading then; simulated nodes do not.
  std::int64_t max_clock_step_ns = 3'600'000 * kNsPerMs;
};

// Covers a long time cheaply. Only this pace exercises expiry after minutes.
inline constexpr Pace kQuiet = {.tick_ns = 1'000 * kNsPerMs,
                                .heartbeat_ns = 500 * kNsPerMs,
                                .heartbeat_timeout_ns = 2'500 * kNsPerMs,
                                .max_fault_gap_ns = 10'000 * kNsPerMs,
                                .max_pause_ns = 4'000 * kNsPerMs,
                                .max_sleep_ns = 500 * kNsPerMs,
                                .max_clock_step_ns = 2'000 * kNsPerMs};

}  // namespace lockstep::simulation
