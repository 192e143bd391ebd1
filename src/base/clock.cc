#include "base/clock.h"

#include <time.h>

#include <ctime>

namespace lockstep {
namespace {

std::int64_t ReadNs(clockid_t id) {
  timespec now{};
  clock_gettime(id, &now);
  return static_cast<std::int64_t>(now.tv_sec) * 1'000'000'000 + now.tv_nsec;
}

#ifdef LOCKSTEP_PLANTED_WRONG_CLOCK
// A test builds with this offset to prove that a node with a wrong clock does not lead.
constexpr std::int64_t kPlantedNs = 3'000'000'000;
#else
constexpr std::int64_t kPlantedNs = 0;
#endif

}  // namespace

std::int64_t SystemClock::WallNs() const { return ReadNs(CLOCK_REALTIME) + kPlantedNs; }
std::int64_t SystemClock::MonotonicNs() const { return ReadNs(CLOCK_MONOTONIC); }

}  // namespace lockstep
