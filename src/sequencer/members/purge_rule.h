// Which prefix of the log no node needs any more.
//
// Each node keeps everything that any member may need for a restart: the log after the older of
// that member's two snapshots, because the newer one may be bad. While a member is absent, the
// other nodes keep their logs for it. If it is absent for too long, they stop waiting, and it will
// need a reseed.
// Threads: any; the function has no state.
#pragma once

#include <cstdint>
#include <span>

namespace lockstep {

struct LogNeed {
  // 0: the member has fewer than two snapshots, so it needs the whole log.
  std::int64_t older_snapshot = 0;
  std::int64_t silent_ns = 0;  // time since the member last reported this
};

// A member that has reported within this time is present.
inline constexpr std::int64_t kPresentNs = 2'000'000'000;

// No node needs the log before this position; 0: nothing may be removed.
[[nodiscard]] std::int64_t PurgeablePosition(std::span<const LogNeed> members,
                                             std::int64_t absence_limit_ns);

}  // namespace lockstep
