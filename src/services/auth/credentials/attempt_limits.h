// Rate limits for password and code attempts, in fixed windows.
//
// Every password attempt counts, even a correct one, and is counted before the expensive check.
// Only wrong codes count. All addresses of an IPv6 /64 count as one, because one customer usually
// gets a whole /64.
//
// Attempts count for each pair of a user name and an address. The addresses from which the user has
// not logged in also share a count, which bounds a guesser with many addresses. Such a guesser can
// keep the user from logging in at a new address, but not at a familiar one.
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
  // For a name at one address.
  std::uint64_t by_name_per_minute = 10;
  std::uint64_t by_name_per_hour = 60;
  std::uint64_t registrations_per_hour = 20;  // per address
  // Per user. Each change stays in the audit log, and a revoked key stays in the store.
  std::uint64_t changes_per_hour = 0;  // 0: no limit
};

struct AttemptSource {
  std::string_view name;
  std::string_view address;
  bool is_familiar = false;  // the user has logged in from this address
};

class AttemptLimits {
 public:
  // All unfamiliar addresses together may try as many passwords as this many addresses.
  static constexpr std::uint64_t kUnfamiliarShares = 3;

  explicit AttemptLimits(const AttemptSettings& settings) : settings_(settings) {}

  // Each of these returns nullopt if the attempt is allowed, otherwise the seconds to wait.
  [[nodiscard]] std::optional<std::uint32_t> CountAddress(std::string_view address,
                                                          std::int64_t wall_ns);
  // Requires that CountAddress has allowed the attempt.
  [[nodiscard]] std::optional<std::uint32_t> CountPassword(const AttemptSource& source,
                                                           std::int64_t wall_ns);
  // Counts nothing. A code is short, so all unfamiliar addresses share a single address's limit.
  [[nodiscard]] std::optional<std::uint32_t> WaitForCode(const AttemptSource& source,
                                                         std::int64_t wall_ns);
  void RecordWrongCode(const AttemptSource& source, std::int64_t wall_ns);
  [[nodiscard]] std::optional<std::uint32_t> CountRegistration(std::string_view address,
                                                               std::int64_t wall_ns);
  [[nodiscard]] std::optional<std::uint32_t> CountChange(const std::string& name,
                                                         std::int64_t wall_ns);

 private:
  using Counts = IntervalCounts<std::string>;
  struct Windows {
    Counts minute{kNsPerMinute};
    Counts hour{kNsPerHour};

    void Add(const std::string& key, std::int64_t wall_ns);
  };

  // Returns the seconds to wait if `key` has used up the attempts of `shares` addresses.
  [[nodiscard]] std::optional<std::uint32_t> WaitFor(Windows& windows, const std::string& key,
                                                     std::uint64_t shares,
                                                     std::int64_t wall_ns) const;

  AttemptSettings settings_;
  std::mutex mutex_;
  Counts by_address_{kNsPerMinute};
  // A full table's new keys share one count, so strangers must not be able to fill `familiar_`.
  Windows familiar_;
  Windows unfamiliar_;
  Windows unfamiliar_by_name_;
  Windows wrong_codes_;
  Counts registrations_{kNsPerHour};
  Counts changes_{kNsPerHour};
};

}  // namespace lockstep
