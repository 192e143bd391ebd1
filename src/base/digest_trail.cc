#include "base/digest_trail.h"

#include <algorithm>

#include "base/crc32c.h"

namespace lockstep {

std::uint64_t HashOfEntry(std::int64_t position, std::int64_t timestamp_ns,
                          std::span<const std::byte> entry) {
  // The odd multipliers separate the three inputs. The SplitMix64 finalizer follows: without it,
  // reordered entries would give the same sum.
  std::uint64_t hash = static_cast<std::uint64_t>(position) * 0x9E3779B97F4A7C15U +
                       static_cast<std::uint64_t>(timestamp_ns) * 0xD1B54A32D192ED03U +
                       Crc32c(entry) * 0x8CB92BA72F3D8DD7U;
  hash = (hash ^ (hash >> 30U)) * 0xBF58476D1CE4E5B9U;
  hash = (hash ^ (hash >> 27U)) * 0x94D049BB133111EBU;
  return hash ^ (hash >> 31U);
}

void DigestTrail::Keep(const DigestAt& at) {
  const std::lock_guard lock(mutex_);
  int bits = kFinestBits;
  for (Step& step : steps_) {
    if ((at.position >> bits) != (last_ >> bits)) {
      step.kept[step.count % kKeptOfEach] = at;
      ++step.count;
    }
    bits += kBitsBetweenSteps;
  }
}

std::vector<DigestAt> DigestTrail::Recent() const {
  const std::lock_guard lock(mutex_);
  std::vector<DigestAt> all;
  for (const Step& step : steps_) {
    all.insert(all.end(), step.kept.begin(),
               step.kept.begin() + static_cast<std::ptrdiff_t>(std::min(step.count, kKeptOfEach)));
  }
  return all;
}

}  // namespace lockstep
