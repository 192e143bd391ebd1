// Keeps users from filling a low disk. The Auth service does not know who has funds, so all its
// users together get one customer's share, and one address gets a sixteenth of that.
//
// Threads: any.
#pragma once

#include <cstdint>
#include <mutex>
#include <optional>
#include <string>
#include <string_view>
#include <utility>

#include "base/interval_counts.h"
#include "base/time_units.h"
#include "gateway/shares/disk_budget.h"

namespace lockstep {

class StoreShare {
 public:
  StoreShare(std::string directory, std::uint64_t reserve_mib)
      : directory_(std::move(directory)), disk_(reserve_mib) {}

  // Counts a request that may add records. Returns the seconds to wait if there is no room for it.
  // Each address may send a few urgent requests beyond the share.
  [[nodiscard]] std::optional<std::uint32_t> CountWrite(std::string_view address, bool is_urgent,
                                                        std::int64_t wall_ns);

 private:
  const std::string directory_;
  DiskBudget disk_;
  std::mutex mutex_;
  DailyBytes bytes_;
  IntervalCounts<std::string> bytes_by_address_{kNsPerDay};
  IntervalCounts<std::string> urgent_by_address_{kNsPerDay};
};

}  // namespace lockstep
