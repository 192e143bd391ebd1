// Tells a job that shares its thread with others when its time slice, or "turn", is over.
#pragma once

#include <cstdint>

#include "base/clock.h"

namespace lockstep {

class TurnTimer {
 public:
  // Enough for about ten orders, so that a burst still shares its system calls.
  static constexpr std::int64_t kTurnNs = 200'000;

  explicit TurnTimer(std::int64_t length_ns = kTurnNs)
      : end_ns_(SystemClock().MonotonicNs() + length_ns) {}

  [[nodiscard]] bool IsOver() const { return SystemClock().MonotonicNs() >= end_ns_; }

 private:
  std::int64_t end_ns_;
};

}  // namespace lockstep
