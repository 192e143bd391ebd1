// Holds new log entries back while the readers of the event ring lag, so that a response never
// waits behind a ring full of other events.
//
// The limits are tighter while the engine continues work over several entries, such as a large
// cancel-all, because every entry then produces many events. A reader that has stopped does not
// hold the market up: the ring fills, and the ring's stall limit then applies.
//
// Threads: one.
#pragma once

#include <cstddef>
#include <cstdint>
#include <optional>
#include <utility>

#include "base/clock.h"
#include "base/threads/event_ring.h"
#include "base/time_units.h"

namespace lockstep {

class ReaderPace {
 public:
  // The lag at which commands wait: about 10,000 orders.
  static constexpr std::size_t kMaxLagBytes = std::size_t{4} << 20U;
  // The lag at which commands wait during continued work: about one entry's events.
  static constexpr std::size_t kMaxLagInWorkBytes = std::size_t{512} << 10U;
  // The lag at which a Tick for continued work waits. Commands therefore go first.
  static constexpr std::size_t kMaxLagForTickBytes = std::size_t{64} << 10U;
  // The longest wait for a reader that does not advance, and the longest delay of a Tick.
  static constexpr std::int64_t kMaxWaitNs = 250 * kNsPerMs;

  // With null `events`, nothing is held back.
  ReaderPace(const EventRing* events, const Clock& clock) : events_(events), clock_(clock) {}

  [[nodiscard]] bool HoldsCommands(bool continues_work) {
    // The readers' positions are in other cores' caches, so most entries do not look at them.
    if (events_ == nullptr || events_->published() < next_check_) {
      return false;
    }
    const auto lagging =
        events_->FindLaggingPosition(continues_work ? kMaxLagInWorkBytes : kMaxLagBytes);
    if (std::exchange(lagging_, lagging) != lagging) {
      advanced_ns_ = clock_.MonotonicNs();
    }
    if (!lagging) {
      next_check_ = events_->published() + kCheckEveryBytes;
      return false;
    }
    return clock_.MonotonicNs() - advanced_ns_ < kMaxWaitNs;
  }

  // `last_entry_ns`: the log time of the last entry, which did the previous part of the work.
  [[nodiscard]] bool HoldsTick(std::int64_t last_entry_ns) const {
    return events_ != nullptr && clock_.WallNs() - last_entry_ns < kMaxWaitNs &&
           events_->FindLaggingPosition(kMaxLagForTickBytes).has_value();
  }

 private:
  static constexpr std::size_t kCheckEveryBytes = std::size_t{16} << 10U;

  const EventRing* const events_;
  const Clock& clock_;
  std::size_t next_check_ = 0;
  std::optional<std::size_t> lagging_;
  std::int64_t advanced_ns_ = 0;
};

}  // namespace lockstep
