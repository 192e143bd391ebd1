// Throttles incoming commands while history is far behind.
//
// Snapshots wait for history, and a restart replays the log from the last snapshot. If commands
// arrived faster than history can store them, restarts would take longer and longer, until the
// cluster had no majority for minutes.
// So when the backlog is too large, the sequencer accepts fewer commands than history stores, until
// history has caught up. A slow or stalled history, for example with a full disk, does not stop the
// market: a minimum rate always remains.
//
// Threads: one; any thread may read the limit.
#pragma once

#include <algorithm>
#include <atomic>
#include <cstddef>
#include <cstdint>

#include "base/time_units.h"

namespace lockstep {

// Counts the commands in this process's log that history must store.
struct HistoryProgress {
  std::uint64_t seen = 0;
  std::uint64_t stored = 0;
};

class IntakePace {
 public:
  // A restart replays this many commands in about half a second.
  static constexpr std::uint64_t kMaxWaiting = 1'000'000;
  static constexpr std::uint64_t kMinPerSecond = 10'000;

  // How many commands the batcher may accept now.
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
  // Call this when the node stops accepting commands.
  void ClearLimit() { limit_per_second_.store(0, std::memory_order_relaxed); }
  void RecordTaken(std::size_t commands) { allowed_ -= std::min<std::size_t>(commands, allowed_); }

  // Max commands per second; 0: no limit.
  [[nodiscard]] std::uint64_t limit_per_second() const {
    return limit_per_second_.load(std::memory_order_relaxed);
  }

 private:
  // History writes large files, so its rate must be averaged over some time.
  static constexpr std::int64_t kMeasureNs = 2 * kNsPerSecond;
  // Commands are admitted in bursts: an entry costs about as much with one command as with a
  // hundred, and history needs the CPU time that this saves.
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
