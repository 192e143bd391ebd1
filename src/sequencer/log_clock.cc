#include "sequencer/log_clock.h"

#include <algorithm>

#include "base/time_units.h"

namespace lockstep {

void LogClock::Observe(std::int64_t time_ns) { observed_ns_.store(time_ns); }

std::int64_t LogClock::Continue(std::int64_t wall_ns, std::int64_t now_ns) const {
  const std::int64_t passed_ns = now_ns - since_boot_ns_;
  const std::int64_t slow_ns = log_ns_ + passed_ns / 2;
  return slow_ns >= wall_ns ? slow_ns : std::min(log_ns_ + passed_ns / 10 * 19, wall_ns);
}

std::int64_t LogClock::NewestNs() const { return std::max(driver_.time_ns(), observed_ns_.load()); }

// Reads the log before the wall clock. Otherwise an entry applied in between would seem to be ahead.
std::int64_t LogClock::WallNs() const {
  // The clocks of members may differ by this much.
  constexpr std::int64_t kMaxSkewNs = kNsPerSecond;
  if (driver_.lag_ns() <= kMaxSkewNs && !is_offset_.load()) {
    const std::int64_t newest_ns = NewestNs();
    if (const std::int64_t wall_ns = clock_.WallNs(); wall_ns >= newest_ns) {
      return wall_ns;
    }
  }
  const std::lock_guard lock(mutex_);
  const std::int64_t newest_ns = NewestNs();
  const std::int64_t lag_ns = driver_.lag_ns();
  const bool follows = lag_ns > kMaxSkewNs;
  const std::int64_t now_ns = clock_.SinceBootNs();
  const std::int64_t wall_ns = clock_.WallNs();
  const std::int64_t continued_ns = is_offset_.load() ? Continue(wall_ns, now_ns) : wall_ns;
  const std::int64_t log_ns = std::max(follows ? wall_ns - lag_ns : continued_ns, newest_ns);
  if (log_ns != continued_ns) {
    log_ns_ = log_ns;
    since_boot_ns_ = now_ns;
  }
  is_offset_.store(log_ns != wall_ns);
  return log_ns;
}

}  // namespace lockstep
