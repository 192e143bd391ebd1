// Log time: the timestamps that a sequencer gives to entries, as the WallNs of a clock.
//
// Log time follows the wall clock, but does not jump when the leader changes:
// - If the log is ahead of this node's clock, time continues from the newest entry at half speed
//   until the two agree. So every entry is later than the ones before it.
// - If this node has followed a leader whose time is more than a second behind, time continues from
//   there at 1.9 times normal speed. Otherwise all remembered requests would expire together, and a
//   retried request would execute twice.
// Threads: any.
#pragma once

#include <atomic>
#include <cstdint>
#include <mutex>

#include "base/clock.h"
#include "base/os/smooth_clock.h"
#include "sequencer/state_machine_driver.h"

namespace lockstep {

class LogClock final : public FollowingClock {
 public:
  // Both arguments must outlive this object. `driver` knows the newest applied entry.
  LogClock(const SmoothClock& clock, const StateMachineDriver& driver)
      : clock_(clock), driver_(driver) {}

  [[nodiscard]] std::int64_t WallNs() const override;
  [[nodiscard]] std::int64_t MachineNs() const override { return clock_.MachineNs(); }
  [[nodiscard]] std::int64_t MonotonicNs() const override { return clock_.MonotonicNs(); }

  // Records that the log has entries up to this time, or had them before a snapshot replaced them.
  void Observe(std::int64_t time_ns);

  // Log time minus machine time: positive if the machine's clock was set back, negative if forward.
  [[nodiscard]] std::int64_t AheadNs() const { return WallNs() - MachineNs(); }

 private:
  const SmoothClock& clock_;
  const StateMachineDriver& driver_;
  std::atomic<std::int64_t> observed_ns_{0};
  [[nodiscard]] std::int64_t NewestNs() const;
  // Log time at `now_ns`: it starts from `log_ns_` and converges on `wall_ns`.
  [[nodiscard]] std::int64_t Continue(std::int64_t wall_ns, std::int64_t now_ns) const;

  mutable std::atomic<bool> is_offset_{false};
  mutable std::mutex mutex_;  // guards the following
  // While log time differs from the wall clock: a log time, and the time since boot at which it was
  // valid.
  mutable std::int64_t log_ns_ = 0;
  mutable std::int64_t since_boot_ns_ = 0;
};

}  // namespace lockstep
