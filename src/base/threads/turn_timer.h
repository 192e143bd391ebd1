// Tells a piece of work when it has had its turn on a thread that it shares with others.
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
