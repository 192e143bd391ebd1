#include "gateway/streams/stream_pacer.h"

#include <algorithm>
#include <cstddef>
#include <cstdint>
#include <string>
#include <unordered_map>

#include "base/time_units.h"

namespace lockstep {

std::int64_t StreamPacer::WriteTime(const std::string& stream, std::size_t subscribers,
                                    std::int64_t now_ns) {
  const std::int64_t period_ns =
      std::min(static_cast<std::int64_t>(subscribers) * kPeriodPerSubscriberNs, kMaxPeriodNs);
  if (period_ns < kMinPeriodNs) {
    return now_ns;
  }
  if (now_ns >= sweep_ns_) {
    sweep_ns_ = now_ns + kNsPerSecond;
    std::erase_if(paces_, [now_ns](const auto& entry) {
      return entry.second.period_end_ns < now_ns - kBurst * kMaxPeriodNs;
    });
  }
  Pace& pace = paces_[stream];
  if (pace.write_ns < now_ns) {
    const std::int64_t start_ns = std::max(pace.period_end_ns, now_ns - (kBurst - 1) * period_ns);
    pace = {.write_ns = std::max(start_ns, now_ns), .period_end_ns = start_ns + period_ns};
  }
  return pace.write_ns;
}

}  // namespace lockstep
