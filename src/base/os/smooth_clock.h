// A wall clock that slews instead of jumping when the system clock is stepped.
//
// After a backward step, this clock runs at half speed until the two agree. After a forward step,
// it waits ten minutes and then runs at 1.9 times normal speed. Time therefore never repeats, and
// periods such as bans and sessions neither expire immediately nor freeze. A request that is
// remembered for 120 s on this clock is remembered for at least 63 s, which outlasts its signature.
//
// The fast phase lasts at most kMaxCatchUpNs, enough for a step of one hour. The clock then jumps
// by any remaining difference, because the new system time has proved stable. It follows steps
// below kIgnoredNs immediately. Time spent in system suspend does not count as a step.
//
// A process that restarts during a slew resumes from its predecessor's SlewText. Otherwise its time
// would jump, and it would not recognize the retry of a request that was in flight.
//
// Threads: any.
// Cost: two clock reads.
#pragma once

#include <atomic>
#include <cstdint>
#include <mutex>
#include <string>
#include <string_view>

#include "base/clock.h"

namespace lockstep {

// A clock that may differ from the system clock while converging on it.
class FollowingClock : public Clock {
 public:
  // The current time of the system clock. Any thread.
  [[nodiscard]] virtual std::int64_t MachineNs() const = 0;
};

class SmoothClock final : public FollowingClock {
 public:
  static constexpr std::int64_t kMaxCatchUpNs = 4'000'000'000'000;
  static constexpr std::int64_t kIgnoredNs = 10'000'000;

  // Reads a clock that keeps running during system suspend.
  using SinceBoot = std::int64_t (*)();

  // Follows this machine's system clock.
  explicit SmoothClock(std::string_view slew = {});
  // `machine` is the clock to follow and must outlive this object. Without `since_boot`, a suspend
  // counts as a step. `slew` is the SlewText of an earlier process; it is ignored if the machine
  // has rebooted or its clock has been stepped since.
  explicit SmoothClock(const Clock& machine, SinceBoot since_boot = nullptr,
                       std::string_view slew = {});

  [[nodiscard]] std::int64_t WallNs() const override;
  [[nodiscard]] std::int64_t MachineNs() const override { return machine_.WallNs(); }
  [[nodiscard]] std::int64_t MonotonicNs() const override { return machine_.MonotonicNs(); }
  // Like MonotonicNs, but includes the time spent in system suspend.
  [[nodiscard]] std::int64_t SinceBootNs() const {
    return since_boot_ == nullptr ? machine_.MonotonicNs() : since_boot_();
  }

  // Serializes the slew in progress as one line. Empty if this clock agrees with the system clock.
  [[nodiscard]] std::string SlewText() const;

 private:
  // A gradual change of the offset (wall time minus time since boot), from its value at the last
  // step to its target.
  struct Slew {
    std::int64_t from_ns = 0;
    std::int64_t to_ns = 0;
    std::int64_t since_ns = 0;  // time of the step, since boot

    [[nodiscard]] std::int64_t At(std::int64_t boot_ns) const;
  };

  // Returns the system's wall time minus its time since boot, which only a step changes.
  [[nodiscard]] std::int64_t MeasureOffsetNs() const;
  [[nodiscard]] Slew ReadSlew() const;
  // Starts a new slew if the system clock has been stepped. Returns the current slew.
  Slew FollowStep() const;
  void WriteSlew(const Slew& slew) const;

  const Clock& machine_;
  const SinceBoot since_boot_;
  mutable std::mutex mutex_;                       // serializes writers of the slew
  mutable std::atomic<std::uint64_t> version_{0};  // odd while the slew is being written
  mutable std::atomic<std::int64_t> from_ns_{0};
  mutable std::atomic<std::int64_t> to_ns_{0};
  mutable std::atomic<std::int64_t> since_ns_{0};
};

// The system clock's time, for timestamps that other machines compare with their own clocks.
// Returns WallNs if `clock` is not a FollowingClock.
[[nodiscard]] std::int64_t MachineNsOf(const Clock& clock);

}  // namespace lockstep
