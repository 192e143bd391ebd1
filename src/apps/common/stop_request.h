// For commands that poll for a stop request between steps.
#pragma once

#include <atomic>
#include <csignal>

namespace lockstep {

// From now on, SIGINT and SIGTERM set the returned flag.
[[nodiscard]] inline const std::atomic<bool>& WatchStopSignals() {
  static_assert(std::atomic<bool>::is_always_lock_free, "set by a signal handler");
  static constinit std::atomic<bool> is_requested = false;
  std::signal(SIGINT, [](int) { is_requested = true; });
  std::signal(SIGTERM, [](int) { is_requested = true; });
  return is_requested;
}

}  // namespace lockstep
