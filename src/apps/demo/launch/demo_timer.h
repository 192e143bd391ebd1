// Decides when a running demo ends.
#pragma once

#include <fmt/format.h>

#include <atomic>
#include <chrono>
#include <cstdio>

namespace lockstep {

// How often a running demo looks at its processes.
inline constexpr std::chrono::milliseconds kDemoWatchInterval{100};

class DemoTimer {
 public:
  // Tells the user how the demo ends. `seconds` 0: only when `stop` is set.
  DemoTimer(double seconds, const std::atomic<bool>& stop) : length_(seconds), stop_(stop) {
    if (seconds > 0) {
      fmt::print("The demo stops in {} s.\n", seconds);
    } else {
      fmt::print("Press Ctrl-C to stop.\n");
    }
    std::fflush(stdout);
  }

  [[nodiscard]] bool IsOver() const {
    return stop_.load() ||
           (length_.count() > 0 && std::chrono::steady_clock::now() - started_ >= length_);
  }

 private:
  const std::chrono::duration<double> length_;
  const std::atomic<bool>& stop_;
  const std::chrono::steady_clock::time_point started_ = std::chrono::steady_clock::now();
};

}  // namespace lockstep
