// Lets a long background job share its core with the order path.
//
// A polling thread yields its core while it waits for an order, and Linux then gives the job a
// whole time slice. The job therefore yields too, so that the order waits only a few steps. On a
// saturated machine, each yield costs the job a time slice, so it stops yielding after kPatience.
// Threads: one.
#pragma once

#include <chrono>
#include <cstddef>

#include "base/threads/thread_kind.h"

namespace lockstep {

class YieldCounter {
 public:
  // Call once for each step of about a microsecond.
  void Step() {
    if (++steps_ % kStepsPerYield == 0 && std::chrono::steady_clock::now() - start_ < kPatience) {
      YieldCore();
    }
  }

 private:
  static constexpr std::size_t kStepsPerYield = 32;
  static constexpr std::chrono::milliseconds kPatience{5};

  std::chrono::steady_clock::time_point start_ = std::chrono::steady_clock::now();
  std::size_t steps_ = 0;
};

}  // namespace lockstep
