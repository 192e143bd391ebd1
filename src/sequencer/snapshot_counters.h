// Metrics: how many snapshots were started, and the latest and longest pause that one caused.
//
// Threads: each Record function has a single writer; any thread may read.
#pragma once

#include <atomic>
#include <cstdint>

namespace lockstep {

class SnapshotCounters {
 public:
  void RecordStart() { started_.fetch_add(1, std::memory_order_relaxed); }
  void RecordPause(std::int64_t pause_ns) {
    pause_ns_last_.store(pause_ns, std::memory_order_relaxed);
    if (pause_ns > pause_ns_max_.load(std::memory_order_relaxed)) {
      pause_ns_max_.store(pause_ns, std::memory_order_relaxed);
    }
  }

  [[nodiscard]] std::uint64_t started() const { return started_.load(std::memory_order_relaxed); }
  [[nodiscard]] std::int64_t pause_ns_last() const {
    return pause_ns_last_.load(std::memory_order_relaxed);
  }
  [[nodiscard]] std::int64_t pause_ns_max() const {
    return pause_ns_max_.load(std::memory_order_relaxed);
  }

 private:
  std::atomic<std::uint64_t> started_{0};
  std::atomic<std::int64_t> pause_ns_last_{0};
  std::atomic<std::int64_t> pause_ns_max_{0};
};

}  // namespace lockstep
