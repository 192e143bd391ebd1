// Decides when a snapshot is due: before replaying the log would make a restart slow, before the
// log grows large, and at a regular interval.
//
// Threads: OnSnapshot runs on the thread that applies entries, IsDue on a single thread.
#pragma once

#include <algorithm>
#include <atomic>
#include <cstdint>

namespace lockstep {

struct SnapshotBounds {
  // A snapshot is due when the log has grown by `log_bytes` since the last one, or has grown at all
  // and `interval_ns` has passed.
  std::int64_t log_bytes = std::int64_t{1} << 30;
  std::int64_t interval_ns = 600'000'000'000;
  // A snapshot is also due when applying the entries since the last one took this long, as
  // StateMachine::ApplyingNs counts it. A replay takes about as long.
  std::int64_t applying_ns = 1'000'000'000;
  // If that is the only reason, the next snapshot waits at least `pause_ns`, and at least `rest`
  // times the duration of the last one. Each snapshot pauses trading for a few milliseconds, copies
  // all memory that changes meanwhile, and competes with the log for the disk.
  std::int64_t pause_ns = 10'000'000'000;
  std::int64_t rest = 4;
  // Caps that wait, however long the last snapshot took.
  std::int64_t max_pause_ns = 60'000'000'000;
};

// The state of the log at one moment.
struct LogProgress {
  std::int64_t applied_position = 0;
  std::int64_t applying_ns = 0;        // time spent applying entries since this process started
  std::int64_t snapshot_position = 0;  // of the newest finished snapshot
  std::int64_t now_ns = 0;             // monotonic
};

class SnapshotDue {
 public:
  explicit SnapshotDue(const SnapshotBounds& bounds) : bounds_(bounds) {}

  // Call this when a snapshot starts, whether or not it succeeds, and after loading one at startup.
  void OnSnapshot(std::int64_t position, std::int64_t applying_ns, std::int64_t now_ns) {
    position_.store(position, std::memory_order_relaxed);
    applying_ns_.store(applying_ns, std::memory_order_relaxed);
    began_ns_.store(now_ns, std::memory_order_relaxed);
    took_ns_.store(kUnfinished, std::memory_order_relaxed);
  }

  [[nodiscard]] bool IsDue(const LogProgress& log) {
    const std::int64_t position = position_.load(std::memory_order_relaxed);
    const std::int64_t grown = log.applied_position - position;
    const std::int64_t passed_ns = log.now_ns - began_ns_.load(std::memory_order_relaxed);
    if (log.snapshot_position >= position &&
        took_ns_.load(std::memory_order_relaxed) == kUnfinished) {
      took_ns_.store(passed_ns, std::memory_order_relaxed);
    }
    const bool is_slow_to_replay =
        log.applying_ns - applying_ns_.load(std::memory_order_relaxed) >= bounds_.applying_ns;
    return grown > 0 && (grown >= bounds_.log_bytes || passed_ns >= bounds_.interval_ns ||
                         (is_slow_to_replay && passed_ns >= PauseNs()));
  }

 private:
  static constexpr std::int64_t kUnfinished = -1;

  [[nodiscard]] std::int64_t PauseNs() const {
    const std::int64_t took_ns = took_ns_.load(std::memory_order_relaxed);
    return took_ns == kUnfinished
               ? bounds_.max_pause_ns
               : std::clamp(took_ns * bounds_.rest, bounds_.pause_ns, bounds_.max_pause_ns);
  }

  const SnapshotBounds bounds_;
  // The last snapshot.
  std::atomic<std::int64_t> position_{0};
  std::atomic<std::int64_t> applying_ns_{0};
  std::atomic<std::int64_t> began_ns_{0};
  std::atomic<std::int64_t> took_ns_{0};
};

}  // namespace lockstep
