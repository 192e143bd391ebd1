// Limits how fast commands are taken while history is far behind.
//
// Snapshots wait for history, and a restart replays the log from the last one. If commands came
// faster than history can store them, restarts would take longer and longer, until the cluster has
// no majority for minutes.
// So, when too many commands wait for history, fewer are taken than it stores, until it has caught
// up. History that stores slowly or nothing, for example because its disk is full, does not stop the
// market: a least rate always remains.
//
// Threads: one; the limit: any.
#pragma once

#include <algorithm>
#include <atomic>
#include <cstddef>
#include <cstdint>

#include "base/time_units.h"

namespace lockstep {

// Commands of this process's log that history needs.
struct HistoryProgress {
  std::uint64_t seen = 0;
  std::uint64_t stored = 0;
};

class IntakePace {
 public:
  // A restart replays them in about half a second.
  static constexpr std::uint64_t kMaxWaiting = 1'000'000;
  static constexpr std::uint64_t kMinPerSecond = 10'000;

  // How many commands may be taken now.
  [[nodiscard]] std::size_t Allowed(const HistoryProgress& history, std::int64_t now_ns) {
    if (now_ns - measured_ns_ >= kMeasureNs) {
      Measure(history.stored, now_ns);
    }
    if (history.seen <= history.stored + kMaxWaiting) {
      limit_per_second_.store(0, std::memory_order_relaxed);
      allowed_ = 0;
      granted_ns_ = now_ns;
      return SIZE_MAX;
    }
    const std::uint64_t limit = std::max(stored_per_second_ * 3 / 4, kMinPerSecond);
    limit_per_second_.store(limit, std::memory_order_relaxed);
    if (now_ns - granted_ns_ >= kGrantNs) {
      allowed_ = limit * kGrantNs / kNsPerSecond;
      granted_ns_ = now_ns;
    }
    return allowed_;
  }
  // This node takes no commands any more.
  void EndLimit() { limit_per_second_.store(0, std::memory_order_relaxed); }
  void NoteTaken(std::size_t commands) { allowed_ -= std::min<std::size_t>(commands, allowed_); }

  // The commands that may be taken in a second; 0: no limit.
  [[nodiscard]] std::uint64_t limit_per_second() const {
    return limit_per_second_.load(std::memory_order_relaxed);
  }

 private:
  // History writes large files, so its speed is only known over some time.
  static constexpr std::int64_t kMeasureNs = 2 * kNsPerSecond;
  // Many commands at once: an entry costs about as much with one command as with a hundred, and
  // history needs the processor time that is saved.
  static constexpr std::int64_t kGrantNs = 10 * kNsPerMs;

  void Measure(std::uint64_t stored, std::int64_t now_ns) {
    stored_per_second_ = (stored - measured_stored_) * kNsPerSecond /
                         static_cast<std::uint64_t>(now_ns - measured_ns_);
    measured_stored_ = stored;
    measured_ns_ = now_ns;
  }

  std::int64_t measured_ns_ = 0;
  std::uint64_t measured_stored_ = 0;
  std::uint64_t stored_per_second_ = 0;
  std::int64_t granted_ns_ = 0;
  std::size_t allowed_ = 0;
  std::atomic<std::uint64_t> limit_per_second_{0};
};

}  // namespace lockstep
