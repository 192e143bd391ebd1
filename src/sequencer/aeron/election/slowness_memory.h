// Raises the heartbeat time-out for a minute after signs that the members' machines are slow.
//
// - A late heartbeat raises the time-out to three times the delay, but at most doubles it, so a
//   failover still takes less than half a second.
// - One term that ends in silence may mean a dead machine. Each further one doubles the time-out.
//
// Threads: the sequencer thread.
#pragma once

#include <algorithm>
#include <cstdint>

namespace lockstep {

class SlownessMemory {
 public:
  static constexpr std::int64_t kMemoryNs = 60'000'000'000;

  explicit SlownessMemory(std::int64_t usual_ns) : usual_ns_(usual_ns) {}

  void OnHeartbeat(std::int64_t late_ns, std::int64_t now_ns) {
    if (const std::int64_t needed_ns = std::min(3 * late_ns, 2 * usual_ns_);
        needed_ns >= needed_ns_) {
      needed_ns_ = needed_ns;
      was_late_ns_ = now_ns;
    }
  }
  void OnSilence(std::int64_t leader, std::int64_t now_ns) {
    silences_ = std::min(silences_ + 1, kMaxSilences);
    silent_leader_ = leader;
    was_silent_ns_ = now_ns;
  }
  // A leader that has exited was not slow.
  void OnExit(std::int64_t member) {
    if (member == silent_leader_ && silences_ > 0) {
      --silences_;
      silent_leader_ = -1;
    }
  }
  void Forget(std::int64_t now_ns) {
    if (now_ns - was_late_ns_ >= kMemoryNs) {
      needed_ns_ = 0;
    }
    if (silences_ > 0 && now_ns - was_silent_ns_ >= kMemoryNs) {
      --silences_;
      was_silent_ns_ = now_ns;
    }
  }

  [[nodiscard]] std::int64_t TimeoutNs() const {
    return std::max(needed_ns_, usual_ns_ << std::max(silences_ - 1, 0));
  }

 private:
  static constexpr int kMaxSilences = 4;

  const std::int64_t usual_ns_;
  std::int64_t needed_ns_ = 0;
  std::int64_t was_late_ns_ = 0;
  int silences_ = 0;
  std::int64_t silent_leader_ = -1;
  std::int64_t was_silent_ns_ = 0;
};

}  // namespace lockstep
