#include "base/os/smooth_clock.h"

#include <time.h>

#include <algorithm>
#include <cstdlib>
#include <ctime>
#include <fstream>
#include <sstream>

namespace lockstep {

namespace {

// How long this clock ignores a forward step of the system clock.
constexpr std::int64_t kForwardStepDelayNs = 600'000'000'000;

const Clock& ThisMachine() {
  static const SystemClock clock;
  return clock;
}

std::int64_t ReadBootClock() {
  timespec now{};
  clock_gettime(CLOCK_BOOTTIME, &now);
  return static_cast<std::int64_t>(now.tv_sec) * 1'000'000'000 + now.tv_nsec;
}

// The boot id changes with every reboot.
std::string ReadBootId() {
  std::string id;
  std::ifstream("/proc/sys/kernel/random/boot_id") >> id;
  return id.empty() ? "unknown" : id;
}

}  // namespace

SmoothClock::SmoothClock(std::string_view slew) : SmoothClock(ThisMachine(), ReadBootClock, slew) {}

SmoothClock::SmoothClock(const Clock& machine, SinceBoot since_boot, std::string_view slew)
    : machine_(machine), since_boot_(since_boot) {
  const std::int64_t offset_ns = MeasureOffsetNs();
  const std::int64_t boot_ns = SinceBootNs();
  std::istringstream text{std::string(slew)};
  std::string boot;
  Slew earlier;
  const bool resumes = text >> boot >> earlier.from_ns >> earlier.to_ns >> earlier.since_ns &&
                       boot == ReadBootId() && earlier.since_ns <= boot_ns &&
                       std::abs(offset_ns - earlier.to_ns) <= kIgnoredNs;
  WriteSlew(resumes ? earlier
                    : Slew{.from_ns = offset_ns, .to_ns = offset_ns, .since_ns = boot_ns});
}

std::string SmoothClock::SlewText() const {
  const Slew slew = ReadSlew();
  if (slew.At(SinceBootNs()) == slew.to_ns) {
    return {};
  }
  std::ostringstream text;
  text << ReadBootId() << ' ' << slew.from_ns << ' ' << slew.to_ns << ' ' << slew.since_ns << '\n';
  return text.str();
}

std::int64_t SmoothClock::Slew::At(std::int64_t boot_ns) const {
  const std::int64_t passed_ns = std::max<std::int64_t>(boot_ns - since_ns, 0);
  if (to_ns < from_ns) {
    return std::max(to_ns, from_ns - passed_ns / 2);
  }
  const std::int64_t catch_up_ns = std::max<std::int64_t>(passed_ns - kForwardStepDelayNs, 0);
  return catch_up_ns >= kMaxCatchUpNs ? to_ns : std::min(to_ns, from_ns + catch_up_ns / 10 * 9);
}

// The thread may be preempted between the two readings, so take several samples and use the
// fastest.
std::int64_t SmoothClock::MeasureOffsetNs() const {
  constexpr int kTries = 10;
  constexpr std::int64_t kFastEnoughNs = 100'000;
  std::int64_t best_ns = INT64_MAX;
  std::int64_t offset_ns = 0;
  for (int i = 0; i < kTries && best_ns > kFastEnoughNs; ++i) {
    const std::int64_t before_ns = SinceBootNs();
    const std::int64_t wall_ns = machine_.WallNs();
    const std::int64_t took_ns = SinceBootNs() - before_ns;
    if (took_ns < best_ns) {
      best_ns = took_ns;
      offset_ns = wall_ns - before_ns - took_ns / 2;
    }
  }
  return offset_ns;
}

SmoothClock::Slew SmoothClock::ReadSlew() const {
  for (;;) {
    const std::uint64_t version = version_.load(std::memory_order_acquire);
    const Slew slew = {.from_ns = from_ns_.load(std::memory_order_acquire),
                       .to_ns = to_ns_.load(std::memory_order_acquire),
                       .since_ns = since_ns_.load(std::memory_order_acquire)};
    if (version % 2 == 0 && version_.load(std::memory_order_acquire) == version) {
      return slew;
    }
  }
}

void SmoothClock::WriteSlew(const Slew& slew) const {
  const std::uint64_t version = version_.load(std::memory_order_relaxed);
  version_.store(version + 1, std::memory_order_relaxed);  // released by the stores below
  from_ns_.store(slew.from_ns, std::memory_order_release);
  to_ns_.store(slew.to_ns, std::memory_order_release);
  since_ns_.store(slew.since_ns, std::memory_order_release);
  version_.store(version + 2, std::memory_order_release);
}

SmoothClock::Slew SmoothClock::FollowStep() const {
  const std::lock_guard lock(mutex_);
  Slew slew = ReadSlew();
  const std::int64_t offset_ns = MeasureOffsetNs();
  if (std::abs(offset_ns - slew.to_ns) > kIgnoredNs) {
    const std::int64_t boot_ns = SinceBootNs();
    slew = {.from_ns = slew.At(boot_ns), .to_ns = offset_ns, .since_ns = boot_ns};
    WriteSlew(slew);
  }
  return slew;
}

std::int64_t SmoothClock::WallNs() const {
  Slew slew = ReadSlew();
  const std::int64_t boot_ns = SinceBootNs();
  const std::int64_t wall_ns = machine_.WallNs();
  const bool is_as_expected = std::abs(wall_ns - boot_ns - slew.to_ns) <= kIgnoredNs;
  if (is_as_expected && slew.At(boot_ns) == slew.to_ns) {
    return wall_ns;
  }
  if (!is_as_expected) {
    slew = FollowStep();
  }
  const std::int64_t now_ns = SinceBootNs();
  return now_ns + slew.At(now_ns);
}

std::int64_t MachineNsOf(const Clock& clock) {
  const auto* const following = dynamic_cast<const FollowingClock*>(&clock);
  return following == nullptr ? clock.WallNs() : following->MachineNs();
}

}  // namespace lockstep
