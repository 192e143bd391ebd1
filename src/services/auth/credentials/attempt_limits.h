// Rate limits for password and code attempts, per address and per user name, in fixed windows.
//
// Every password attempt counts, even a correct one, and is counted before the expensive check.
// Only wrong codes count. All addresses of an IPv6 /64 count as one, because one customer usually
// gets a whole /64. After too many attempts a user cannot log in for a while, even with the correct
// password; the user's sessions and API keys keep working.
// Threads: any.
#pragma once

#include <cstdint>
#include <mutex>
#include <optional>
#include <string>
#include <string_view>

#include "base/interval_counts.h"
#include "base/time_units.h"

namespace lockstep {

struct AttemptSettings {
  std::uint64_t by_address_per_minute = 30;
  std::uint64_t by_name_per_minute = 10;
  std::uint64_t by_name_per_hour = 60;
  std::uint64_t registrations_per_hour = 20;  // per address
  // Per user. Each change stays in the audit log, and a revoked key stays in the store.
  std::uint64_t changes_per_hour = 0;  // 0: no limit
};

class AttemptLimits {
 public:
  explicit AttemptLimits(const AttemptSettings& settings) : settings_(settings) {}

  // Returns nullopt if the attempt is allowed, otherwise the seconds to wait.
  [[nodiscard]] std::optional<std::uint32_t> CountLogin(std::string_view address,
                                                        std::string_view name,
                                                        std::int64_t wall_ns);
  // WaitForCode returns the seconds to wait before this user may try another code, or nullopt.
  // RecordWrongCode counts a wrong code.
  [[nodiscard]] std::optional<std::uint32_t> WaitForCode(std::string_view name,
                                                         std::int64_t wall_ns);
  void RecordWrongCode(std::string_view name, std::int64_t wall_ns);
  [[nodiscard]] std::optional<std::uint32_t> CountRegistration(std::string_view address,
                                                               std::int64_t wall_ns);
  [[nodiscard]] std::optional<std::uint32_t> CountChange(const std::string& name,
                                                         std::int64_t wall_ns);

 private:
  using Counts = IntervalCounts<std::string>;

  AttemptSettings settings_;
  std::mutex mutex_;
  Counts by_address_{kNsPerMinute};
  Counts by_name_minute_{kNsPerMinute};
  Counts by_name_hour_{kNsPerHour};
  Counts registrations_{kNsPerHour};
  Counts changes_{kNsPerHour};
};

}  // namespace lockstep
